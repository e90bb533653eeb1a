package define

import (
	"cmp"
	"errors"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial/keys"
)

// Definition is one experiment as its YAML file tells it. The format, key by
// key, stands in docs/keys.md. Beside a key's name, need says what is wanted
// where the key must be given, and one lists the values that it may have.
type Definition struct {
	ID       string `key:"id"`      // the folder and file it stands in, which it need not repeat: swim2002/fig3a
	Extends  string `key:"extends"` // see extends.go
	Version  int    `key:"version"`
	Title    string `key:"title" need:"one line"`
	Source   Source `key:"source" need:"the place in the literature that the experiment repeats"`
	Question string `key:"question"`
	Method   string `key:"method" need:"what is measured and how, and where it differs from the source"`

	Worlds  []string       `key:"worlds" need:"a list such as [simulation]"`
	System  map[string]any `key:"system" need:"at least a protocol"`
	Network map[string]any `key:"network"`
	Faults  []any          `key:"faults"`
	Run     map[string]any `key:"run"`

	// Datasets says where to get those that are not swimlab's, by name.
	Datasets map[string]DatasetSource `key:"datasets"`

	Sweep    map[string]any           `key:"sweep"`
	Labels   map[string]string        `key:"labels"` // see labels.go
	Trials   map[string]int           `key:"trials"`
	Profiles map[string]ProfileChange `key:"profiles"`
	Measure  []string                 `key:"measure" need:"a list of measures"`

	Recompute Recompute `key:"recompute"`
	// RecomputeLimit caps that sample at a number of trials. It isn't inherited, so it leaves the samples of extensions alone.
	RecomputeLimit int `key:"recompute_limit"`
	// Resample names the axes whose combinations intervals resample where each configuration has one trial.
	Resample []string `key:"resample"`

	Comparison *ComparisonSpec `key:"comparison"`

	Figures  []FigureSpec  `key:"figures"`
	Pictures []PictureSpec `key:"pictures"`
	Tables   []TableSpec   `key:"tables"`
	Values   []ValueSpec   `key:"values"`
	Claims   []ClaimSpec   `key:"claims"`

	Controls  []ControlSpec `key:"controls"`
	Scorecard []LineSpec    `key:"scorecard"`

	// Axes are the sweep, as read.
	Axes Axes `key:"-"`

	doc *document
	old bool // superseded: found as <name>.v<version>.yaml
	origin

	controlOf *Definition // see [Definition.ControlDefinitions]
	control   *ControlSpec
}

// Source is the place in the literature that the experiment repeats.
type Source struct {
	Paper   string `key:"paper" need:"the paper's short name, such as swim2002"`
	Figure  string `key:"figure"`
	Table   string `key:"table"`
	Section string `key:"section"`
}

// numbered are the sections that are called so: "3.1", "IV-A"; others have a name of
// their own: "abstract", "state.go".
var numbered = regexp.MustCompile(`^([0-9]|[IVX]+\b)`)

// String names the place as a reader would: "swim2002, figure 3(a)".
func (s Source) String() string {
	place := s.Paper
	for _, part := range []struct{ kind, value string }{{"figure", s.Figure}, {"table", s.Table}, {"section", s.Section}} {
		switch {
		case part.value == "":
		case part.kind == "section" && !numbered.MatchString(part.value):
			place += ", " + part.value
		default:
			place += ", " + part.kind + " " + part.value
		}
	}
	return place
}

// ProfileChange is what one profile does differently from the definition.
type ProfileChange struct {
	// Sweep replaces the values of axes; of a bundle axis it names those kept.
	Sweep map[string]any `key:"sweep"`
	// Set gives parameters by their dotted path: run.rounds.
	Set map[string]any `key:"set"`
}

// DatasetSource is the workspace's file with a dataset, or a note on where a reader gets it.
type DatasetSource struct {
	From   string `key:"from" need:"a file in the workspace, or where the dataset is published"`
	Import string `key:"import"` // the flags of repro datasets import that it needs
	SHA256 string `key:"sha256"` // as repro datasets show prints it
}

// FigureSpec asks for one figure, or one for each value of Facet.
type FigureSpec struct {
	Name      string         `key:"name"`
	Title     string         `key:"title"`
	Caption   string         `key:"caption"`
	Kind      string         `key:"kind" one:"xy curve cdf histogram map dots tradeoff heatmap"` // "xy" by default
	X         string         `key:"x"`                                                           // the sweep axis of an xy figure, the rows of dots, or a trade-off's expression
	Y         []Line         `key:"y" need:"a measure or a list of them"`
	Series    []string       `key:"series"`
	Facet     string         `key:"facet"`
	Panels    *PanelsSpec    `key:"panels"`
	Where     map[string]any `key:"where"`
	Statistic string         `key:"statistic" one:"mean median min max sd"` // of a bare measure, "mean" by default
	Show      []string       `key:"show" one:"trials interval band points"` // "interval" by default
	Band      []float64      `key:"band"`                                   // its two quantiles
	Bins      int            `key:"bins"`
	Labels    []string       `key:"labels"` // of a map: the places whose names are written
	// Levels says by axis how its plain values are written in legends, titles and
	// panels, with {} for the value: {ping_req_members: "k = {}"}.
	Levels    map[string]string `key:"levels"`
	XAxis     AxisSpec          `key:"x_axis"`
	YAxis     AxisSpec          `key:"y_axis"`
	Reference []ReferenceSpec   `key:"reference"`
	Published []PublishedSpec   `key:"published"`
	Quoted    []QuotedSpec      `key:"quoted"`

	Along      string          `key:"along"` // the axis whose values a trade-off's curves run through
	Background *BackgroundSpec `key:"background"`
	Events     []EventSpec     `key:"events"`
}

// EventSpec marks an event on a curve's time axis. Key names the setting that holds its time, so the mark moves with it.
type EventSpec struct {
	Label string `key:"label" need:"a text to show above the mark"`
	Key   string `key:"key" need:"a fault or a setting of the run, such as faults.0 or run.attack_after"`
}

// BackgroundSpec selects the points of a trade-off figure that are drawn in gray, without labels.
type BackgroundSpec struct {
	Label    string         `key:"label" need:"a text for the legend"`
	Where    map[string]any `key:"where" need:"the configurations to draw in gray, such as {config: [a, b]}"`
	Frontier bool           `key:"frontier"` // joins those that no other one beats on both axes
}

// Line is one measured line of a figure. A bare string is its Value.
type Line struct {
	Label string `key:"label"`
	Value string `key:"value" need:"a measure or an expression"` // a measure, or in xy figures any measured expression
	Style string `key:"style"`
}

// AxisSpec labels and scales an axis of a figure.
type AxisSpec struct {
	Label string   `key:"label"`
	Unit  string   `key:"unit"`
	Scale string   `key:"scale" one:"linear log"` // "linear" by default
	Min   *float64 `key:"min"`
	Max   *float64 `key:"max"`

	Continuous *bool `key:"continuous"` // see [FigureSpec.IsContinuous]
}

// ReferenceSpec draws a closed form: Y is an expression in x.
type ReferenceSpec struct {
	Label string `key:"label" need:"a text for the legend"`
	Y     string `key:"y" need:"an expression in x"`
	Style string `key:"style"`
	Draw  string `key:"draw" one:"line step points"` // "line" by default
	For   string `key:"for"`                         // an axis: one curve for each of its values
}

// PublishedSpec draws points from the literature: [x, y] or [x, y, low, high].
type PublishedSpec struct {
	Label  string         `key:"label" need:"a text for the legend"`
	Known  string         `key:"known" need:"how the points are known" one:"read second-hand digitised derived analytic remembered"`
	Source string         `key:"source"`
	Points [][]float64    `key:"points" need:"a list of [x, y] or [x, y, low, high]"`
	Bars   string         `key:"bars"` // what low and high are: "one standard deviation"
	Style  string         `key:"style"`
	Draw   string         `key:"draw" one:"line step points"` // "points" by default
	Where  map[string]any `key:"where"`
	Panel  string         `key:"panel"` // the label of an entry of the figure's y
}

// TableSpec asks for one table: a row for each combination of the Rows axes, or else for each of its Parameters.
type TableSpec struct {
	Name    string         `key:"name"`
	Title   string         `key:"title"`
	Caption string         `key:"caption"`
	Rows    []string       `key:"rows"`
	Where   map[string]any `key:"where"`
	Except  map[string]any `key:"except"` // drops the configurations that it matches
	Columns []ColumnSpec   `key:"columns"`
	Notes   []string       `key:"notes"`
	Whole   bool           `key:"whole"` // a run prints all of it, even if it doesn't fit the screen

	Parameters []ParameterSpec `key:"parameters"`
}

// ParameterSpec is one row of a table of parameters. A bare string is its Parameter.
type ParameterSpec struct {
	Label     string `key:"label"`
	Parameter string `key:"parameter" need:"an axis, a path such as system.members, trials, or all"`
}

// ColumnSpec is one column: measured (Value) or from the literature (Published:
// lists that hold the row's axis values and then the number). Quoted is like Published,
// with the id of another experiment's claim in the place of each number.
type ColumnSpec struct {
	Label     string  `key:"label" need:"the column's head"`
	Unit      string  `key:"unit"`
	Value     string  `key:"value"`
	Digits    *int    `key:"digits"`
	Interval  bool    `key:"interval"`
	Largest   int     `key:"largest"` // above 0, keeps only the rows with this many of the column's largest values
	Published [][]any `key:"published"`
	Quoted    [][]any `key:"quoted"`
	Known     string  `key:"known" one:"read second-hand digitised derived analytic remembered"`
}

// ClaimSpec is one statement of the literature and how it is judged.
type ClaimSpec struct {
	ID        string    `key:"id"`
	Statement string    `key:"statement" need:"what the source claims"`
	Location  string    `key:"location"` // empty for a hypothesis
	Published Published `key:"published"`
	Known     string    `key:"known" need:"how the published value is known" one:"read second-hand digitised derived analytic remembered expected"`
	Expect    string    `key:"expect"` // an expression to judge against instead of Published
	Measured  string    `key:"measured" need:"an expression"`
	Kind      string    `key:"kind" need:"how measured and expected are compared" one:"exact relative absolute range at_most at_least order trend agrees"`
	Tolerance Tolerance `key:"tolerance"`
	Scatter   Tolerance `key:"scatter"`                         // standard deviation of single runs, as a share; an interval where there is but one run
	Trend     string    `key:"trend" one:"none rising falling"` // of kind trend
	Order     string    `key:"order" one:"rising falling"`      // of kind order over a list
	Share     Tolerance `key:"share"`                           // of kind order: the share of seeds that must show it
	Unit      string    `key:"unit"`
	Digits    *int      `key:"digits"`
	// Of kind agrees: how often the paper ran each cell, and by how much its value may have
	// been misread or rounded.
	Repetitions  int       `key:"repetitions"`
	ReadingError Tolerance `key:"reading_error"`
	// Finding says why the claim does not come out, where that is known. It is
	// shown unless the claim is reproduced.
	Finding string `key:"finding"`
	// Each names an axis: the entry is then one claim for each of its levels that
	// Published has a value for. See eachLevel.
	Each string `key:"each"`
	// Required makes `repro run` fail unless the claim holds, whatever the lockfile says.
	Required bool `key:"required"`

	// Path is the entry's place in the definition, for messages: "claims.3".
	Path string `key:"-"`
	// Entry is the id as written, which with Each several claims share.
	Entry string `key:"-"`
	// LevelLabel is the label of the axis value that a claim with Each is about.
	LevelLabel string `key:"-"`
	// Side is, in a control's definition, the level of [ControlAxis] that the claim is about.
	Side string `key:"-"`
}

// IsHypothesis reports whether the claim is the author's own, and so has no place in a source.
func (c ClaimSpec) IsHypothesis() bool { return c.Location == "" && c.Known == "expected" }

// File is the definition's path relative to the repository's root.
func (d *Definition) File() string { return d.doc.file }

// Text is the definition as written, with what it inherits written out.
func (d *Definition) Text() string { return string(d.doc.text) }

// Read reads one definition and checks what it says of itself. What it asks of
// worlds, and its expressions, are for those to check who know them. A definition
// that comes with an error was understood, and makes no sense.
// One that it extends is looked for below root, and then below others.
func Read(root, file string, others ...string) (*Definition, error) {
	d, err := read(root, file, search{roots: append([]string{root}, others...)})
	if d == nil {
		return nil, err
	}
	return d, errors.Join(d.checkName(), err)
}

// Parse is [Read] for a text that has no file yet.
func Parse(file string, text []byte) (*Definition, error) {
	doc, err := parseDocument(file, text)
	if err != nil {
		return nil, err
	}
	return definitionOf(doc, nil)
}

// definitionOf is what a whole document defines. base is the definition that it extends.
func definitionOf(doc *document, base *Definition) (*Definition, error) {
	d, file := &Definition{doc: doc, origin: origin{base: base}}, doc.file
	if err := doc.buildBundles(); err != nil {
		return nil, err
	}
	if err := doc.lint(doc.root, ""); err != nil {
		return nil, err
	}
	var values map[string]any
	if err := doc.root.Decode(&values); err != nil {
		return nil, &FileError{File: file, Err: err}
	}
	addDefaults(values, file)
	dropDefaultCountOnly(values)
	err := keys.Decode("", values, d, writeOut)
	if err != nil {
		return nil, d.explainDecodeError(err)
	}
	if d.Axes, err = d.readSweep(); err != nil {
		return nil, err
	}
	if d.ID == "" {
		d.ID, _ = placeOf(file)
	}
	d.fillIn()
	if err := d.eachLevel(); err != nil {
		return nil, err
	}
	return d, d.validate()
}

// fillIn gives what was left out its usual value.
func (d *Definition) fillIn() {
	if n := d.Trials[string(Standard)]; n >= 1 && n <= maxTrials && !d.States("trials.full") {
		d.Trials[string(Full)] = n
	}
	for i := range d.Figures {
		f := &d.Figures[i]
		f.Kind, f.Statistic = cmp.Or(f.Kind, "xy"), cmp.Or(f.Statistic, "mean")
		if f.Show == nil {
			f.Show = []string{"interval"}
			if f.Band != nil {
				f.Show = []string{"band"}
			}
		}
		if f.IsHeatmap() && f.Series == nil {
			f.Series = d.listFreeAxes(*f)
		}
		if f.Band == nil {
			f.Band = []float64{0.05, 0.95}
		}
	}
	for i := range d.Tables {
		if t := &d.Tables[i]; t.Rows == nil && t.Parameters == nil {
			for _, axis := range d.Axes {
				// Published and quoted entries list a value for each axis that their author had.
				listsRows := slices.ContainsFunc(t.Columns, func(c ColumnSpec) bool { return c.Value == "" })
				if _, err := d.AuthorOf("tables").Axes.Find(axis.Name); err == nil || !listsRows {
					t.Rows = append(t.Rows, axis.Name)
				}
			}
		}
	}
	for i := range d.Pictures {
		d.Pictures[i].Seed = cmp.Or(d.Pictures[i].Seed, 1)
	}
}

// writeOut knows a definition's short forms: one item for a list of one, a bare string for a line, a parameter or panels,
// and a bare number where a name is wanted (figure: 2).
func writeOut(to reflect.Type, value any) any {
	switch from := reflect.ValueOf(value).Kind(); {
	case to.Kind() == reflect.Slice && from != reflect.Slice:
		return []any{value}
	case to == reflect.TypeFor[Line]() && from == reflect.String:
		return map[string]any{"value": value}
	case to == reflect.TypeFor[ParameterSpec]() && from == reflect.String:
		return map[string]any{"parameter": value}
	case (to == reflect.TypeFor[PanelsSpec]() || to == reflect.TypeFor[*PanelsSpec]()) && from == reflect.String:
		return map[string]any{"by": value}
	case to.Kind() == reflect.String && (from == reflect.Int || from == reflect.Float64):
		text, _ := ScalarText(value)
		return text
	}
	return value
}

// Expression is what a line shows at each point: a bare measure goes through the
// figure's statistic.
func (f FigureSpec) Expression(l Line) string {
	if f.HasPoints() && IsName(l.Value) {
		return f.Statistic + "(" + l.Value + ")"
	}
	return l.Value
}

// HasPoints says that each line gives one number for each point.
func (f FigureSpec) HasPoints() bool {
	return f.Kind == "xy" || f.Kind == "dots" || f.IsTradeOff() || f.IsHeatmap()
}

// IsTradeOff reports whether X is an expression like those of Y, rather than an axis of the sweep.
func (f FigureSpec) IsTradeOff() bool { return f.Kind == "tradeoff" }

// Shows reports whether the figure draws one of the values of `show`. Points always have their interval.
func (f FigureSpec) Shows(what string) bool {
	return slices.Contains(f.Show, what) || what == "interval" && slices.Contains(f.Show, "points")
}

// IsName says that an expression is a bare name, such as a measure's.
func IsName(source string) bool { return keyForm.MatchString(source) && !strings.Contains(source, ".") }

// PictureSpec asks for the space-time picture of one accusation in one trial.
type PictureSpec struct {
	Name    string         `key:"name"`
	Title   string         `key:"title"`
	Caption string         `key:"caption"`
	Where   map[string]any `key:"where"`   // one level of every axis
	Seed    int            `key:"seed"`    // number of the trial; 1 if not given
	Members []int          `key:"members"` // as trace --member: whom the case must concern
}

// Names is what expressions of this definition may refer to.
func (d *Definition) Names() []string {
	names := slices.Clone(d.Measure)
	for _, a := range d.Axes {
		names = append(names, a.Name)
	}
	return names
}
