package serve

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/swimlab/swimlab/internal/publish/serve/web"
)

// movedDocuments maps the paths that documents had in earlier releases to their replacements.
var movedDocuments = map[string]string{
	"datasets/IMPORT.md":       "docs/use-datasets.md",
	"docs/protocols.md":        "RFC.md",
	"docs/sampling-error.md":   "docs/write-a-replication.md#the-test-for-sampling-error",
	"experiments/EXTENDING.md": "docs/write-a-paper.md",
	"experiments/GLOSSARY.md":  "docs/glossary.md",
	"experiments/KEYS.md":      "docs/experiment-definitions.md",
	"experiments/RUNNING.md":   "docs/run-experiments.md",
	"experiments/SPEED.md":     "docs/performance.md",
	"notebooks/READING.md":     "RFC.md#how-swimlab-implements-it",
	"swim/DEPLOYED.md":         "docs/memberlist.md",
	"swim/FAULTS.md":           "docs/memberlist.md",
	"swim/live/ATTACKS.md":     "docs/use-the-go-library.md",
	"swim/live/BLAME.md":       "docs/troubleshoot-a-cluster.md",
	"swim/live/LOGS.md":        "docs/log-messages.md",
	"swim/live/OPERATING.md":   "docs/troubleshoot-a-cluster.md",
}

// redirectPage acts like an HTTP redirect: the reader's fragment is kept unless the target has its own.
const redirectPage = `<!doctype html>
<title>Moved</title>
<a href="%s">This page has moved.</a>
<script>const to = document.links[0]; location.replace(to.href + (to.hash ? "" : location.hash))</script>
`

// writeRedirects keeps the URLs of moved documents working in a static site.
func writeRedirects(dir string) error {
	for old, target := range movedDocuments {
		file, wasPublished := web.StaticName(old)
		if !wasPublished {
			continue
		}
		target, fragment, hasFragment := strings.Cut(target, "#")
		link, _ := web.StaticName(target)
		if hasFragment {
			link += "#" + fragment
		}
		if err := os.WriteFile(filepath.Join(dir, file), fmt.Appendf(nil, redirectPage, link), 0o666); err != nil {
			return err
		}
	}
	return nil
}
