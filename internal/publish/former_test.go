package publish

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

func TestALockMayRecordTheFormerDrawingOfTheSameData(t *testing.T) {
	f := figure.Figure{ID: "a", Title: "Heading", Series: []figure.Series{{Key: "swim-infection", X: []float64{1}, Y: []float64{1}}}}
	former, err := f.Former().SVG()
	require.NoError(t, err)
	assert.Contains(t, string(former), "#56B4E9")
	o := &Outcome{Figures: []Drawing[figure.Figure]{{Name: "a", What: f}}}
	now := artifact{path: "paper/figures/a.svg", data: []byte("today's")}
	assert.Equal(t, former, o.asRecorded(now, sha(former)).data)
	f.Series[0].Y[0] = 2
	assert.Equal(t, now, o.asRecorded(now, sha(former)), "other data still differ")
}
