package cli

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/checks/recorded"
)

// datasetsCommand runs "repro datasets" on a cache of its own, as a user would.
func datasetsCommand(t *testing.T, format string) (cache string, run func(args ...string) (string, error)) {
	t.Helper()
	cache = filepath.Join(t.TempDir(), "cache")
	return cache, func(args ...string) (string, error) {
		s := &session{flags: sharedFlags(), format: format}
		cmd := newDatasetsCommand(s, func() (*datasets.Store, error) { return datasets.NewStore(cache), nil })
		cmd.SilenceErrors = true
		var out bytes.Buffer
		cmd.SetOut(&out)
		cmd.SetErr(&bytes.Buffer{})
		cmd.SetArgs(args)
		err := cmd.ExecuteContext(t.Context())
		return out.String(), err
	}
}

func TestTheListShowsWhatIsHere(t *testing.T) {
	withoutDatasets(t)
	_, run := datasetsCommand(t, "text")
	out, err := run("list")
	require.NoError(t, err)
	assert.Regexp(t, `synthetic-internet +│ synthetic +│ +256 │ +│ yes `, out)
	assert.Regexp(t, `seattle99 +│ fetched +│ +99 │ +688 │ no `, out)

	_, run = datasetsCommand(t, "markdown")
	out, err = run("list")
	require.NoError(t, err)
	assert.Contains(t, out, "| king1740 | imported |")

	_, run = datasetsCommand(t, "json")
	out, err = run("list")
	require.NoError(t, err)
	var listed []listedDataset
	require.NoError(t, json.Unmarshal([]byte(out), &listed))
	assert.Equal(t, "aws2025", listed[0].Name)
	assert.Contains(t, listed[0].Reason, "get it with: repro datasets fetch aws2025")
	assert.Contains(t, out, `"commit": "a5845579654bf3b7f191d2697c0de24ec485b8e9"`)
}

func TestASetIsShownWithItsOriginItsTrapsAndItsNumbers(t *testing.T) {
	t.Setenv(datasets.EnvDir, recorded.Folder(t))
	_, run := datasetsCommand(t, "text")
	out, err := run("show", "seattle99:1", "king1740")
	require.NoError(t, err)
	assert.Contains(t, out, "licence   MIT\n")
	assert.Contains(t, out, "trap      The resolution is 10 ms")
	assert.Regexp(t, `seattle99:1 +│ +99 │ +0\.7 │ +10 │`, out)
	assert.Contains(t, out, "here      no: dataset king1740 is not on this machine; get it with: repro datasets import king1740 FILE")
}

func TestAnImportedFileIsShownUnderItsName(t *testing.T) {
	cache, run := datasetsCommand(t, "json")
	file := filepath.Join(t.TempDir(), "rtts.txt")
	require.NoError(t, os.WriteFile(file, []byte("0 10 -1\n10 0 20\n99 20 0\n"), 0o644))

	out, err := run("import", "office", file, "--unit", "ms", "--quantity", "one_way", "--missing", "99")
	require.NoError(t, err)
	assert.Contains(t, out, "office is in "+filepath.Join(cache, "office")+"\n3 nodes, median round trip 30ms, 33% of the pairs not measured\n")
	_, err = run("import", "office", file, "--unit", "ms")
	assert.ErrorContains(t, err, "dataset office already exists in "+filepath.Join(cache, "office")+"; use another name, or --replace")

	out, err = run("show", "office")
	require.NoError(t, err)
	var shown []shownDataset
	require.NoError(t, json.Unmarshal([]byte(out), &shown))
	assert.InDelta(t, 1.0/3, shown[0].Statistics.MissingDirected, 1e-12)
	assert.EqualValues(t, 40e6, shown[0].Statistics.Max, "20 ms one way")
}

func TestBadDatasetRequestsGetOneLineAndLeaveNothing(t *testing.T) {
	cache, run := datasetsCommand(t, "text")
	file := filepath.Join(t.TempDir(), "rtts.txt")
	require.NoError(t, os.WriteFile(file, []byte("0 -5\n10 0\n"), 0o644))
	short := filepath.Join(t.TempDir(), "short.txt")
	require.NoError(t, os.WriteFile(short, []byte("0 10 20\n10 0 30\n"), 0o644))
	good := filepath.Join(t.TempDir(), "good.txt")
	require.NoError(t, os.WriteFile(good, []byte("0 10\n20 0\n"), 0o644))
	for _, c := range []struct {
		args []string
		want string
	}{
		{[]string{"import", "office", short, "--unit", "ms"}, short + ": the matrix isn't square (2 rows of 3 numbers); add the missing values, or for a list of pairs, add a header"},
		{[]string{"show", "planetlab"}, `unknown dataset "planetlab"; expected one of`},
		{[]string{"list", "planetlab490"}, "takes no arguments (for details of a dataset, run `repro datasets show NAME`)"},
		{[]string{"import", "office", good}, `no unit is stated, and the median is 15; use --unit ns, us, ms or s`},
		{[]string{"import", "office", file, "--unit", "minutes"}, `--unit "minutes" is not valid; expected ns, us, ms or s`},
		{[]string{"import", "office", file, "--unit", "s", "--quantity", "ping"}, `--quantity "ping" is not valid; expected rtt (round-trip time) or one_way`},
		{[]string{"import", "office", file, "--unit", "ms"}, file + `:1: from "0" to "1": "-5" is negative; correct it, or use --missing -5 if it marks a missing value`},
		{[]string{"import", "king1740", good}, "the file has 2 nodes; expected 1740, the size of king1740"},
		{[]string{"import", "king1740", good, "--unit", "ms"}, "king1740 has a fixed unit and quantity (us, rtt); remove --unit and --quantity"},
		{[]string{"import", "office", file + "x", "--unit", "ms", "--quantity", "rtt"}, "no such file"},
	} {
		_, err := run(c.args...)
		require.ErrorContains(t, err, c.want, c.args)
		assert.NotContains(t, err.Error(), "\n")
	}
	assert.NoDirExists(t, cache)
}

func TestASetIsAskedWhoIsNear(t *testing.T) {
	t.Setenv(datasets.EnvDir, recorded.Folder(t))
	_, run := datasetsCommand(t, "text")
	out, err := run("nearest", "aws2025", "eu-west-1", "--k", "3")
	require.NoError(t, err)
	assert.Regexp(t, `1 │ eu-west-2 +│ +13\.92 │ eu-west-2 +│ +[\d.]+ │ +13\.92 │`, out)
	assert.Contains(t, out, "Coordinates find 3 of the 3 nearest nodes.")
	assert.NotContains(t, out, "no RTT")

	out, err = run("show", "aws2025", "--map", filepath.Join(t.TempDir(), "aws.svg"))
	require.NoError(t, err)
	assert.Contains(t, out, "• us-west-2")
	assert.Regexp(t, `faster by a detour: \S+ to \S+ takes`, out)

	for _, c := range [][]string{
		{`aws2025 has no node "eu-wst-1" (did you mean eu-west-1?)`, "nearest", "aws2025", "eu-wst-1"},
		{`"eu-w" matches both eu-west-1 and eu-west-2 in dataset aws2025; use the full node name`, "nearest", "aws2025", "eu-w"},
		{`--k 0 is not valid; it must be at least 1`, "nearest", "aws2025", "eu-west-1", "--k", "0"},
		{`--map "aws.png" has an unsupported format; use a file name that ends in .svg or .pdf`, "show", "aws2025", "--map", "aws.png"},
	} {
		_, err := run(c[1:]...)
		assert.ErrorContains(t, err, c[0])
	}
}
