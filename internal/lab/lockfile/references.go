package lockfile

import (
	"fmt"

	"github.com/swimlab/swimlab/internal/lab/run"
)

// Reference says how much of an experiment comes from reference results. It is the same
// on every machine, whatever its cache and its datasets hold.
type Reference struct {
	// Files are the checksums of the references' trials, by the files' paths.
	Files map[string]string `yaml:"files"`
	// Recomputed trials are compared with the reference wherever their datasets are at hand; the
	// Read ones nowhere. OnDatasets of the former need a dataset that not every machine has.
	Recomputed int `yaml:"recomputed"`
	OnDatasets int `yaml:"on_datasets,omitempty"`
	Read       int `yaml:"read"`
}

// ReferenceOf is what the lock records of a plan's references; nil if it has none.
func ReferenceOf(p *run.Plan) *Reference {
	files := p.References()
	if len(files) == 0 {
		return nil
	}
	o := p.DeclaredOrigins()
	locked := &Reference{Files: map[string]string{}, Recomputed: o.Recomputed + o.NoDataset, Read: o.Read}
	for _, f := range files {
		locked.Files[f.Path] = f.SHA256
	}
	onDatasets := *p
	onDatasets.Cells = nil
	for _, c := range p.Cells {
		if c.MayLackDataset() {
			onDatasets.Cells = append(onDatasets.Cells, c)
		}
	}
	o = onDatasets.DeclaredOrigins()
	locked.OnDatasets = o.Recomputed + o.NoDataset
	return locked
}

// CheckReferences refuses a reference whose trials are not those that the lock records for one of the plans.
// swimlab's own files may change with its version, and then the digests of the results show whether that matters.
func (l *Lock) CheckReferences(plans []*run.Plan, version string) error {
	for _, p := range plans {
		entry, _ := l.Experiment(p.Definition.ID)
		if entry.Reference == nil {
			continue
		}
		for _, f := range p.References() {
			if f.Foreign && l.IsOfOtherSwimlab(entry.ID, version) {
				continue
			}
			if sum, known := entry.Reference.Files[f.Path]; known && sum != f.SHA256 {
				return fmt.Errorf("%s does not match the checksum in %s; "+
					"restore it from Git or, if you regenerated it with `repro reference`, run `repro run %s --accept`",
					f.Path, Path, p.Definition.ID)
			}
		}
	}
	return nil
}
