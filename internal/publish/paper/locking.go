package paper

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/figures"
)

// update replaces an experiment's entry by its outcome. What could not be had
// this time, because a dataset is absent, keeps its record.
func update(l *lockfile.Lock, o *figures.Outcome, artifacts []lockfile.Artifact) {
	d := o.Plan.Definition
	old, _ := l.Experiment(d.ID)
	entry := lockfile.Experiment{ID: d.ID, Version: d.Version, Trials: o.Plan.Trials, Reference: lockfile.ReferenceOf(o.Plan)}
	if heir := d.HeirOfForeign(); heir != nil {
		entry.Extends = heir.Base().Pinned()
	}
	if o.Plan.RunsProgram() {
		entry.Program = cmp.Or(o.Evidence().MemberCommand, old.Program)
	}
	entry.Groups = old.RenewGroups(o.Evidence().Results)
	for _, c := range o.Plan.Cells {
		if c.Source != run.Unavailable && c.Source != run.Unrecorded {
			addDatasets(&entry, c.Spec.Datasets)
		}
	}
	if slices.ContainsFunc(o.Plan.Cells, run.Cell.Unavailable) {
		addDatasets(&entry, old.Datasets)
	}
	if o.Evidence().Need(o.Plan.All()) == nil { // what cannot be drawn from all its trials is gone for good
		old.Artifacts = nil
	}
	entry.Artifacts = keepMissing(old.Artifacts, artifacts, o.Missing)
	entry.Claims, entry.Values = outcomes(o.Claims, old.Claims, lockfile.MeaningsOf(d)), outcomes(o.Numbers, old.Values, nil)
	if !slices.Contains(o.Evidence().Absent, "") {
		keepParameters(entry.Values, old.Values, d)
	}
	l.Experiments = slices.DeleteFunc(l.Experiments, func(e lockfile.Experiment) bool { return e.ID == d.ID })
	l.Experiments = append(l.Experiments, entry)
	slices.SortFunc(l.Experiments, func(a, b lockfile.Experiment) int { return strings.Compare(a.ID, b.ID) })
}

// lacksTrials reports whether a claim or value wasn't evaluated only because this machine lacks its trials. Any other
// reason, such as a division by zero or a configuration that the sweep no longer has, holds on every machine.
func lacksTrials(c judge.Claim) bool {
	return c.Verdict == judge.NotRunVerdict && c.WhyNotRun == run.LacksTrials
}

// outcomes are the fresh ones, except that those whose trials this machine lacks keep their record.
func outcomes(fresh []judge.Claim, old []lockfile.Outcome, meanings lockfile.Meanings) []lockfile.Outcome {
	var all []lockfile.Outcome
	for _, c := range fresh {
		at := slices.IndexFunc(old, func(k lockfile.Outcome) bool { return k.ID == c.Spec.ID })
		switch {
		case at >= 0 && lacksTrials(c):
			all = append(all, old[at])
		case c.Verdict != judge.NotRunVerdict || c.Kind != "": // a number for prose needs a value
			all = append(all, lockfile.Outcome{
				ID: c.Spec.ID, Meaning: meanings[c.Spec.ID], Verdict: c.Verdict, Published: c.Published, Measured: c.Measured,
				Low: c.Low, High: c.High, Bounds: c.Bounds, AllowsForMissing: c.BoundsKind == judge.OfMissing,
				Reason: c.Reason, Doubt: c.Doubt, Omitted: c.Omitted, Sign: c.Sign, Comparisons: c.Comparisons,
			})
		}
	}
	return all
}

// keepParameters restores the cited parameters of an experiment that keeps all its results, because they describe those.
func keepParameters(values, old []lockfile.Outcome, d *define.Definition) {
	for i, v := range values {
		isParameter := slices.ContainsFunc(d.Values, func(spec define.ValueSpec) bool { return spec.ID == v.ID && spec.Parameter != "" })
		if at := slices.IndexFunc(old, func(k lockfile.Outcome) bool { return k.ID == v.ID }); isParameter && at >= 0 {
			values[i] = old[at]
		}
	}
}

// addDatasets records datasets' checksums; those already there stay.
func addDatasets(e *lockfile.Experiment, datasets map[string]string) {
	for name, sum := range datasets {
		if e.Datasets == nil {
			e.Datasets = map[string]string{}
		}
		if _, known := e.Datasets[name]; !known {
			e.Datasets[name] = sum
		}
	}
}

// keepMissing adds to the fresh artifacts those recorded ones that could not be
// drawn this time.
func keepMissing(old, fresh []lockfile.Artifact, missing map[string]string) []lockfile.Artifact {
	all := slices.Clone(fresh)
	for _, a := range old {
		if _, absent := missing[artifactOf(a.Path)]; absent {
			all = append(all, a)
		}
	}
	slices.SortFunc(all, func(a, b lockfile.Artifact) int { return strings.Compare(a.Path, b.Path) })
	return all
}

// artifactOf is the name of the figure or table that a file belongs to.
func artifactOf(path string) string {
	base := path[strings.LastIndexByte(path, '/')+1:]
	return strings.TrimSuffix(base, filepath.Ext(base))
}

// checksums are those of every recorded figure and table, by its path.
func checksums(l *lockfile.Lock) map[string]string {
	sums := map[string]string{}
	for _, e := range l.Experiments {
		for _, a := range e.Artifacts {
			sums[a.Path] = a.SHA256
		}
	}
	return sums
}

// keepOnly drops experiments that no definition describes any more.
func keepOnly(l *lockfile.Lock, definitions []*define.Definition) {
	l.Experiments = slices.DeleteFunc(l.Experiments, func(e lockfile.Experiment) bool {
		return !slices.ContainsFunc(definitions, func(d *define.Definition) bool { return d.ID == e.ID })
	})
}

// trialCounts say for the paper how many trials the figures and tables are drawn from, and how many
// of them stand in references. Trials that two experiments share count in both.
func trialCounts(l *lockfile.Lock) []Value {
	var all, recomputed, onDatasets, read int
	for _, e := range l.Experiments {
		configurations, _ := e.CountConfigurations()
		all += e.Trials * configurations
		if r := e.Reference; r != nil {
			recomputed, onDatasets, read = recomputed+r.Recomputed, onDatasets+r.OnDatasets, read+r.Read
		}
	}
	count := func(id string, n int) Value { return Value{ID: "all." + id, Measured: fmt.Sprint(n)} }
	return []Value{count("trials", all), count("trials_recomputed", recomputed), count("trials_on_datasets", onDatasets), count("trials_read", read)}
}

// recorded puts the lock's outcomes into the definitions' claims and values.
func recorded(l *lockfile.Lock, definitions []*define.Definition) ([]judge.Claim, []Value) {
	var claims []judge.Claim
	var values []Value
	for _, d := range lab.Current(definitions) {
		entry, ok := l.Experiment(d.ID)
		if !ok {
			continue
		}
		if d.Control() != nil {
			continue // its verdicts are for the scorecard
		}
		meanings := lockfile.MeaningsOf(d)
		recall := func(spec define.ClaimSpec, from []lockfile.Outcome) {
			for _, k := range from {
				if k.ID != spec.ID {
					continue
				}
				c := judge.ClaimOf(d, spec)
				k.Recall(&c)
				values = append(values, valueOf(c))
				if k.IsOutdated(meanings) { // its numbers stay, since documents need them
					c = judge.ClaimOf(d, spec)
					c.Verdict, c.Reason = judge.NotRunVerdict, lockfile.WhyOutdated(d)
				}
				if c.Verdict != "" {
					claims = append(claims, c)
				}
			}
		}
		for _, spec := range d.Claims {
			recall(spec, entry.Claims)
		}
		for _, spec := range d.Values {
			recall(spec.Claim(), entry.Values)
		}
		values = append(values, Value{ID: d.ID + ".trials", Measured: fmt.Sprint(entry.Trials)})
	}
	return claims, values
}
