package serve

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"html/template"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"os"
	"path"
	"regexp"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/publish/serve/web"
	"github.com/swimlab/swimlab/internal/trial"
)

// Config says what the pages show.
type Config struct {
	// Report is the folder of the report, which need not exist.
	Report string
	// PrepareReport, if set, draws any missing pages and returns the directory to serve instead of Report.
	PrepareReport func() (dir string)
	// ReportProgress, which must be set along with PrepareReport, returns how far that has got, or nil if it isn't known.
	ReportProgress func() *Progress
	// IsOfReport, if set, limits what is served from a report's directory, in which users may also save their own files.
	IsOfReport func(dir, name string) bool
	// ReadECharts, if set, returns the installed copy of ECharts, or nil. It is used for a report that has no copy of its own.
	ReadECharts func() []byte
	// Sources is the code and the documents that the pages speak of. Anyone may read all of it.
	Sources fs.FS
	// Catalogue lists what there is to choose from; it is sent as JSON.
	Catalogue func() (any, error)
	// Literature is the map of papers, as HTML; nil if there is none.
	Literature func() (template.HTML, error)
	// Replays makes replays of each kind, and the report's figures, from the query of an address. Errors that
	// are a *trial.KeyError are the asker's.
	Replays map[string]func(ctx context.Context, query url.Values) ([]byte, error)

	// Cells and Definitions are what [WriteSite] gives to the simulator in the browser.
	Cells       Cells
	Definitions []define.Lineage
}

// Handler is the whole site.
func Handler(c Config) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /", servePage)
	for _, address := range []string{"GET /literature", "GET /literature.html"} {
		mux.HandleFunc(address, func(w http.ResponseWriter, _ *http.Request) {
			page, err := literaturePage(c)
			if err != nil {
				refuse(w, http.StatusInternalServerError, "", err)
				return
			}
			w.Header().Set("Content-Type", "text/html; charset=utf-8")
			_, _ = w.Write([]byte(page))
		})
	}
	if c.PrepareReport != nil {
		mux.Handle("GET /report/", &preparedReport{prepare: c.PrepareReport, progress: c.ReportProgress, serve: c.report})
	} else {
		mux.Handle("GET /report/", c.report(c.Report))
	}
	mux.HandleFunc("GET /report/simulator.js", func(w http.ResponseWriter, _ *http.Request) { // of a site it is the simulator itself
		w.Header().Set("Content-Type", "text/javascript")
		_, _ = io.WriteString(w, `swimlab.simulator = import("/js/lab.js");`)
	})
	for name, content := range reportOverrides(false) {
		mux.HandleFunc("GET /report/"+name, func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Security-Policy", reportPolicy)
			http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(content))
		})
	}
	mux.Handle("GET /source/", http.StripPrefix("/source/", sources(c.Sources)))
	mux.HandleFunc("GET /api/catalogue", func(w http.ResponseWriter, r *http.Request) {
		list, err := c.Catalogue()
		if err != nil {
			refuse(w, http.StatusInternalServerError, "", err)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(list)
	})
	for kind, make := range c.Replays {
		mux.Handle("GET /api/replay/"+kind, newMaker(make))
	}
	return guard(mux)
}

// literaturePage is the page with the map of papers in it.
func literaturePage(c Config) (string, error) {
	page, err := web.Render("literature.html")
	if err != nil || c.Literature == nil {
		return strings.Replace(string(page), web.LiteratureMark, "<main class=home>To read the literature notes, run repro serve in a clone of swimlab.</main>", 1), err
	}
	papers, err := c.Literature()
	return strings.Replace(string(page), web.LiteratureMark, removeDeadSourceLinks(c.Sources, string(papers)), 1), err
}

// servePage serves the built-in files. A page's URL may omit ".html".
func servePage(w http.ResponseWriter, r *http.Request) {
	name := cmp.Or(r.URL.Path[1:], "index")
	if path.Ext(name) == "" {
		name += ".html"
	}
	content, err := web.Render(name)
	if err != nil {
		notFound(w, r)
		return
	}
	http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(content))
}

// notFound is [http.NotFound] with the site's navigation.
func notFound(w http.ResponseWriter, r *http.Request) {
	const text = template.HTML(`<h1>Page not found</h1>
<p>This site has nothing at that URL. Choose a page above, or look in <a href="/source/docs/README.md">the manual's index</a>.</p>`)
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(http.StatusNotFound)
	_ = document.Execute(w, map[string]any{"Name": short(r.URL.Path), "Text": text, "Root": "/", "Header": web.Header("/", "")})
}

// reportOverrides returns the files that replace the report's own, to link it to the rest of the site.
func reportOverrides(isStatic bool) map[string][]byte {
	redirect, _ := static.ReadFile("static/literature.html") // The file is embedded.
	return map[string][]byte{"site.js": web.ReportScript(isStatic), "literature.html": redirect}
}

// pdfPolicy replaces the pages' policies, which can block a browser's PDF viewer.
const pdfPolicy = "frame-ancestors 'none'"

const reportPolicy = "default-src 'self' data: 'unsafe-inline'; base-uri 'none'; frame-ancestors 'none'"

// echartsFile is where a report keeps its copy of ECharts.
const echartsFile = "assets/echarts.min.js"

// remoteScript is how a page asks for ECharts if it was drawn before `repro assets`. The policy forbids that
// request, so the server points it to [echartsFile].
var remoteScript = regexp.MustCompile(`<script defer src="https://[^>]*></script>`)

// report serves the report's folder. Its pages carry styles and chart options of
// their own; that nothing is loaded from another host holds for them too.
func (c Config) report(dir string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		root, err := os.OpenRoot(dir)
		if err == nil {
			defer root.Close()
			_, err = root.Stat("index.html")
		}
		if err != nil {
			w.Header().Set("Content-Type", "text/html; charset=utf-8")
			w.WriteHeader(http.StatusNotFound)
			page, _ := web.Render("noreport.html")
			_, _ = w.Write(bytes.ReplaceAll(page, []byte(`="../`), []byte(`="/`))) // The URL can have any depth.
			return
		}
		name := cmp.Or(strings.TrimPrefix(r.URL.Path, "/report/"), "index.html")
		if _, err := root.Stat(name); err != nil || c.IsOfReport != nil && !c.IsOfReport(dir, name) {
			if name == echartsFile {
				http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(c.echartsOrNotice()))
			} else {
				notFound(w, r)
			}
			return
		}
		w.Header().Set("Content-Security-Policy", reportPolicy)
		if path.Ext(r.URL.Path) == ".pdf" {
			w.Header().Set("Content-Security-Policy", pdfPolicy)
		}
		if path.Ext(r.URL.Path) == ".html" {
			if page, err := root.ReadFile(name); err == nil && remoteScript.Match(page) {
				page = remoteScript.ReplaceAll(page, []byte(`<script defer src="/report/`+echartsFile+`"></script>`))
				http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(page))
				return
			}
		}
		http.StripPrefix("/report/", http.FileServerFS(root.FS())).ServeHTTP(w, r)
	})
}

// echartsOrNotice returns the installed copy of ECharts, or else a script that says below each figure how to install it.
func (c Config) echartsOrNotice() []byte {
	if c.ReadECharts != nil {
		if script := c.ReadECharts(); script != nil {
			return script
		}
	}
	notice, _ := static.ReadFile("static/no-echarts.js") // The file is embedded.
	return notice
}

// refuse answers with an error that names the key to blame.
func refuse(w http.ResponseWriter, status int, key string, err error) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(struct {
		Error string `json:"error"`
		Key   string `json:"key,omitempty"`
	}{err.Error(), key})
}

// refuseReplay says why there is no replay.
func refuseReplay(w http.ResponseWriter, err error) {
	var key *trial.KeyError
	if errors.As(err, &key) {
		refuse(w, http.StatusBadRequest, key.Key, err)
		return
	}
	refuse(w, http.StatusInternalServerError, "", err)
}

// Serve answers requests until ctx ends, and then lets those under way finish
// for a moment.
func Serve(ctx context.Context, l net.Listener, h http.Handler) error {
	requests, stop := context.WithCancel(context.Background())
	defer stop()
	server := &http.Server{
		Handler:           h,
		ReadHeaderTimeout: 5 * time.Second,
		IdleTimeout:       2 * time.Minute,
		MaxHeaderBytes:    16 << 10,
		BaseContext:       func(net.Listener) context.Context { return requests },
	}
	failed := make(chan error, 1)
	go func() { failed <- server.Serve(patientListener{l}) }()
	select {
	case err := <-failed:
		return fmt.Errorf("the web server stopped: %w", err)
	case <-ctx.Done():
	}
	stop() // a replay under way has nobody left to see it
	moment, cancel := context.WithTimeout(context.Background(), 3*time.Second)
	defer cancel()
	if err := server.Shutdown(moment); err != nil {
		return server.Close()
	}
	return nil
}
