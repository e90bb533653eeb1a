package serve_test

import (
	"io/fs"
	"net/url"
	"regexp"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/publish/serve/web"
)

// readSpringsForm returns the values with which the start page's Vivaldi demo opens.
func readSpringsForm(t *testing.T) url.Values {
	t.Helper()
	page, err := fs.ReadFile(web.Files, "index.html")
	require.NoError(t, err)
	form := regexp.MustCompile(`(?s)<form [^>]*id="springs".*?</form>`).FindString(string(page))
	query := url.Values{}
	for _, field := range regexp.MustCompile(`<input [^>]*name="(\w+)"[^>]* value="([^"]*)"`).FindAllStringSubmatch(form, -1) {
		query.Set(field[1], field[2])
	}
	require.Len(t, query, len(regexp.MustCompile(` name="`).FindAllString(form, -1)), "every field of the form is read")
	require.NotEmpty(t, query)
	return query
}

// The button "Another run" takes the next seed, so the demo must converge with each of them.
// These round trips do not fit a plane exactly: Vivaldi keeps an error of about 9 % even if every
// host measures all others.
func TestTheStartPagesVivaldiDemoConverges(t *testing.T) {
	query := readSpringsForm(t)
	for seed := 1; seed <= 10; seed++ {
		query.Set("seed", strconv.Itoa(seed))
		medianErrors := record(t, query.Encode()).Median
		assert.Less(t, medianErrors[len(medianErrors)-1], float32(0.15), "seed %d", seed)
	}
}
