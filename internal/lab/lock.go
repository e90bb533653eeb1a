package lab

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"go.yaml.in/yaml/v3"
)

// LockFile is where the lock stands in the repository.
const LockFile = "paper/repro.lock"

// lockFormat changes when older readers would misread the file.
const lockFormat = 1

// Lock records what the committed figures, tables, values and verdicts were
// made from. It is written by the standard profile alone.
type Lock struct {
	Format      int                `yaml:"format"`
	Swimlab     string             `yaml:"swimlab,omitempty"` // the version that wrote the lock of a user's workspace
	Experiments []LockedExperiment `yaml:"experiments"`
}

// LockedExperiment is one experiment of the lock.
type LockedExperiment struct {
	ID        string            `yaml:"id"`
	Version   int               `yaml:"version"`
	Extends   string            `yaml:"extends,omitempty"` // the one of swimlab's that it builds on, with its version
	Trials    int               `yaml:"trials"`
	Datasets  map[string]string `yaml:"datasets,omitempty"`
	Reference *LockedReference  `yaml:"reference,omitempty"`
	Cells     []LockedCell      `yaml:"cells"`
	Artifacts []LockedArtifact  `yaml:"artifacts,omitempty"`
	Claims    []LockedOutcome   `yaml:"claims,omitempty"`
	Values    []LockedOutcome   `yaml:"values,omitempty"`

	changedDataset string // see [Lab.compareDatasets]
}

// LockedCell names the results of one cell.
type LockedCell struct {
	Cell string  `yaml:"cell"`
	Key  run.Key `yaml:"key"`
	Code string  `yaml:"code"`
}

// LockedArtifact is one figure or table as the papers read it: the digest of the results'
// keys that it was drawn from, and its checksum. Path is where it stands if a document uses
// it; the others are in the report alone.
type LockedArtifact struct {
	Path   string `yaml:"path"`
	Keys   string `yaml:"keys"`
	SHA256 string `yaml:"sha256"`
}

// LockedOutcome is what came of a claim, or of a value for prose, which has no verdict.
type LockedOutcome struct {
	ID        string        `yaml:"id"`
	Meaning   string        `yaml:"meaning,omitempty"` // of a claim; see [MeaningsOf]. Earlier releases wrote none.
	Verdict   judge.Verdict `yaml:"verdict,omitempty"`
	Published any           `yaml:"published,flow,omitempty"`
	Measured  any           `yaml:"measured,flow,omitempty"`
	Low       any           `yaml:"low,flow,omitempty"`
	High      any           `yaml:"high,flow,omitempty"`
	Bounds    string        `yaml:"bounds,omitempty"` // what the two are
	Reason    string        `yaml:"reason,omitempty"`

	Comparisons []judge.Comparison `yaml:"comparisons,flow,omitempty"`
}

// ParseLock reads a lock; name is for messages.
func ParseLock(name string, text []byte) (*Lock, error) {
	lock, err := decodeLock(text)
	if err != nil {
		what := strings.ReplaceAll(err.Error(), "\n", " ")
		if errors.Is(err, io.EOF) {
			what = "the file is empty"
		}
		return nil, fmt.Errorf("%s: %s; want a file that repro wrote", name, what)
	}
	switch {
	case lock.Format != lockFormat:
		return nil, fmt.Errorf("%s: format %d is not known; want %d", name, lock.Format, lockFormat)
	case len(lock.Experiments) == 0: // whoever verifies nothing finds nothing wrong
		return nil, fmt.Errorf("%s: no experiment; want a file that repro wrote", name)
	}
	for _, e := range lock.Experiments {
		for _, outcomes := range [][]LockedOutcome{e.Claims, e.Values} {
			for i := range outcomes {
				o := &outcomes[i]
				plainNumbers(&o.Published, &o.Measured, &o.Low, &o.High)
			}
		}
	}
	return lock, nil
}

// plainNumbers undoes what YAML and JSON make of numbers without a fraction, and of lists.
func plainNumbers(values ...*any) {
	for _, value := range values {
		switch v := (*value).(type) {
		case int:
			*value = float64(v)
		case []any:
			numbers := make([]float64, len(v))
			for i := range v {
				plainNumbers(&v[i])
				numbers[i], _ = v[i].(float64)
			}
			*value = numbers
		}
	}
}

// Text is the lock as it stands in its file.
func (l *Lock) Text() ([]byte, error) {
	var b bytes.Buffer
	b.WriteString("# What the committed figures, tables and verdicts were made from.\n# Written by `repro all`; do not edit.\n")
	enc := yaml.NewEncoder(&b)
	enc.SetIndent(2)
	if err := enc.Encode(l); err != nil {
		return nil, err
	}
	return b.Bytes(), enc.Close()
}

// Experiment finds an experiment's entry.
func (l *Lock) Experiment(id string) (LockedExperiment, bool) {
	for _, e := range l.Experiments {
		if e.ID == id {
			return e, true
		}
	}
	return LockedExperiment{}, false
}

// Verdicts lists the recorded verdicts by the claims' full ids.
func (l *Lock) Verdicts() map[string]judge.Verdict {
	verdicts := map[string]judge.Verdict{}
	for _, e := range l.Experiments {
		for _, c := range e.Claims {
			verdicts[e.ID+"."+c.ID] = c.Verdict
		}
	}
	return verdicts
}

// fill gives the claims of a definition that could not be judged here what the lock has of them.
func (l *Lock) fill(d *define.Definition, claims []judge.Claim) {
	for _, d := range append(d.ControlDefinitions(), d) {
		meanings := MeaningsOf(d)
		entry, _ := l.Experiment(d.Address())
		fill := func(c *judge.Claim) {
			o, found := l.outcome(d, c.Spec.ID)
			switch {
			case !found || c.Experiment != d.Address() || c.Verdict != judge.NotRunVerdict:
			case o.IsOutdated(meanings):
				c.Reason = WhyOutdated(d)
			case entry.changedDataset != "":
				c.Reason = whyRunAgain(d, "the dataset "+entry.changedDataset)
			default:
				o.Recall(c)
				c.Locked = true
			}
		}
		for i := range claims {
			fill(&claims[i])
			for k := range claims[i].Controls {
				fill(&claims[i].Controls[k].Changed)
				fill(&claims[i].Controls[k].Intact)
			}
			claims[i].WeighControls()
		}
	}
}

// Claims are those of the definitions, with their controls, as the lock has them.
func (l *Lock) Claims(definitions []*define.Definition) []judge.Claim {
	var claims []judge.Claim
	for _, d := range definitions {
		own := judge.Unjudged(d)
		for _, control := range d.ControlDefinitions() {
			judge.Attach(own, control, judge.Unjudged(control))
		}
		l.fill(d, own)
		claims = append(claims, own...)
	}
	return claims
}

// outcome is what the lock has of a claim of this version of a definition.
func (l *Lock) outcome(d *define.Definition, claim string) (LockedOutcome, bool) {
	entry, _ := l.Experiment(d.Address())
	at := slices.IndexFunc(entry.Claims, func(o LockedOutcome) bool { return o.ID == claim })
	if at < 0 || entry.Version != d.Version {
		return LockedOutcome{}, false
	}
	return entry.Claims[at], true
}

// Recall gives a claim what came of it.
func (o LockedOutcome) Recall(c *judge.Claim) {
	c.Published, c.Measured, c.Low, c.High, c.Bounds, c.Verdict, c.Reason = o.Published, o.Measured, o.Low, o.High, o.Bounds, o.Verdict, o.Reason
	c.Comparisons = o.Comparisons
}
