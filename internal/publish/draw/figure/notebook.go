package figure

import (
	"bytes"
	"regexp"
)

var svgSizeInPoints = regexp.MustCompile(`width="[\d.]+pt" height="[\d.]+pt"`)

// NotebookSVG is [Figure.SVG] scaled to a width of 640 pixels, because a figure that fits a paper's column
// looks small in a notebook.
func (f Figure) NotebookSVG() ([]byte, error) {
	svg, err := f.SVG()
	if err != nil {
		return nil, err
	}
	return bytes.Replace(svg, svgSizeInPoints.Find(svg), []byte(`width="640"`), 1), nil
}
