package lab

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// The repository's lock has entries in lines and in braces, with and without controls.
func TestAPartOfTheLockHasTheClaimsOfTheWhole(t *testing.T) {
	const root = "../.."
	l := newLab(t, root, nil)
	whole, err := l.Lock()
	require.NoError(t, err)
	for _, file := range define.Files(root) {
		if define.IsSuperseded(file) {
			continue
		}
		d, err := define.Read(root, file)
		require.NoError(t, err)
		one := []*define.Definition{d}
		part, err := l.lockOfClaims(one)
		require.NoError(t, err)
		assert.Less(t, len(part.Experiments), len(whole.Experiments)/4, d.ID)
		assert.Equal(t, whole.Claims(one), part.Claims(one), d.ID)
	}
}
