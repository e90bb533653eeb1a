package figures

import (
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/sweep"
	"github.com/swimlab/swimlab/internal/text/table"
)

// A formula or label can have the original setup built in, as retransmit_limit(members, 4) and "Three slow" do. We can't
// tell which ones do, so after --set or extends has changed the setup, all inherited ones get the same notice.

// leavesSetupOf reports whether the plan runs a setup that a definition wasn't written for. Other seeds, another of its
// worlds, fewer values on an axis, and new candidates don't count.
func (r *drawer) leavesSetupOf(author *define.Definition) bool {
	hasNewWorld := slices.ContainsFunc(r.Plan.Worlds(), func(world string) bool { return !slices.Contains(author.Worlds, world) })
	return hasNewWorld || slices.ContainsFunc(r.differencesFrom(author), func(c sweep.Difference) bool {
		if c.Key == "world" || c.Key == "run.seed_offset" {
			return false
		}
		return c.Axis == "" || r.addsSetupToAxis(author, c.Axis)
	})
}

// addsSetupToAxis reports whether an axis has a value that the author lists in no profile, other than a candidate. A
// candidate is a variant that a benchmark suite compares, or one that only chooses layers.
func (r *drawer) addsSetupToAxis(author *define.Definition, axis string) bool {
	if author.Comparison.Scores() && author.Comparison.Variants == axis {
		return false
	}
	at, _ := r.Plan.Axes.Find(axis)
	listed := author.EveryLevel(define.Axis{Name: axis}).Levels
	return slices.ContainsFunc(r.Plan.Axes[at].Levels, func(ours define.Level) bool {
		isListed := slices.ContainsFunc(listed, func(l define.Level) bool { return define.Normalize(l.Name) == define.Normalize(ours.Name) })
		choosesLayers := len(ours.Set) == 1 && ours.Set["system.layers"] != nil
		return !isListed && !choosesLayers
	})
}

// noteInherited returns the notice for a figure or table from a section of the definition, or "" if it needs none.
func (r *drawer) noteInherited(what, section string) string {
	if !r.leavesSetupOf(r.Plan.Definition.AuthorOf(section)) {
		return ""
	}
	return "This " + what + " was written for the original setup, so its labels and formulas may no longer apply."
}

// addInheritedNote gives a table its notice. It's a note rather than a caveat, so that it stays out of an author's paper.
func (r *drawer) addInheritedNote(d *Drawing[table.Table], section string) {
	if d.adapted.inherited = r.noteInherited("table", section); d.adapted.inherited != "" {
		d.What.Notes = append([]string{d.adapted.inherited}, d.What.Notes...)
	}
}

// WarnOfInherited returns one sentence if anything that a plan shows was written for another setup, and otherwise "".
func WarnOfInherited(p *run.Plan) string {
	r, d := &drawer{Evidence: &judge.Evidence{Results: &run.Results{Plan: p}}}, p.Definition
	var authors []*define.Definition
	for _, section := range []string{"figures", "tables", "comparison", "claims", "values"} {
		if d.States(section) && (section != "comparison" || d.Comparison.Scores()) {
			authors = append(authors, d.AuthorOf(section))
		}
	}
	if slices.ContainsFunc(d.Axes, func(a define.Axis) bool { return a.Key == "" }) { // Variants have labels too.
		authors = append(authors, d.AuthorOf("sweep"))
	}
	at := slices.IndexFunc(authors, r.leavesSetupOf)
	if at < 0 {
		return ""
	}
	return "This run changes the original setup of " + authors[at].Address() +
		", so inherited labels, captions, formulas, and claims may no longer apply."
}

func joinSentences(sentences ...string) string {
	return strings.Join(slices.DeleteFunc(sentences, func(s string) bool { return s == "" }), " ")
}
