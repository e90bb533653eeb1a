package incidents

import (
	"cmp"
	"maps"
	"net/netip"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/operate/blame"
)

// excerpt is a way in which people filter or shorten each log.
type excerpt struct {
	name string
	keep func(lines []string) []string
	// endsEarly is true if the excerpt may end before the incident does, so that its states can't be graded.
	endsEarly bool
}

func grep(pattern string) excerpt {
	matches := regexp.MustCompile(pattern).MatchString
	return excerpt{name: "grep " + pattern, keep: func(lines []string) []string {
		return slices.DeleteFunc(lines, func(line string) bool { return !matches(line) })
	}}
}

var excerpts = []excerpt{
	grep("memberlist"), grep("serf"), grep("memberlist|serf"), grep("EventMember"), grep(`(?i)\[(WARN|ERR)|level"?[=:]"?(warn|err)`),
	{name: "tail", keep: func(lines []string) []string { return lines[max(0, len(lines)-20):] }},
	{name: "head", keep: func(lines []string) []string { return lines[:min(len(lines), 40)] }, endsEarly: true},
}

// isFalse reports whether a diagnosis from an excerpt of the logs says something untrue.
func (in *incident) isFalse(r blame.Report, e excerpt) bool {
	isAddress := func(name string) bool { _, err := netip.ParseAddr(name); return err == nil }
	isOut := func(name string) bool { return slices.Contains(in.Out, randomEnding.ReplaceAllString(name, "")) }
	r.Faults = slices.DeleteFunc(slices.Clone(r.Faults), func(f blame.Fault) bool {
		// Either side of a lasting cut is unreachable for the other. Without the joins, a dead member has only its address.
		isTrue := func(name string) bool { return isOut(name) || isAddress(name) && len(in.Out) > 0 }
		return f.Kind == blame.Unreachable && len(f.Members) == 1 && isTrue(f.Members[0])
	})
	for i := range r.Faults {
		if e.endsEarly {
			r.Faults[i].State = ""
		}
	}
	return in.grade(r) == wrong
}

// The logs differ from run to run, and an excerpt of one incident can equal the whole logs of another. The test therefore
// allows 2% of false diagnoses. internal/operate/blame/logs allows none in its recorded incidents.
func TestExcerptsSayLessButRarelyAnythingFalse(t *testing.T) {
	incidents, mistakes := cmp.Or(*count, 2*len(causes)), 0
	for seed := *first; seed < *first+incidents; seed++ {
		in := load(t, seed)
		for _, e := range excerpts {
			part := *in
			part.Logs = map[string]string{}
			for name, text := range in.Logs {
				part.Logs[name] = strings.Join(e.keep(slices.Collect(strings.Lines(text))), "")
			}
			if r, err := part.report(slices.Sorted(maps.Keys(in.Logs))); err == nil && in.isFalse(r, e) {
				mistakes++
				t.Logf("%s: seed %d, %s, %s, %v: %q", e.name, seed, in.Cause, in.Program, in.Faults, r.Verdict)
			}
		}
	}
	assert.LessOrEqual(t, 50*mistakes, incidents*len(excerpts), "%d false diagnoses", mistakes)
}
