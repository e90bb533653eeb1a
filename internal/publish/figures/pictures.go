package figures

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/draw/spacetime"
	"github.com/swimlab/swimlab/internal/text/provenance"
	"github.com/swimlab/swimlab/internal/trial"
)

// Picture is a space-time picture and the same story in words.
type Picture struct {
	ID, Title, Caption string
	SVG                []byte
	Story              []string
	Provenance         provenance.Record
}

// pictures draws those of the experiment's pictures whose trials have been run.
func (r *drawer) pictures(project *lab.Project) (drawn []Drawing[Picture], err error) {
	d := r.Plan.Definition
	for i, s := range d.Pictures {
		name := d.ArtifactName(s.Name, nil)
		c, digest, seen, err := project.Runner.Case(r.Plan, s)
		if notRun, absent := errors.AsType[*run.NotRun](err); absent {
			r.missing[name] = notRun.Reason
			continue
		}
		if err != nil {
			return nil, err
		}
		from := r.provenance(nil)
		from.Seeds, from.Key = fmt.Sprint(s.Seed), digest
		drawing, err := spacetime.Draw(seen)
		if err != nil && r.Plan.Overridden {
			r.missing[name] = err.Error()
			continue
		}
		if err != nil {
			return nil, d.Blame(fmt.Sprintf("pictures.%d", i), "%v", err)
		}
		h := heading{title: cmp.Or(s.Title, seen.Title), caption: provenance.OneLine(s.Caption), section: "pictures", visibleAxes: selectedAxes(s.Where)}
		s.Title, s.Caption = r.describeChanges(h)
		drawing.Caption, drawing.Provenance = provenance.OneLine(s.Caption), from
		svg, err := drawing.SVG()
		if err != nil {
			return nil, err
		}
		drawn = append(drawn, Drawing[Picture]{Name: name, What: Picture{
			ID: name, Title: s.Title, Caption: strings.TrimSpace(provenance.OneLine(s.Caption) + " " + r.Plan.Name(c) + "."),
			SVG: svg, Story: seen.Story, Provenance: from,
		}})
	}
	return drawn, nil
}

// DrawAccusation draws one accusation of a trial of a plan's first cell that can run
// as a space-time diagram into a file, PDF if its name ends so and else SVG, and
// returns the cell's name and what the picture shows. members limits it as in [trial.SpaceTimer].
func DrawAccusation(ctx context.Context, project *lab.Project, p *run.Plan, number int, members []int, file string) (cell, title string, err error) {
	cell, seen, err := project.Runner.SpaceTime(ctx, p, number, members)
	if err != nil {
		return "", "", err
	}
	return cell, seen.Title, DrawSpaceTime(seen, file)
}

// DrawSpaceTime draws a diagram into a file.
func DrawSpaceTime(seen trial.SpaceTime, file string) error {
	drawing, err := spacetime.Draw(seen)
	if err != nil {
		return err
	}
	render := drawing.SVG
	if filepath.Ext(file) == ".pdf" {
		render = drawing.PDF
	}
	drawn, err := render()
	if err != nil {
		return err
	}
	return run.WriteFile(file, drawn)
}
