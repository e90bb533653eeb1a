package serve

import (
	"html/template"
	"log"
	"net/http"
	"path"
	"runtime/debug"
	"strings"
	"sync"
	"time"

	"github.com/swimlab/swimlab/internal/publish/serve/web"
)

const (
	// progressDelay is how long a page waits for the report before it shows progress instead.
	progressDelay = 300 * time.Millisecond
	// slowResultLife is how long the result of a slow preparation is reused. It must outlast the progress page's refresh.
	slowResultLife = 5 * time.Second
)

// Progress counts the pages of a report that is being drawn.
type Progress struct{ Drawn, Total int }

// preparedReport serves a report whose missing pages are drawn on demand, which can take a minute.
type preparedReport struct {
	prepare  func() (dir string)
	progress func() *Progress
	serve    func(dir string) http.Handler

	mu      sync.Mutex
	current *preparation // shared by the requests that arrive meanwhile; nil if there is none
}

type preparation struct {
	done chan struct{}
	dir  string
}

func (p *preparedReport) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	// Only a page that a browser opens can show progress. An image, a download, or a script waits for the real content.
	var giveUp <-chan time.Time
	isPage := strings.HasSuffix(r.URL.Path, "/") || path.Ext(r.URL.Path) == ".html"
	if isPage && r.Header.Get("Sec-Fetch-Mode") == "navigate" {
		giveUp = time.After(progressDelay)
	}
	job := p.joinPreparation()
	select {
	case <-r.Context().Done():
	case <-giveUp:
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		w.Header().Set("Content-Security-Policy", reportPolicy) // for the inline script
		_ = progressPage.Execute(w, map[string]any{"Header": web.Header("/", "Report"), "Progress": p.progress()})
	case <-job.done:
		p.serve(job.dir).ServeHTTP(w, r)
	}
}

// joinPreparation returns the preparation that is under way, or starts one.
func (p *preparedReport) joinPreparation() *preparation {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.current == nil {
		p.current = &preparation{done: make(chan struct{})}
		go p.run(p.current)
	}
	return p.current
}

func (p *preparedReport) run(job *preparation) {
	began := time.Now()
	job.dir = p.prepareOrLog()
	forget := func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.current = nil
	}
	// A report can stay incomplete, such as when a definition is broken. If the next refresh
	// started another slow preparation, the browser would never get past the progress page.
	if time.Since(began) < progressDelay/2 {
		forget()
	} else {
		time.AfterFunc(slowResultLife, forget)
	}
	close(job.done)
}

// progressPage reloads itself with a script, because Chromium doesn't reload on a Refresh header if the URL has a fragment.
var progressPage = template.Must(template.New("").Parse(`<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Drawing the report</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="/style.css">
<script type="module" src="/js/theme.js"></script>
<script>setTimeout(() => location.reload(), 1000)</script>
{{.Header}}
<main class="home">
<h1>Drawing the report</h1>
<p><label>
{{- with .Progress}}<progress value="{{.Drawn}}" max="{{.Total}}"></progress> {{.Drawn}} of {{.Total}} pages are done.
{{- else}}<progress></progress> Reading the results.{{end -}}
</label></p>
<p>The report is drawn from cached and committed results, so no trials have to run. It will open here when it's ready,
and you can use the other pages in the meantime.</p>
<noscript><p>Without JavaScript, you have to reload this page yourself.</p></noscript>
</main>
</html>
`))

// prepareOrLog keeps a panic from ending the server, because net/http recovers only in a request's own goroutine.
// After a panic there is no directory, so the browser is told that there is no report.
func (p *preparedReport) prepareOrLog() (dir string) {
	defer func() {
		if problem := recover(); problem != nil {
			log.Printf("can't draw the report: %v\n%s", problem, debug.Stack())
		}
	}()
	return p.prepare()
}
