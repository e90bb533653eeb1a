package datafile

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/datasets/importing"
)

const pairs = "source,destination,rtt_ms,p99 ms\na,b,10,11\na,c,20,21\nb,c,25,26\n"

func declaring(source string) string {
	return "title: A\nsystem: {protocol: vivaldi}\ntrials: 1\nmeasure: [median_relative_error]\ndatasets: {office: " + source + "}\n"
}

func write(t *testing.T, dir string, files map[string]string) string {
	t.Helper()
	for name, text := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o777))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666))
	}
	return dir
}

// open returns the datasets of a user who once imported office from "old data.csv", with 99 ms between all nodes.
func open(t *testing.T, c Config) *datasets.Store {
	t.Helper()
	own := datasets.NewStore(t.TempDir())
	m, err := datasets.FromFunc(3, func(int, int) time.Duration { return 99 * time.Millisecond })
	require.NoError(t, err)
	_, err = own.Add(datasets.Dataset{Name: "office", Title: "Old", Reading: &datasets.Reading{Files: []string{"old data.csv"}}}, m, false)
	require.NoError(t, err)
	c.Code = fstest.MapFS{}
	return Attach(t.Context(), own, c).WithoutFetching()
}

func firstRTT(t *testing.T, dir string) time.Duration {
	t.Helper()
	m, err := open(t, Config{Dir: dir}).Open("office")
	require.NoError(t, err)
	rtt, _ := m.RTT(0, 1)
	return rtt / time.Millisecond
}

func TestNotesKeepTheManualImport(t *testing.T) {
	for _, from := range []string{
		"https://example.org/a.csv", "example.org/a.csv", "zenodo.org", "doi:10.5281/zenodo.1", "10.5281/zenodo.1", "me@example.org",
		"the authors", "Zenodo", "paper", "ask Bob for a.csv", "data/a.csv (see the README)", "../a.csv", "/srv/a.csv", "~/a.csv",
		"AWS/GCP", "n/a", "mda590/cloudping.co", "data/*.csv", "downloaded.csv",
	} {
		dir := write(t, t.TempDir(), map[string]string{
			"experiments/w/a.yaml": declaring(`{from: "` + from + `", import: any text}`), "experiments/w/b.yaml": declaring("{from: elsewhere}"),
			"data/a.csv": pairs, "paper/a.csv": pairs,
		})
		assert.EqualValues(t, 99, firstRTT(t, dir), from)
	}
}

func TestMissingFileHasNoFallback(t *testing.T) {
	for _, from := range []string{"empty/a.csv", "./empty/pings", "old data.csv", "empty"} {
		dir := write(t, t.TempDir(), map[string]string{"experiments/w/a.yaml": declaring("{from: " + from + "}"), "empty/.gitkeep": ""})
		isHere, why := open(t, Config{Dir: dir}).Available("office")
		assert.False(t, isHere, from)
		assert.Contains(t, why, "is missing from the workspace", from)
	}
}

func TestMissingFileIsAnErrorUnlessItMayBePrivate(t *testing.T) {
	dir := write(t, t.TempDir(), map[string]string{"experiments/w/a.yaml": declaring("{from: data/a.csv}"), "data/renamed.csv": pairs})
	for _, isExpected := range []bool{false, true} {
		_, err := open(t, Config{Dir: dir, IsExpected: func(string) bool { return isExpected }}).Open("office")
		require.Error(t, err)
		assert.Equal(t, isExpected, strings.Contains(err.Error(), "a.yaml:5: datasets.office.from: data/a.csv is missing"), err)
	}
}

func TestImportFollowsContentAndFlags(t *testing.T) {
	dir := write(t, t.TempDir(), map[string]string{"experiments/w/a.yaml": declaring("{from: my data}"), "my data": pairs})
	assert.EqualValues(t, 10, firstRTT(t, dir))
	assert.FileExists(t, filepath.Join(dir, ".repro/datasets/office"))
	assert.EqualValues(t, 10, firstRTT(t, dir))
	write(t, dir, map[string]string{"experiments/w/a.yaml": declaring(`{from: my data, import: "--value 'p99 ms' --replace"}`)})
	assert.EqualValues(t, 11, firstRTT(t, dir))
	write(t, dir, map[string]string{"my data": pairs + "b,a,12,13\nc,d,5,6\n", ".repro/datasets/office": "damaged"})
	set, err := open(t, Config{Dir: dir}).Dataset("office")
	require.NoError(t, err)
	assert.Equal(t, 4, set.Shape.Nodes)
}

func TestDirectoryHasTheChecksumOfAManualImport(t *testing.T) {
	ping := func(to, ms string) string {
		return "PING " + to + " (10.0.0.1) 56(84) bytes of data.\n64 bytes from " + to + " (10.0.0.1): icmp_seq=1 ttl=64 time=" + ms + " ms\n"
	}
	dir := write(t, filepath.Join(t.TempDir(), "rome"), map[string]string{ // The workspace's own name is no host.
		"experiments/w/a.yaml": declaring("{from: pings/}"), "pings/README.md": "Notes.\n",
		"pings/oslo/ping.txt": ping("rome", "30"), "pings/rome/ping.txt": ping("oslo", "31"),
	})
	automatic, err := open(t, Config{Dir: dir}).Digest("office")
	require.NoError(t, err)
	write(t, dir, map[string]string{"pings/oslo/ping.txt": ping("rome", "40")})
	assert.EqualValues(t, 40, firstRTT(t, dir))
	write(t, dir, map[string]string{"pings/oslo/ping.txt": ping("rome", "30")})

	t.Chdir(dir)
	read, err := importing.ReadFiles(t.Context(), []string{"pings"}, nil, importing.Options{})
	require.NoError(t, err)
	own := datasets.NewStore(t.TempDir())
	_, err = own.Add(datasets.Dataset{Name: "office", Title: "By hand"}, read.Matrix, false)
	require.NoError(t, err)
	manual, err := own.Digest("office")
	require.NoError(t, err)
	assert.Equal(t, manual, automatic)
}

func TestSecondDeclarationMustAgree(t *testing.T) {
	const conflict = "b.yaml:5: datasets.office: from or import differs from experiments/w/a.yaml:5"
	for second, want := range map[string]string{
		declaring("{from: ./a.csv, import: --unit   ms, sha256: abc}"): "",
		"extends: w/a\n":                                  "",
		"datasets: {office: {from: a.csv}\n":              "",
		declaring("{from: b.csv, import: --unit ms}"):     conflict,
		declaring("{from: a.csv}"):                        conflict,
		declaring("{from: Zenodo, import: --unit ms}"):    conflict,
		"extends: w/a\ndatasets: {office: {from: b.csv}}": "from or import differs",
	} {
		dir := write(t, t.TempDir(), map[string]string{
			"experiments/w/a.yaml": declaring("{from: a.csv, import: --unit ms}"), "experiments/w/b.yaml": second, "a.csv": pairs, "b.csv": pairs,
		})
		if _, err := open(t, Config{Dir: dir}).Open("office"); want == "" {
			assert.NoError(t, err, second)
		} else {
			assert.ErrorContains(t, err, want, second)
		}
	}
}

func TestMistakesNameTheirPlace(t *testing.T) {
	for source, want := range map[string]string{
		"{from: a.csv, import: --units ms}":     "a.yaml:5: datasets.office.import: unknown flag: --units",
		"{from: a.csv, import: b.csv}":          `"b.csv" is not a flag`,
		`{from: a.csv, import: "--value 'p99"}`: "a quote isn't closed",
		"{from: a.csv, import: --value none}":   "a.yaml:5: datasets.office: a.csv",
		"{from: a.csv":                          "invalid YAML",
	} {
		store := open(t, Config{Dir: write(t, t.TempDir(), map[string]string{"experiments/w/a.yaml": declaring(source), "a.csv": pairs})})
		_, err := store.Open("office")
		assert.ErrorContains(t, err, want, source)
		_, err = store.Open("synthetic-grid:4")
		assert.NoError(t, err, source)
	}
}

func TestPrivateFileIsNotQuoted(t *testing.T) {
	dir := write(t, t.TempDir(), map[string]string{"experiments/w/a.yaml": declaring("{from: a.csv}"), "a.csv": pairs})
	for _, isPrivate := range []bool{false, true, false} {
		set, err := open(t, Config{Dir: dir, IsPrivate: func(string) bool { return isPrivate }}).Dataset("office")
		require.NoError(t, err)
		assert.Equal(t, isPrivate, set.Reading == nil)
	}
}
