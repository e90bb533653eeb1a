package publish

import (
	"bytes"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/publish/report"
)

// asRecorded is a figure's file as earlier releases drew it, if that has the checksum in the lock.
// Such a file still shows what the results give.
func (o *Outcome) asRecorded(a artifact, sum string) artifact {
	if sum == "" || sum == sha(a.data) {
		return a
	}
	for _, d := range o.Figures {
		former, name := d.What.Former(), "paper/figures/"+d.Name
		if draw := map[string]func() ([]byte, error){name + ".svg": former.SVG, name + ".pdf": former.ColumnPDF}[a.path]; draw != nil {
			if data, err := draw(); err == nil && sha(data) == sum {
				a.data = data
			}
		}
	}
	return a
}

// keepFormerScorecard does the same for the scorecard's picture, of which the lock has no checksum.
func keepFormerScorecard(root string, files []artifact, lock *lab.Lock, definitions []*define.Definition) {
	for i, f := range files {
		if f.path != scorecardPicture {
			continue
		}
		kept, _ := readKept(root, f.path)
		former, err := report.FormerRatiosPicture(scorecard.Of(definitions, lock.Claims(scorecard.Scored(definitions))))
		if err == nil && bytes.Equal(kept, former) {
			files[i].data = former
		}
	}
}
