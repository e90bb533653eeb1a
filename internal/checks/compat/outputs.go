package compat

import (
	"encoding/csv"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/figures"
)

// Outputs lists the names by which a paper or script can use the results of each experiment version below root.
// It runs no trial, and results is a directory for the cache.
//
//	swim2002/fig2@1 value sent
//	swim2002/fig2@1 figure swim2002-fig2 column "series"
func Outputs(root, results string) (lines []string, err error) {
	project, definitions, err := OpenProject(root, results, datasets.NewStore("").WithoutFetching())
	if err != nil {
		return nil, err
	}
	for _, d := range definitions {
		if d.Control() != nil {
			continue
		}
		plan, err := project.Runner.Lookup(d, run.Standard)
		if err != nil {
			return nil, err
		}
		outcome, err := figures.MakeUpOutcome(project, plan)
		if err != nil {
			return nil, err
		}
		names, err := outputsOf(outcome)
		if err != nil {
			return nil, d.Wrap(err)
		}
		// A version's files get a suffix once it is superseded. Those of a definition that extends it don't.
		stem := strings.NewReplacer(d.ArtifactName(path.Base(d.ID), nil), strings.ReplaceAll(d.ID, "/", "-"))
		for _, name := range names {
			lines = append(lines, fmt.Sprintf("%s@%d %s", d.ID, d.Version, stem.Replace(name)))
		}
	}
	return lines, nil
}

func outputsOf(o *figures.Outcome) (names []string, err error) {
	for _, c := range slices.Concat(o.Claims, o.Numbers) {
		names = append(names, "value "+c.Spec.ID)
	}
	for _, picture := range o.Plan.Definition.Pictures {
		names = append(names, "picture "+o.Plan.Definition.ArtifactName(picture.Name, nil))
	}
	files := map[string]string{}
	for _, f := range o.Figures {
		text, err := f.What.CSV()
		if err != nil {
			return nil, err
		}
		files["figure "+f.Name] = string(text)
	}
	for _, t := range o.Tables {
		if files["table "+t.Name], err = t.What.CSV(); err != nil {
			return nil, err
		}
	}
	for file, text := range files {
		reader := csv.NewReader(strings.NewReader(text))
		reader.Comment = '#'
		columns, err := reader.Read()
		if err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		for _, column := range columns {
			names = append(names, fmt.Sprintf("%s column %q", file, column))
		}
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}
