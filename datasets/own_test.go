package datasets

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// pair is a matrix of two nodes.
func pair(t *testing.T, there, back time.Duration, loss []float32) *Matrix {
	t.Helper()
	m, err := New([]Node{{Name: "north"}, {Name: "south"}}, []time.Duration{0, there, back, 0}, loss)
	require.NoError(t, err)
	return m
}

func TestAnAddedMatrixIsFoundByItsName(t *testing.T) {
	cache := filepath.Join(t.TempDir(), "cache")
	_, err := NewStore(cache).Add(Dataset{Name: "lab", Title: "Our lab"}, pair(t, 1234567*time.Nanosecond, 0, []float32{0, 0.3, 0, 0}), false)
	require.NoError(t, err)
	file, err := os.ReadFile(filepath.Join(cache, "lab", "loss"))
	require.NoError(t, err)
	assert.Equal(t, "0 0.3\n0 0\n", string(file))

	again := NewStore(cache) // as another process sees it
	set, err := again.Dataset("lab")
	require.NoError(t, err)
	assert.Equal(t, "Our lab", set.Title)
	m, err := again.Open("lab")
	require.NoError(t, err)
	assert.Equal(t, "south", m.Name(1))
	there, _ := m.RTT(0, 1)
	assert.Equal(t, 1234567*time.Nanosecond, there)
	_, measured := m.RTT(1, 0)
	assert.False(t, measured)
	loss, known := m.Loss(0, 1)
	assert.True(t, known)
	assert.InDelta(t, 0.3, loss, 1e-7)
}

func TestASetIsReplacedOnlyIfAsked(t *testing.T) {
	s := NewStore(filepath.Join(t.TempDir(), "cache"))
	lab := Dataset{Name: "lab", Title: "Our lab"}
	_, err := s.Add(lab, pair(t, ms, ms, nil), false)
	require.NoError(t, err)
	before, err := s.Digest("lab")
	require.NoError(t, err)

	_, err = s.Add(lab, pair(t, 5*ms, ms, nil), false)
	assert.ErrorContains(t, err, "dataset lab already exists")
	unchanged, err := s.Digest("lab")
	require.NoError(t, err)
	assert.Equal(t, before, unchanged)

	_, err = s.Add(lab, pair(t, 5*ms, ms, nil), true)
	require.NoError(t, err)
	m, err := s.Open("lab")
	require.NoError(t, err)
	there, _ := m.RTT(0, 1)
	assert.Equal(t, 5*ms, there)
	after, err := s.Digest("lab")
	require.NoError(t, err)
	assert.NotEqual(t, before, after)
}

func TestFilesOfEditorsAreIgnoredAndKept(t *testing.T) {
	cache, lab := t.TempDir(), Dataset{Name: "lab", Title: "Our lab"}
	_, err := NewStore(cache).Add(lab, pair(t, ms, ms, nil), false)
	require.NoError(t, err)
	for _, name := range []string{".DS_Store", "._matrix", "matrix~", "#matrix#", "Icon\r"} {
		file := write(t, cache, "lab/raw/"+name, "no matrix")
		_, err = NewStore(cache).Open("lab")
		require.NoError(t, err, name)
		_, err = NewStore(cache).Add(lab, pair(t, 5*ms, ms, nil), true)
		require.NoError(t, err, name)
		assert.FileExists(t, file)
	}
}

func TestAddRemovesOnlyWhatItWrote(t *testing.T) {
	cache := t.TempDir()
	s, lab := NewStore(cache), Dataset{Name: "lab", Title: "Our lab"}
	backup := write(t, cache, "lab.old/raw/matrix", "a copy")
	abandoned := filepath.Dir(write(t, cache, ".new-dataset-7.tmp/loss", "of a killed import"))
	require.NoError(t, os.Chtimes(abandoned, time.Time{}, time.Now().Add(-2*time.Hour)))
	_, err := s.Add(lab, pair(t, ms, ms, []float32{0, 0.3, 0, 0}), false)
	require.NoError(t, err)
	notes := write(t, cache, "lab/notes/how.txt", "measured on a Sunday")
	_, err = s.Add(lab, pair(t, 5*ms, ms, nil), true)
	require.NoError(t, err)
	assert.FileExists(t, backup)
	assert.FileExists(t, notes)
	assert.NoFileExists(t, filepath.Join(cache, "lab", "loss"), "the former set's loss is not the new one's")
	left, err := os.ReadDir(cache)
	require.NoError(t, err)
	assert.Len(t, left, 2, "no scratch folder stays")

	slice := write(t, cache, "lab/raw/hour_1", "0 1\n1 0\n")
	_, err = s.Add(lab, pair(t, ms, ms, nil), true)
	assert.ErrorContains(t, err, "contains raw/hour_1, which wasn't created by an import")
	assert.FileExists(t, slice)

	thesis := write(t, cache, "mine/loss", "chapter 3")
	_, err = s.Add(Dataset{Name: "mine", Title: "Mine"}, pair(t, ms, ms, nil), true)
	assert.ErrorContains(t, err, "isn't a dataset")
	assert.FileExists(t, thesis)
}

// King's matrix keeps the unit that its origin has.
func TestAKnownSetIsAddedAsItIsKnown(t *testing.T) {
	const n = 1740
	m, err := FromFunc(n, func(i, j int) time.Duration { return time.Duration(i+j) * ms })
	require.NoError(t, err)
	s := NewStore(filepath.Join(t.TempDir(), "cache"))
	_, err = s.Add(Dataset{Name: "king1740"}, m, false)
	require.NoError(t, err)
	king, err := s.Open("king1740")
	require.NoError(t, err)
	assert.Equal(t, m.SHA256(), king.SHA256())

	_, err = s.Add(Dataset{Name: "king1740"}, pair(t, ms, ms, nil), true)
	assert.EqualError(t, err, "the file has 2 nodes; expected 1740, the size of king1740")
}

func TestWhatCannotBeASetIsNotAdded(t *testing.T) {
	cache := filepath.Join(t.TempDir(), "cache")
	for name, want := range map[string]string{
		"../lab":  `name: "../lab" is not valid; expected lower-case letters, digits, - and _`,
		"aws2025": "aws2025 is the name of a built-in dataset; use another name",
	} {
		_, err := NewStore(cache).Add(Dataset{Name: name, Title: "Ours"}, pair(t, ms, ms, nil), false)
		assert.ErrorContains(t, err, want)
	}
	assert.NoDirExists(t, cache)
	_, err := NewStore("").Add(Dataset{Name: "lab"}, pair(t, ms, ms, nil), false)
	assert.ErrorContains(t, err, "can't locate a cache directory")
	_, err = New([]Node{{Name: "north"}, {Name: "south"}}, []time.Duration{0, -1, 1, 0}, nil)
	assert.ErrorContains(t, err, "from north to south")
}

func TestAnUnwritableCacheIsOneClearError(t *testing.T) {
	blocked := write(t, t.TempDir(), "blocked", "a file where the cache should be")
	_, err := NewStore(blocked).Add(Dataset{Name: "lab", Title: "Ours"}, pair(t, ms, ms, nil), false)
	require.ErrorContains(t, err, blocked)
	assert.NotContains(t, err.Error(), "\n")
}
