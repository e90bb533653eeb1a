package cli

import (
	"bytes"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

func TestAGroupOnADatasetRunsAgainAfterAnEditOfTheCodeThatReadsIt(t *testing.T) {
	root := toy.Repository(t, map[string]string{"mine/far.yaml": `{version: 1, title: a, source: {paper: a}, question: a, method: a,
  worlds: [simulation], system: {protocol: swim, preset: deployed, members: 4}, network: {dataset: synthetic-grid},
  run: {duration: 5s}, trials: {smoke: 1, standard: 2, full: 2}, measure: [messages_sent]}`})
	for _, scale := range []string{"1", "3"} {
		code := sourcesIn(swimlab.Source)
		code.Trees["datasets"] = fstest.MapFS{"scale.go": {Data: []byte("package datasets; const scale = " + scale)}}
		var said bytes.Buffer
		require.Zero(t, execute([]string{"run", "mine/far", "--root", root}, &said, &said, allWorlds, code), "%s", &said)
		assert.Contains(t, said.String(), "2 trials run", "scale %s", scale)
	}
}
