package paper

import (
	"maps"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/documents"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/publish/figures"
)

const notGenerated = "is used by a document, but no definition generates it"

const orphanProblem = notGenerated + " any more, so its numbers may be stale; " +
	"restore it in the definition, or change the document and delete the file, or rename the file to keep it as your own"

// recordOrphans finds the generated files that a document was using when their definition stopped generating them.
// They stay in the lockfile for as long as they exist, because verify would otherwise take them for the author's own work.
// It also finds the files of a former scorecard that can simply be removed.
func (p *publication) recordOrphans(root string) {
	recorded, generated := checksums(p.before), checksums(p.after)
	maps.DeleteFunc(recorded, func(path, _ string) bool { return !p.used[path] })
	maps.Copy(recorded, p.before.Files)
	maps.Copy(generated, p.after.Files)
	for _, path := range slices.Sorted(maps.Keys(recorded)) {
		if generated[path] != "" || path == "README.md" || path == documents.ValuesTeX { // These two are regenerated on demand.
			continue
		}
		data, err := ReadKept(root, path)
		switch isOfScorecard := path == scorecardFile || path == scorecardPicture; {
		case err != nil:
		case isOfScorecard && !p.used[path] && sha(data) == recorded[path]:
			p.obsolete = append(p.obsolete, path)
		default:
			p.after.Files[path], p.orphans = recorded[path], append(p.orphans, path)
		}
	}
}

// explainOrphan says why a file isn't generated any more, and what to do.
func (p publication) explainOrphan(path string) string {
	if why := p.missing[artifactOf(path)]; why != "" {
		return notGenerated + " any more, because it can't be drawn: " + why
	}
	return orphanProblem
}

func (p publication) warnOfOrphans() (warnings []string) {
	for _, path := range p.orphans {
		if p.used[path] {
			warnings = append(warnings, "warning: "+path+" "+p.explainOrphan(path))
		}
	}
	return warnings
}

// findLostValues returns the values that the lockfile has a number for, but that are now undefined, each with the reason.
func (p publication) findLostValues(o *figures.Outcome) (lost []FileProblem) {
	before, _ := p.before.Experiment(o.Plan.Definition.ID)
	for _, c := range o.Numbers {
		at := slices.IndexFunc(before.Values, func(old lockfile.Outcome) bool { return old.ID == c.Spec.ID })
		if at >= 0 && c.Verdict == judge.NotRunVerdict && !lacksTrials(c) {
			was := judge.ValueText(before.Values[at].Measured, c.Spec.Digits)
			lost = append(lost, FileProblem{c.ID, "was " + was + ", and now has no value: " + c.Reason})
		}
	}
	return lost
}

// HasOnlyOrphans reports whether the verification failed only because of files that nothing generates,
// which another run can't fix.
func (v *Verification) HasOnlyOrphans() bool {
	return len(v.Different) > 0 && len(v.Different) == v.orphans
}
