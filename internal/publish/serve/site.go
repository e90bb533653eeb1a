package serve

import (
	"bytes"
	"compress/gzip"
	"context"
	"embed"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/swimlab/swimlab/internal/publish/serve/web"
)

//go:embed static/[a-z]*.js static/[a-z]*.html
var static embed.FS

// WriteSite writes the live pages and the report into a folder that any host for static
// files can serve, and that works from a disk, too: the simulator runs in the browser. It
// builds that with Go, in the repository at root. copyReport is report.Copy: importing it would
// add the drawing code to the simulator that browsers load.
//
//	index.html, coordinates.html, membership.html   with their scripts within
//	course-*.html, docs-*.html, ...                 see [web.PublishedDocuments]
//	data.js                                         the simulator, what there is to choose from
//	report/                                         with a simulator.js that draws figures, too
//
// It removes the files of an earlier site that it no longer writes, and leaves all others.
func WriteSite(ctx context.Context, site, root string, c Config, copyReport func(from, to string, over map[string][]byte) error) error {
	dir, err := os.MkdirTemp("", "repro-site-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	list, err := c.Catalogue()
	if err != nil {
		return err
	}
	script, err := simulatorScript(ctx, root, "", c.Cells, list)
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, "data.js"), script, 0o666)
	}
	if err != nil {
		return err
	}
	pages, err := fs.Glob(web.Files, "*.html")
	if err != nil {
		return err
	}
	lab, err := static.ReadFile("static/lab.js")
	if err != nil {
		return err
	}
	over := map[string][]byte{} // files of report/ that the report does not give
	for _, name := range pages {
		page, err := web.Render(name)
		if filepath.Base(name) == "literature.html" {
			var filled string
			filled, err = literaturePage(c)
			page = []byte(filled)
		}
		if err != nil {
			return err
		}
		text, err := web.Standalone(string(page), lab)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		if filepath.Base(name) == "noreport.html" {
			over["index.html"] = []byte(text) // until there is a report
		} else if err := os.WriteFile(filepath.Join(dir, filepath.Base(name)), []byte(text), 0o666); err != nil {
			return err
		}
	}
	for _, name := range []string{"style.css", "essay.css"} {
		style, err := web.Render(name)
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, name), style, 0o666)
		}
		if err != nil {
			return err
		}
	}
	if err := writeDocuments(dir, c.Sources, lab); err != nil {
		return err
	}
	if _, err := os.Stat(filepath.Join(c.Report, "index.html")); err == nil {
		over = reportOverrides(true)
		for _, name := range []string{"paper.pdf", "whitepaper.pdf"} {
			if paper, err := fs.ReadFile(c.Sources, "paper/"+name); err == nil {
				over[name] = paper
			}
		}
		if over["simulator.js"], err = simulatorScript(ctx, root, "figures", c.Definitions, nil); err != nil {
			return err
		}
	}
	if err := installSite(dir, site, root); err != nil {
		return err
	}
	return copyReport(c.Report, filepath.Join(site, "report"), over)
}

// simulatorScript is a script with all that static/lab.js needs, and with that itself for
// pages that have no modules. tags are for building lab, given is for the running one.
func simulatorScript(ctx context.Context, root, tags string, given, list any) ([]byte, error) {
	data, err := json.Marshal(given)
	if err != nil {
		return nil, err
	}
	wasm, err := buildLab(ctx, root, tags)
	if err != nil {
		return nil, err
	}
	goroot, err := exec.CommandContext(ctx, "go", "env", "GOROOT").Output()
	if err != nil {
		return nil, fmt.Errorf("go env GOROOT: %w", err)
	}
	runtime, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(goroot)), "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return nil, err
	}
	worker, err := static.ReadFile("static/worker.js")
	if err != nil {
		return nil, err
	}
	lab, err := static.ReadFile("static/lab.js")
	if err != nil {
		return nil, err
	}
	text, err := json.Marshal(map[string]any{
		"list": list, "exec": string(runtime), "worker": string(worker), "wasm": packed(wasm), "given": packed(data),
	})
	if err != nil {
		return nil, err
	}
	script := fmt.Sprintf("globalThis.swimlab = Object.assign(globalThis.swimlab ?? {}, %s);\n", text)
	if tags != "" {
		script += fmt.Sprintf("swimlab.simulator = import(%q);\n", web.ModuleAddress(lab))
	}
	return []byte(script), nil
}

func buildLab(ctx context.Context, root, tags string) ([]byte, error) {
	dir, err := os.MkdirTemp("", "repro-site-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	file := filepath.Join(dir, "lab.wasm")
	build := exec.CommandContext(ctx, "go", "build", "-trimpath", "-ldflags=-s -w", "-tags", tags, "-o", file, "./internal/publish/serve/lab")
	build.Dir, build.Env = root, append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	if said, err := build.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("cannot compile the simulator to WebAssembly: %w\n%s", err, said)
	}
	return os.ReadFile(file)
}

func packed(data []byte) string {
	var out bytes.Buffer
	z, _ := gzip.NewWriterLevel(&out, gzip.BestCompression) // the level is one that there is
	_, _ = z.Write(data)                                    // a buffer takes all
	_ = z.Close()
	return base64.StdEncoding.EncodeToString(out.Bytes())
}
