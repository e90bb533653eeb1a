package paper

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/documents"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
)

// citationChecks find what misleads about a citation that does print something. Each returns a warning's text without
// the place, or "". A document gets each distinct text once.
var citationChecks = []func(documents.Citation, Value) string{checkRangeAsInterval, checkOmittedEvents}

func checkOmittedEvents(c documents.Citation, v Value) string {
	hasSign := strings.HasPrefix(v.Measured, "≥") || strings.HasPrefix(v.Measured, "≤")
	if v.omitted == "" || hasSign || slices.Contains([]string{"unit", "published", "known", "statement", "location", "reason"}, c.Field) {
		return ""
	}
	return fmt.Sprintf("%s doesn't cover every event. %s. Say so in the paper.", v.ID, v.omitted)
}

func checkRangeAsInterval(c documents.Citation, v Value) string {
	if !v.hasRangeOfRuns() || c.Field != "low" && c.Field != "high" {
		return ""
	}
	return fmt.Sprintf("`low` and `high` of %s are the %s, not a confidence interval. "+
		"Cite `interval`, or `least` and `most` and call them a range. For a quantile, more trials give an interval.", v.ID, v.Bounds)
}

// warnOfCitations checks the documents' citations against the values in paper/, which must be up to date. It skips the
// experiments that aren't among the published plans.
func (r Run) warnOfCitations(published []*run.Plan) (warnings []string, err error) {
	citations := documents.FindCitations(os.DirFS(r.Project.Root))
	if len(citations) == 0 {
		return nil, nil
	}
	checker := citationChecker{Run: r, published: published}
	data, err := ReadKept(r.Project.Root, "paper/values.json")
	if err == nil {
		err = json.Unmarshal(data, &checker.values)
	}
	if err != nil {
		return nil, fmt.Errorf("reading paper/values.json: %w", err)
	}
	if checker.lock, err = lockfile.Read(r.Project.Root); err != nil {
		return nil, err
	}
	experiments, isReported := r.Project.Catalog(r.Request).ListIDs(r.Definitions), map[[2]string]bool{}
	for _, c := range citations {
		isOfExperiment := slices.ContainsFunc(experiments, func(id string) bool { return strings.HasPrefix(c.ID, id+".") })
		if isOfExperiment && checker.findPlan(c.ID) == nil {
			continue
		}
		for _, problem := range checker.listProblems(c) {
			if key := [2]string{c.File, problem}; problem != "" && !isReported[key] {
				isReported[key] = true
				warnings = append(warnings, fmt.Sprintf("warning: %s:%d: %s", c.File, c.Line, problem))
			}
		}
	}
	return warnings, nil
}

// citationChecker knows what a run has published.
type citationChecker struct {
	Run
	published []*run.Plan
	values    []Value
	lock      *lockfile.Lock
}

// findOmitted returns the lockfile's count of the events that a claim or value leaves out.
func (k citationChecker) findOmitted(id string) string {
	for _, e := range k.lock.Experiments {
		if name, isOwn := strings.CutPrefix(id, e.ID+"."); isOwn {
			outcomes := slices.Concat(e.Claims, e.Values)
			if at := slices.IndexFunc(outcomes, func(o lockfile.Outcome) bool { return o.ID == name }); at >= 0 {
				return outcomes[at].Omitted
			}
		}
	}
	return ""
}

// findPlan returns the published plan of a value's experiment, or nil.
func (k citationChecker) findPlan(id string) *run.Plan {
	for _, p := range k.published {
		if strings.HasPrefix(id, p.Definition.ID+".") {
			return p
		}
	}
	return nil
}

// listProblems returns the texts of a citation's warnings, some of which may be empty.
func (k citationChecker) listProblems(c documents.Citation) (problems []string) {
	reject := func(why string) []string {
		if c.IsInLaTeX() {
			return []string{"LaTeX will reject " + c.Source + ", because " + why + "."}
		}
		return []string{c.Source + " has nothing to print, because " + why + "."}
	}
	at := slices.IndexFunc(k.values, func(v Value) bool { return v.ID == c.ID })
	if at < 0 {
		return reject(k.explainMissingValue(c.ID))
	}
	v := k.values[at]
	fields := v.listTypstFields()
	if c.IsInLaTeX() {
		fields = v.listLaTeXFields()
	}
	var names []string
	for _, f := range fields {
		names = append(names, f.name)
	}
	if at = slices.Index(names, c.Field); at < 0 {
		return reject("there is no such field. Use one of " + strings.Join(names, ", "))
	}
	if fields[at].text == "" {
		return reject(k.explainEmptyField(v, c.Field))
	}
	v.omitted = k.findOmitted(v.ID)
	for _, check := range citationChecks {
		problems = append(problems, check(c, v))
	}
	return problems
}

// explainMissingValue says why paper/ has no value with an ID.
func (k citationChecker) explainMissingValue(id string) string {
	if p := k.findPlan(id); p != nil {
		isCited := func(spec define.ValueSpec) bool { return p.Definition.ID+"."+spec.ID == id }
		if at := slices.IndexFunc(p.Definition.Values, isCited); at >= 0 {
			if o, err := k.Evaluate(p); err == nil && at < len(o.Numbers) { // The lockfile doesn't record the reason.
				return explainNoValue(o.Numbers[at].Reason)
			}
		}
	}
	var ids []string
	for _, v := range k.values {
		ids = append(ids, v.ID)
	}
	return "there is no such value" + define.DidYouMean(id, ids) + ". Use an ID from paper/values.json, or add one under `values`"
}

func explainNoValue(reason string) string {
	return "the trials gave it no value: " + strings.TrimSuffix(reason, ".")
}

// explainEmptyField says why a value lacks one of the fields that values can have.
func (k citationChecker) explainEmptyField(v Value, name string) string {
	const citeValueAlone = ". Cite the value without bounds"
	p := k.findPlan(v.ID)
	switch {
	case !slices.Contains([]string{"measured", "low", "high", "interval", "least", "most", "bounds"}, name):
		return "the value has no " + name + ". Remove the citation"
	case v.Measured == "":
		return explainNoValue(v.Reason)
	case v.Low != "":
		return "the value's bounds are a confidence interval, not a range of runs. Cite `low` and `high` instead"
	case p == nil || v.ID == p.Definition.ID+".trials":
		return "the value is an exact count" + citeValueAlone
	case v.Measured == judge.ValueText(true, nil) || v.Measured == judge.ValueText(false, nil):
		return "the value is a condition, not a number" + citeValueAlone
	case p.Trials == 1:
		return "the experiment has only one trial. Raise `trials`, or cite the value without bounds"
	}
	return "the trials give it neither a confidence interval nor a range, as when all have the same value" + citeValueAlone
}
