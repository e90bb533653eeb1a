// Package browser opens the live pages, the report and the site in a headless Chromium.
package browser

import (
	"os"
	"sync"
	"testing"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/cli"
	"github.com/swimlab/swimlab/internal/publish/serve"
)

const root = "../../.."

var results string

// livePages are this repository's, without a report. They are made once, since that reads every definition.
var livePages = sync.OnceValues(func() (serve.Config, error) {
	store, err := datasets.Default()
	if err != nil {
		return serve.Config{}, err
	}
	return cli.Checkout{Root: root, Results: results}.LivePages(store.WithoutFetching())
})

func TestMain(m *testing.M) {
	os.Setenv(datasets.EnvOffline, "1")
	var err error
	if results, err = os.MkdirTemp("", "results"); err != nil {
		panic(err)
	}
	defer os.RemoveAll(results)
	m.Run()
	endChromium()
}

// checkout is this repository, without results or a report.
func checkout(t *testing.T) cli.Checkout {
	return cli.Checkout{Root: root, Results: t.TempDir(), Report: t.TempDir()}
}
