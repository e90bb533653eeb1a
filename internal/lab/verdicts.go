package lab

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
)

// Judge judges the claims of plans from what the store holds. Each claim comes with what its
// controls made of it.
func (l *Lab) Judge(plans []*run.Plan) ([]judge.Claim, error) {
	claims, err := run.Each(Experiments(plans), func(p *run.Plan) ([]judge.Claim, error) {
		v, err := l.Verdicts(p, nil)
		if err != nil || p.Overridden {
			return v.Claims, err
		}
		return v.Claims, l.attachControls(p.Definition, v.Claims)
	})
	return slices.Concat(claims...), err
}

func (l *Lab) attachControls(d *define.Definition, claims []judge.Claim) error {
	for _, control := range d.ControlDefinitions() {
		p, err := l.Lookup(control)
		if err != nil {
			return err
		}
		v, err := l.Verdicts(p, nil)
		if err != nil {
			return err
		}
		judge.Attach(claims, control, v.Claims)
	}
	return nil
}

// Verdicts are what follows from one experiment's results without drawing anything.
type Verdicts struct {
	Stamp     string // see [run.Runner.Stamp]
	Claims    []judge.Claim
	Estimated []string // see [estimated]
	Idle      []int    // see [run.Results.Idle]
}

// Verdicts judges one plan by the evidence, nil for what the store holds. Verdicts are
// remembered: as long as neither the results nor the definition nor this program has
// changed, they are read again and not worked out.
func (l *Lab) Verdicts(p *run.Plan, evidence *judge.Evidence) (Verdicts, error) {
	d := p.Definition
	remembered := "verdicts/" + fileName(p) + ".json"
	var v Verdicts
	stamp := l.Stamp(p)
	if json.Unmarshal(l.Recall(remembered), &v) == nil && v.Stamp == stamp && len(v.Claims) == len(d.Claims) {
		for i := range v.Claims {
			c := &v.Claims[i]
			c.Spec, c.Version = d.Claims[i], d.Version
			plainNumbers(&c.Published, &c.Measured, &c.Low, &c.High)
		}
		return v, nil
	}
	if evidence == nil {
		r, err := l.Load(p)
		if err != nil {
			return v, err
		}
		evidence = judge.EvidenceOf(r)
	}
	claims, err := evidence.Judge()
	if err != nil {
		return v, err
	}
	v = Verdicts{stamp, claims, estimated(evidence.Results), evidence.Idle()}
	text, err := json.Marshal(v)
	l.Remember(remembered, text)
	return v, err
}

// fileName is what files about a plan are called.
func fileName(p *run.Plan) string {
	return strings.ReplaceAll(p.Definition.Address(), "/", "-") + "." + string(p.Profile)
}
