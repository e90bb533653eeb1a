package lab

import (
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
)

// Quote is a claim of another experiment that a figure or table shows, as the standard profile measured it.
type Quote struct {
	judge.Claim
	Axes define.Axes // of its experiment
}

// Quotes returns the claims that a definition quotes from other experiments, by claim ID. It runs no trials, and
// uses cached results or else the lockfile. A run with another profile uses only the lockfile.
func (project *Project) Quotes(d *define.Definition, profile define.Profile) (map[string]Quote, error) {
	c := &define.Checker{Definition: d}
	sources := findQuoted(c)
	if err := c.Err(); err != nil {
		return nil, err
	}
	quotes := map[string]Quote{}
	for _, source := range sources {
		axes, err := source.AxesIn(define.Standard)
		if err != nil {
			return nil, err
		}
		claims, err := project.standardClaims(source, profile)
		if err != nil {
			return nil, err
		}
		for _, claim := range claims {
			if slices.ContainsFunc(d.Quotations(), func(q define.Quotation) bool { return q.Claim == claim.ID }) {
				quotes[claim.ID] = Quote{claim, axes}
			}
		}
	}
	return quotes, nil
}

// findQuoted loads the definitions whose claims c's definition quotes, and reports broken references to c.
func findQuoted(c *define.Checker) (sources []*define.Definition) {
	for _, q := range c.Quotations() {
		at := slices.IndexFunc(sources, func(d *define.Definition) bool { return strings.HasPrefix(q.Claim, d.ID+".") })
		if at < 0 {
			source, err := c.ReadQuoted(q)
			c.Try(q.Key, err)
			if err != nil {
				continue
			}
			at, sources = len(sources), append(sources, source)
		}
		c.Try(q.Key, sources[at].CheckQuoted(q))
	}
	return sources
}

// findsQuoted reports whether every claim that d quotes from another definition still exists.
func findsQuoted(d *define.Definition) bool {
	c := &define.Checker{Definition: d}
	findQuoted(c)
	return c.Err() == nil
}

// standardClaims returns a definition's claims as evaluated in the standard profile, ignoring --profile and --set.
func (project *Project) standardClaims(d *define.Definition, profile define.Profile) ([]judge.Claim, error) {
	one := []*define.Definition{d}
	switch {
	case project.Swimlab != "" && d.Root() == project.Swimlab:
		lock, err := lockfile.Open(project.Swimlab).Select(d.ID)
		if err != nil {
			return nil, err
		}
		return lock.Claims(one), nil
	case profile != define.Standard:
		lock, err := project.compareLock(one)
		if err != nil {
			return nil, err
		}
		return lock.Claims(one), nil
	}
	results, err := project.Recall(one, run.Standard, TrialsOrLockfile)
	return results.Claims(), err
}
