package figures

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/settings"
)

// fewPlaces can all have their names on a map of one's own dataset, whose names no definition knows.
const fewPlaces = 30

// drawMap draws the places of the first trial: a panel for each combination of
// the series axes' levels, those of the last axis side by side.
func (s *sketch) drawMap() (figure.Figure, error) {
	measure := s.spec.Y[0].Value
	m := &figure.Map{Unit: s.Plan.Units[measure]}
	unknown := slices.Clone(s.spec.Labels)
	lines := s.lines()
	var known []string
	for _, l := range lines {
		if len(l.cells) != 1 {
			return figure.Figure{}, fmt.Errorf("a map panel shows one configuration, but %d match; use series, facet or where to select one", len(l.cells))
		}
		places, ok := s.Trials[l.cells[0]][0].Maps[measure]
		if !ok {
			return figure.Figure{}, fmt.Errorf("%s is not a map; choose a metric that gives node positions", measure)
		}
		m.IsProjection = m.IsProjection || isProjected(s.Plan.Cells[l.cells[0]].Spec)
		panel := figure.Panel{Title: l.label}
		if len(lines) == 1 {
			panel.Title = ""
		}
		for i, p := range places {
			_, notNumber := strconv.Atoi(p.Name)
			isItsName := func(name string) bool { return name == p.Name || notNumber != nil && name == strconv.Itoa(i) }
			labelled := slices.ContainsFunc(s.spec.Labels, isItsName) || s.Plan.Overridden && s.spec.Labels == nil && len(places) <= fewPlaces
			unknown = slices.DeleteFunc(unknown, isItsName)
			known = append(known, p.Name)
			panel.Places = append(panel.Places, figure.Place{Name: p.Name, Group: p.Group, X: p.X, Y: p.Y, Height: p.Height, Labelled: labelled})
		}
		m.Panels = append(m.Panels, panel)
	}
	if len(unknown) > 0 && s.spec.Facet == "" {
		if s.MadeUp && !s.Plan.Overridden {
			return figure.Figure{}, fmt.Errorf("the dataset has no node %s%s; run `repro datasets show DATASET` to list its nodes",
				unknown[0], define.DidYouMean(unknown[0], known))
		}
		s.note = "No place on the map is called " + strings.Join(unknown, " or ") + "." // which only the trials could tell
	}
	if m.IsProjection {
		s.addNote(figure.ProjectionNote)
	}
	m.Columns = s.columns()
	return figure.Figure{Map: m}, nil
}

// isProjected reports whether a configuration's coordinates don't lie in a plane.
func isProjected(spec trial.Spec) bool {
	var resolver settings.Resolver
	system := resolver.System(spec)
	space, _ := system.Find("system.space")
	setting, _ := system.Find("system.dimensions")
	dimensions, _ := strconv.Atoi(fmt.Sprint(setting.Value))
	return dimensions > 2 || fmt.Sprint(space.Value) == "sphere"
}

// columns is how many panels stand in a row: the levels of the last axis that is
// drawn, as far as they occur.
func (s *sketch) columns() int {
	axes := s.seriesAxes()
	if len(axes) == 0 {
		return 1
	}
	at, _ := s.Plan.Axes.Find(axes[len(axes)-1])
	return len(s.Plan.Split(s.cells, at))
}
