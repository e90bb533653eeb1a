package define

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/toy"
)

func TestOwnValuesTakePrecedenceOverInheritedProfiles(t *testing.T) {
	const change = "{sweep: {sides: [4], variant: [a]}, set: {system.players: 3}}"
	parent := strings.Replace(original, "{smoke: {sweep: {variant: [a]}}}", "{smoke: "+change+", standard: "+change+", full: "+change+"}", 1)
	root := toy.Repository(t, map[string]string{"theirs/x.yaml": parent})
	for _, c := range []struct {
		text, sides, variants string
		profile               Profile
		players               any
	}{
		{"title: Unchanged", "4", "a", Standard, 3},
		{"sweep: {sides: [4, 6]}", "4 6", "a", Standard, 3},
		{"sweep: {sides: [6]}", "6", "a", Full, 3},
		{"sweep: {sides: [6], variant: [a, b]}", "4", "a", Smoke, 3},
		{"sweep: {variant: [a, b]}", "4", "a b", Standard, 3},
		{"sweep: {variant: [{name: b, label: Mine}]}", "4", "a b", Standard, 3},
		{"sweep: {variant: [{name: c}]}", "4", "a c", Standard, 3},
		{"system: {players: 9}", "4", "a", Standard, nil},
		{"sweep: {sides: [4, 6]}\nprofiles: {standard: {sweep: {sides: [6]}}}", "6", "a", Standard, 3},
		{"sweep: {sides: [4, 6]}\nprofiles: {standard: {sweep: {sides: null}}}", "4 6", "a", Standard, 3},
	} {
		d, err := ParseQuestion([]byte("extends: theirs/x\n"+c.text), root)
		require.NoError(t, err, c.text)
		axes, err := d.AxesIn(c.profile)
		require.NoError(t, err, c.text)
		assert.Equal(t, strings.Fields(c.sides), axes[0].names(), c.text)
		assert.Equal(t, strings.Fields(c.variants), axes[1].names(), c.text)
		assert.Equal(t, c.players, d.Profiles[string(c.profile)].Set["system.players"], c.text)
	}
}

func TestOwnListTakesPrecedenceOverAnInheritedProfilesPathsIntoIt(t *testing.T) {
	const change = "{set: {faults.0.at: 9s, system.layers.a.x: 1}}"
	parent := strings.Replace(original, "{smoke: {sweep: {variant: [a]}}}", "{smoke: "+change+", standard: "+change+"}\nfaults: [{at: 1s}]", 1)
	root := toy.Repository(t, map[string]string{"theirs/x.yaml": parent})
	for text, want := range map[string]map[string]any{
		"faults: [{at: 2s}]":    {"system.layers.a.x": 1},
		"system: {layers: [b]}": {"faults.0.at": "9s"},
	} {
		d, err := ParseQuestion([]byte("extends: theirs/x\n"+text), root)
		require.NoError(t, err, text)
		assert.Equal(t, want, d.Profiles[string(Standard)].Set, text)
		assert.Len(t, d.Profiles[string(Smoke)].Set, 2, text)
	}
}
