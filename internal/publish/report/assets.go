package report

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/text/atomicfile"
	"github.com/swimlab/swimlab/internal/text/limited"
)

// ScriptName is the chart script's file name in an assets folder.
const ScriptName = "echarts.min.js"

// ScriptURL is where the chart script is found on the network: the file
// dist/echarts.min.js of the npm package echarts.
const ScriptURL = "https://cdn.jsdelivr.net/npm/echarts@" + figure.EChartsVersion + "/dist/" + ScriptName

// The checksums of that file; the second is in the form that browsers check.
const (
	scriptSHA256    = "bf4a223524e40b77c304bec67e1222cf551f14880cf42c69dc046558e11c07b1"
	scriptIntegrity = "sha384-pPi0zxBAoDu6+JXW/C68UZLvBUUtU+7zonhif43rqj7pxsGyqyqzcian2Rj37Rss"
)

const maxScriptMegabytes = 16 // The script has about one.

// InstallAssets copies the chart script from a file or an address into an assets folder.
// Any other file than the script of the right version is refused.
func InstallAssets(ctx context.Context, from, dir string) error {
	script, err := read(ctx, from)
	if err != nil {
		return fmt.Errorf("assets: cannot read %s: %w", from, cause(err))
	}
	if err := checkScript(from, script); err != nil {
		return err
	}
	if err = os.MkdirAll(dir, 0o777); err == nil {
		err = atomicfile.Write(filepath.Join(dir, ScriptName), script)
	}
	if err != nil {
		return fmt.Errorf("assets: cannot write to %s: %w", dir, cause(err))
	}
	return nil
}

func read(ctx context.Context, from string) ([]byte, error) {
	if !strings.HasPrefix(from, "https://") {
		return limited.ReadFile(from, maxScriptMegabytes)
	}
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, from, nil)
	if err != nil {
		return nil, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, errors.New(response.Status)
	}
	return io.ReadAll(io.LimitReader(response.Body, maxScriptMegabytes<<20)) // What is cut here fails its checksum.
}

// checkScript says whether script is the chart script that charts are written
// for.
func checkScript(file string, script []byte) error {
	sum := sha256.Sum256(script)
	got := hex.EncodeToString(sum[:])
	switch {
	case got == scriptSHA256:
		return nil
	case !bytes.Contains(script, []byte("echarts")):
		return fmt.Errorf("assets: %s is not Apache ECharts; expected %s from version %s (%s)", file, ScriptName, figure.EChartsVersion, ScriptURL)
	}
	return fmt.Errorf("assets: %s has sha256 %s; expected %s, that of Apache ECharts %s (%s)", file, got, scriptSHA256, figure.EChartsVersion, ScriptURL)
}

// ReadScript reads the chart script from an assets folder; nil when the folder
// or the script is not there, or with an error.
func ReadScript(dir string) ([]byte, error) {
	if dir == "" {
		return nil, nil
	}
	file := filepath.Join(dir, ScriptName)
	script, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("report: cannot read %s: %w", file, cause(err))
	}
	if err := checkScript(file, script); err != nil {
		return nil, err
	}
	return script, nil
}

// cause is what went wrong without the name of the file, which may be one that
// the reader never heard of.
func cause(err error) error {
	var path *fs.PathError
	if errors.As(err, &path) {
		return path.Err
	}
	var link *os.LinkError
	if errors.As(err, &link) {
		return link.Err
	}
	return err
}
