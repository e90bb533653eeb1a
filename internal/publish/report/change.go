package report

import (
	"encoding/base64"
	"fmt"
	"html/template"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/text/table"
)

// Change is what a reader of a page can try there: other values of parameters.
type Change struct {
	// Parameters have their present values.
	Parameters []define.Override
	// Seconds is about how long one trial of each cell takes in a browser. TooLong says
	// that nobody wants to wait for it there.
	Seconds float64
	TooLong bool
	// Elsewhere is set if the site lacks the experiment's definition. It selects the experiment in `repro run`.
	Elsewhere string
}

// parameter is a key in words: "faults.0.at" is "fault 1: when". The form's command shows the key itself.
func parameter(key string) string {
	if parts := strings.SplitN(key, ".", 3); len(parts) == 3 && parts[0] == "faults" {
		number, _ := strconv.Atoi(parts[1])
		key = fmt.Sprintf("fault %d.%s", number+1, parts[2])
		if before, is := strings.CutSuffix(key, ".at"); is {
			key = before + ".when"
		}
	}
	return inWords.Replace(key)
}

var inWords = strings.NewReplacer("system.", "", "ping_req_members", "indirect probers", "_multiplier", " multiplier", "_mult", " multiplier", "push_pull", "push/pull", "_", " ", ".", ": ")

// Tried is what came of it.
type Tried struct {
	Trials  string // "3 trials"
	Change  define.Override
	Figures []figure.Figure
	Tables  []table.Table
	// Missing says of figures that could not be drawn why not, and where the change didn't apply.
	Missing []string
}

// HTML is a part of the page.
func (t Tried) HTML() ([]byte, error) { return render("tried.gohtml", t) }

// image is the drawn figure as an address.
func image(f figure.Figure) (template.URL, error) {
	svg, err := f.SVG()
	return template.URL("data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString(svg)), err
}
