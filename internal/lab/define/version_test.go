package define

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/toy"
)

func TestAnExtensionHasItsOwnVersionAndQuestion(t *testing.T) {
	d, err := extending(t, "extends: theirs/x\n")
	require.NoError(t, err)
	assert.Equal(t, 1, d.Version)
	assert.Equal(t, "This experiment extends theirs/x, and states no question of its own.", d.Question)
	d.KeepLockedVersion(func(string) int { return 2 })
	assert.Equal(t, 2, d.Version, "it was published with its base's version")

	d, err = extending(t, "extends: theirs/x\nversion: 3\nquestion: How?\n")
	require.NoError(t, err)
	d.KeepLockedVersion(func(string) int { return 5 })
	assert.Equal(t, []any{3, "How?"}, []any{d.Version, d.Question})
}

func TestAnInheritedVersionKeepsItsMeaning(t *testing.T) {
	const plain = "extends: theirs/x\n"
	root := toy.Repository(t, map[string]string{
		"theirs/x.yaml": original, "mine/a.yaml": plain, "mine/pins.yaml": "extends: mine/a@2\n", "mine/wrong.yaml": "extends: mine/a@3\n",
		"mine/b.yaml": plain, "mine/superseded/b.v1.yaml": plain, "mine/superseded/c.v2.yaml": plain,
	})
	for file, version := range map[string]int{"pins": 1, "b": 2, "superseded/b.v1": 1, "superseded/c.v2": 2} {
		d, err := Read(root, "experiments/mine/"+file+".yaml")
		require.NoError(t, err, file)
		assert.Equal(t, version, d.Version, file)
	}
	_, err := Read(root, "experiments/mine/wrong.yaml")
	assert.ErrorContains(t, err, "mine/a has no version 3")
}
