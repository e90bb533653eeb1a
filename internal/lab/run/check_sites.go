package run

import (
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
)

// checkSiteNames rejects a site whose name is a slip of a node's. A name like no other asks for random nodes.
// A run with --set publishes nothing, and may pair a built-in definition with any dataset, so it only gets a warning.
func (l *Runner) checkSiteNames(p *Plan, c *Cell) error {
	setup := c.Setup()
	store, opens := l.Datasets.(*datasets.Store)
	if !opens || p.Overridden || c.Spec.Datasets[setup.Dataset] == "" || !setup.Sets("network.sites") {
		return nil
	}
	rtts, err := store.Open(setup.Dataset)
	if err != nil {
		return p.Definition.Wrap(err)
	}
	nodes := make([]string, rtts.Len())
	for i := range nodes {
		nodes[i] = strings.ToLower(rtts.Name(i))
	}
	for _, site := range setup.Scenario().Network.UnplacedSites(rtts) {
		name := strings.ToLower(site)
		isOtherWord := func(node string) bool { return len(name) <= 4 && !strings.HasPrefix(node, name[:1]) } // as home and Rome are
		if near := define.Nearest(name, slices.DeleteFunc(slices.Clone(nodes), isOtherWord)); near != "" {
			return p.Blame(c.Configuration, &trial.KeyError{Key: "network.sites", Err: fmt.Errorf(
				"%s has no node called %q (did you mean %s?); correct the name, or for random nodes, choose one that resembles none",
				setup.Dataset, site, rtts.Name(slices.Index(nodes, near)))})
		}
	}
	return nil
}
