package archive

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/datafile"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/publish/public"
)

// notStated is the prefix of a dataset's license text if the license is unknown.
const notStated = "not stated"

const notInArchive = " It is not in this archive, so its trials are read from stored results, or skipped if they have none."

// AddDatasets packs the files of the plans' datasets, except for those without a stated license, and those that are files of
// the workspace, which must be packed first. It returns a description of every dataset, packed or not, for ARTIFACT.md.
func (w *Writer) AddDatasets(ctx context.Context, root string, store *datasets.Store, plans []*run.Plan) ([]string, error) {
	var used []string
	for _, p := range plans {
		for _, c := range p.Cells {
			used = append(used, listDatasets(c)...)
		}
	}
	lines := []string{}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(used))) {
		set, err := store.Dataset(name)
		if err != nil {
			return nil, err
		}
		line := fmt.Sprintf("`%s`: %s. License: %s.", name, strings.TrimSuffix(set.Title, "."), strings.TrimSuffix(set.Licence, "."))
		if file := datafile.Find(store, name); file != nil {
			if w.datasets[name], err = w.whyFileLeftOut(name, file); err != nil {
				return nil, err
			} else if w.datasets[name] != "" {
				line += notInArchive
			}
			lines = append(lines, line)
			continue
		}
		dir, err := store.Folder(name)
		if w.datasets[name] = whyLeftOut(set, err == nil && dir != ""); w.datasets[name] != "" {
			w.left[path.Join(workspace.DatasetFolder, set.Name)+"/"] = "a dataset; see the warning"
			line += notInArchive
			if set.Kind == datasets.KindIncluded {
				line += fmt.Sprintf(" To recompute them, first run `repro datasets fetch %s`.", set.Name)
			}
		} else if dir != "" {
			if err := w.addDataset(ctx, root, path.Join(workspace.DatasetFolder, set.Name), dir); err != nil {
				return nil, err
			}
		}
		lines = append(lines, line)
	}
	return lines, nil
}

// datasetFiles are those that an import, a download or a capture writes into a dataset's directory, besides the tables in raw/.
var datasetFiles = strings.Fields(`dataset.yaml nodes.csv loss rtts.gz SHA256SUMS
	RECORDING.md members.json rtts.jsonl coordinates.jsonl events.jsonl`)

// legalNotice matches the terms of a dataset, at the top of its directory.
var legalNotice = regexp.MustCompile(`^(LICENSES/[^/]+|[A-Z_-]*(LICEN[CS]E|COPYING|COPYRIGHT|NOTICE|PATENTS)[^/]*|(?i:licen[cs]e(\.\w+)?))$`)

// addDataset packs the dataset in dir under the path name. It takes a file that the user added only if Git tracks it,
// and from a repository other than root's, only a legal notice.
func (w *Writer) addDataset(ctx context.Context, root, name, dir string) error {
	files, isForeign := public.ListOrGuess(ctx, dir), public.IsInOtherRepository(ctx, root, dir)
	return w.addTree(name, dir, func(file string) bool {
		isData := slices.Contains(datasetFiles, file) || path.Dir(file) == "raw" && !public.IsHidden(file)
		isTracked, why := files.Status(file) == public.Tracked, notTracked
		if isData || isTracked && (!isForeign || legalNotice.MatchString(file)) {
			return true
		} else if isTracked {
			why = "from another repository, and not part of the dataset"
		}
		w.left[name+"/"+shortenHidden(file)] = why
		return false
	})
}

// whyLeftOut returns why a reviewer won't get a dataset and what the author can do about it, or "" if they will.
func whyLeftOut(set datasets.Dataset, isHere bool) string {
	isLicensed := !strings.HasPrefix(set.Licence, notStated)
	switch {
	case set.Kind == datasets.KindSynthetic, isHere && isLicensed:
		return ""
	case set.Kind == datasets.KindIncluded && !isLicensed:
		return fmt.Sprintf("its authors state no license. Reviewers can download it with `repro datasets fetch %s`.", set.Name)
	case set.Kind == datasets.KindIncluded:
		return fmt.Sprintf("it isn't on this machine. To include it, run `repro datasets fetch %s`, and pack again.", set.Name)
	}
	reason := "it has no stated license"
	if !isHere {
		reason = "it isn't on this machine"
	}
	return fmt.Sprintf("%s. To include it, run `repro datasets import %s FILE... --license LICENSE --replace`, and pack again.", reason, set.Name)
}

// whyFileLeftOut is [whyLeftOut] for a file of the workspace. It fails if the archive has only a part of a directory, which
// reviewers would import as other data.
func (w *Writer) whyFileLeftOut(name string, file *datafile.File) (string, error) {
	isPacked := func(path string) bool {
		_, had := w.had[path]
		return had
	}
	lacking := slices.DeleteFunc(slices.Clone(file.Inputs), isPacked)
	switch {
	case len(lacking) == len(file.Inputs):
		return fmt.Sprintf("%s is missing or isn't packed. To include it, run `git add -f %[1]s`, and pack again. "+
			"If it's in another repository, make that a submodule, or copy it into yours.", file.Path), nil
	case len(lacking) > 0:
		return "", fmt.Errorf("the archive would have only a part of the dataset %s, without %s; run `git add -f` on these files, or move them out of %s",
			name, joinNames(lacking), file.Path)
	case !slices.ContainsFunc(file.Definitions, func(d *define.Definition) bool { return isPacked(d.File()) }):
		return fmt.Sprintf("Git ignores %s. To include the dataset, declare it in a packed definition.", file.Definitions[0].File()), nil
	}
	return "", nil
}

// listDatasets returns the datasets that a configuration needs, without the numbers of their slices.
func listDatasets(c run.Cell) []string {
	names := slices.AppendSeq(slices.Clone(c.Missing), maps.Keys(c.Spec.Datasets))
	for i, name := range names {
		names[i], _, _ = strings.Cut(name, ":")
	}
	return names
}

// planEvaluation finds out what a reviewer can run with the datasets that [Writer.AddDatasets] has packed. It notes in the
// guide which experiments are skipped, and which one the script starts with.
func (w *Writer) planEvaluation(guide *Guide, c Contents) error {
	isAbsent := func(name string) bool {
		if why, isUsed := w.datasets[name]; isUsed {
			return why != ""
		}
		if file := datafile.Find(c.Datasets, name); file != nil {
			why, err := w.whyFileLeftOut(name, file)
			return why != "" || err != nil
		}
		set, err := c.Datasets.Dataset(name) // Only the smoke profile uses it, so it isn't packed.
		return err != nil || set.Kind != datasets.KindSynthetic
	}
	canRun := func(cell run.Cell) bool {
		return cell.Source == run.Referenced || !slices.ContainsFunc(listDatasets(cell), isAbsent)
	}
	var whole, controls []Experiment
	for i, p := range c.Plans {
		e := &guide.Experiments[i]
		for _, cell := range slices.DeleteFunc(slices.Clone(p.Cells), canRun) {
			e.Lacks = append(e.Lacks, slices.DeleteFunc(listDatasets(cell), func(name string) bool { return !isAbsent(name) })...)
		}
		e.Lacks, e.IsSkipped = slices.Compact(slices.Sorted(slices.Values(e.Lacks))), !slices.ContainsFunc(p.Cells, canRun)
		if e.Lacks != nil && p.Definition.Control() == nil {
			w.skipped = append(w.skipped, e.DescribeSkipped())
		}
		quick, err := c.Project.Runner.Lookup(p.Definition, run.Request{Profile: define.Smoke})
		switch {
		case err != nil:
			return err
		case !slices.ContainsFunc(quick.Cells, canRun):
		case p.Definition.Control() == nil:
			whole = append(whole, *e)
		default:
			controls = append(controls, *e)
		}
	}
	if whole == nil { // Only controls were asked for.
		whole = controls
	}
	if whole != nil {
		guide.Smallest = slices.MinFunc(whole, func(a, b Experiment) int { return cmp.Compare(a.Processor, b.Processor) }).Address
	}
	guide.Skipped = w.skipped
	return nil
}

// WarnOfDatasets returns a warning for each dataset that the archive lacks, and says what reviewers therefore can't check.
func (w *Writer) WarnOfDatasets() (warnings []string) {
	for _, name := range slices.Sorted(maps.Keys(w.datasets)) {
		if why := w.datasets[name]; why != "" {
			warnings = append(warnings, fmt.Sprintf("WARNING: the archive leaves out the dataset %s, because %s", name, why))
		}
	}
	if w.skipped != nil {
		warnings = append(warnings, "Reviewers can't check "+strings.Join(w.skipped, "; ")+".")
	}
	return warnings
}
