package report

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/memo"
)

// IsMadeOf reports whether the report in dir was written with the same [Options.MadeOf] and chart script, and all of its
// files are still as they were written. The caller then needn't put the site together at all.
func IsMadeOf(dir string, o Options) bool {
	text, unread := os.ReadFile(filepath.Join(dir, markFile))
	script, err := localScript(o.AssetsDir)
	if o.MadeOf == "" || unread != nil || err != nil {
		return false
	}
	marks, shared := readMarks(dir), map[string]string{}
	names, _ := ownFiles(dir)
	for _, name := range names {
		_, isInPage := marks[path.Dir(name)]
		if _, isPage := marks[strings.TrimSuffix(name, ".html")]; !isPage && !isInPage {
			shared[name] = memo.FileSum(filepath.Join(dir, filepath.FromSlash(name)))
		}
	}
	_, pages, _ := bytes.Cut(text, []byte("\n"))
	return bytes.Equal(text, markText(o.MadeOf, script, shared, pages)) && len(intactPages(dir)) == len(marks)
}

// markText returns the contents of [markFile], given the checksums of the files that belong to no page, and the pages'
// marks. The overview's checksum goes into the first line, because every release reads the rest as the pages' marks.
func markText(madeOf string, script []byte, shared map[string]string, pages []byte) []byte {
	if madeOf == "" {
		return append([]byte(mark), pages...)
	}
	sum := sha256.Sum256(fmt.Appendln(nil, madeOf, memo.ContentSum(script), shared, memo.ContentSum(pages)))
	return fmt.Appendf(nil, "%s %x\n%s", strings.TrimSpace(mark), sum[:16], pages)
}
