package compat_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/checks/compat"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
)

// pinnedIDs lists what a run of each pinned version calls its claims, controls and files.
func pinnedIDs(t *testing.T, root string) map[string][]string {
	_, definitions, err := compat.OpenProject(root, t.TempDir(), datasets.NewStore("").WithoutFetching())
	require.NoError(t, err)
	ids := map[string][]string{}
	for _, d := range slices.DeleteFunc(definitions, func(d *define.Definition) bool { return d.Control() != nil }) {
		own := []string{d.Address(), d.ArtifactName("NAME", nil)}
		for _, claim := range judge.Unjudged(d) {
			own = append(own, claim.ID)
		}
		for _, control := range d.ControlDefinitions() {
			own = append(own, control.Address())
		}
		ids[d.Pinned()] = own
	}
	return ids
}

func TestPinnedRunsKeepTheirIDs(t *testing.T) {
	now := pinnedIDs(t, root)
	assert.Contains(t, now["swim2002/fig3c@3"], "swim2002/fig3c.small", "a current version has no suffix")
	assert.Contains(t, now["swim2002/fig3c@2"], "swim2002/fig3c@2.small", "an old version has one")
	for pinned, released := range pinnedIDs(t, releasedDefinitions(t)) {
		assert.Empty(t, without(released, now[pinned]),
			"`repro run %s` lost these IDs; give a changed design a new name instead of a new version", pinned)
	}
}
