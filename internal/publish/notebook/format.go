package notebook

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/text/atomicfile"
	"github.com/swimlab/swimlab/internal/text/limited"
)

// Notebook is a document in nbformat 4.5, the version that gives each cell an id.
type Notebook struct {
	Cells    []Cell         `json:"cells"`
	Metadata map[string]any `json:"metadata"`
	Format   int            `json:"nbformat"`
	Minor    int            `json:"nbformat_minor"`
}

// Cell is one cell: prose when Kind is "markdown" or "raw", Go when it is "code".
type Cell struct {
	Kind     string         `json:"cell_type"`
	ID       string         `json:"id"`
	Metadata map[string]any `json:"metadata"`
	Source   Text           `json:"source"`
	// Attachments are the images that were pasted into a Markdown cell. They are only passed through.
	Attachments map[string]any `json:"attachments"`
	// Count is the execution count of a code cell, 0 before it ran.
	Count   int      `json:"execution_count"`
	Outputs []Output `json:"outputs"`
}

// Output is what a cell showed. Kind says which of the other fields matter.
type Output struct {
	Kind string `json:"output_type"` // "stream", "display_data", "execute_result" or "error"

	Name string `json:"name"` // of a stream: "stdout" or "stderr"
	Text Text   `json:"text"` // of a stream

	Data     map[string]Text `json:"data"`            // of a display: media type to content
	Metadata map[string]any  `json:"metadata"`        // of a display
	Count    int             `json:"execution_count"` // of an execute_result

	ErrorName  string   `json:"ename"` // of an error
	ErrorValue string   `json:"evalue"`
	Traceback  []string `json:"traceback"`
}

// cellID is nbformat's rule for ids, JSON schema 4.5, definitions/cell_id.
var cellID = regexp.MustCompile(`^[a-zA-Z0-9_-]{1,64}$`)

// Read reads and checks a notebook. Its error names the file, the cell and
// what would have been right.
func Read(path string) (*Notebook, error) {
	const maxMegabytes = 256
	data, err := limited.ReadFile(path, maxMegabytes)
	if err != nil {
		return nil, err
	}
	var n Notebook
	dec := json.NewDecoder(bytes.NewReader(data))
	dec.DisallowUnknownFields()
	if err := dec.Decode(&n); err != nil {
		return nil, fmt.Errorf("%s: not a notebook: %w", path, err)
	}
	if _, err := dec.Token(); !errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("%s: not a notebook: unexpected data after the end of the JSON document", path)
	}
	if err := n.check(); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return &n, nil
}

func (n *Notebook) check() error {
	if n.Format != 4 || n.Minor < 5 {
		return fmt.Errorf("nbformat %d.%d is not supported; save the notebook as 4.5 or later, which adds cell ids", n.Format, n.Minor)
	}
	seen := map[string]int{}
	for i, c := range n.Cells {
		if !cellID.MatchString(c.ID) {
			return fmt.Errorf("cell %d: id %q is not valid; expected 1 to 64 letters, digits, - or _", i+1, c.ID)
		}
		if before, ok := seen[c.ID]; ok {
			return fmt.Errorf("cell %d: id %q is also the id of cell %d; give each cell a unique id", i+1, c.ID, before)
		}
		seen[c.ID] = i + 1
		if !slices.Contains([]string{"code", "markdown", "raw"}, c.Kind) {
			return fmt.Errorf("cell %d: cell_type %q is not valid; expected code, markdown or raw", i+1, c.Kind)
		}
		if c.Kind != "code" && c.Outputs != nil {
			return fmt.Errorf(`cell %d: a %s cell cannot have "outputs"; remove the field`, i+1, c.Kind)
		}
		for _, o := range c.Outputs {
			if !slices.Contains([]string{"stream", "display_data", "execute_result", "error"}, o.Kind) {
				return fmt.Errorf("cell %d: output_type %q is not valid; expected stream, display_data, execute_result or error", i+1, o.Kind)
			}
		}
	}
	return nil
}

// Encode returns the notebook as Jupyter would save it: one space of
// indentation, sorted keys, no escaped HTML, a newline at the end.
func (n *Notebook) Encode() ([]byte, error) {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", " ")
	if err := enc.Encode(n); err != nil {
		return nil, err
	}
	return b.Bytes(), nil
}

// Write replaces the file at path with the notebook, all of it or nothing.
func (n *Notebook) Write(path string) error {
	data, err := n.Encode()
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	return atomicfile.Write(path, data)
}

// Text is one text, which nbformat holds as a list of lines, each with its newline, or as a
// string.
type Text string

// MarshalJSON writes a list of lines.
func (t Text) MarshalJSON() ([]byte, error) {
	return marshal(append([]string{}, slices.Collect(strings.Lines(string(t)))...))
}

// UnmarshalJSON reads both forms.
func (t *Text) UnmarshalJSON(data []byte) error {
	var many []string
	if json.Unmarshal(data, &many) == nil {
		*t = Text(strings.Join(many, ""))
		return nil
	}
	var one string
	if json.Unmarshal(data, &one) != nil {
		return errors.New("text must be a string or a list of strings")
	}
	*t = Text(one)
	return nil
}

// marshal is json.Marshal without the escaping of <, > and &: a marshaler's
// bytes pass through the outer encoder as they are.
func marshal(v any) ([]byte, error) {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	err := enc.Encode(v)
	return bytes.TrimRight(b.Bytes(), "\n"), err
}

// MarshalJSON gives a code cell its outputs, and leaves them away elsewhere, where nbformat
// forbids them. A map's keys are written in Jupyter's order: by their letters.
func (c Cell) MarshalJSON() ([]byte, error) {
	f := map[string]any{"cell_type": c.Kind, "id": c.ID, "metadata": orEmpty(c.Metadata), "source": c.Source}
	if c.Attachments != nil {
		f["attachments"] = c.Attachments
	}
	if c.Kind == "code" {
		f["outputs"], f["execution_count"] = append([]Output{}, c.Outputs...), nil
		if c.Count > 0 {
			f["execution_count"] = c.Count
		}
	}
	return marshal(f)
}

// MarshalJSON writes the fields that belong to the output's kind.
func (o Output) MarshalJSON() ([]byte, error) {
	f := map[string]any{"output_type": o.Kind}
	switch o.Kind {
	case "stream":
		f["name"], f["text"] = o.Name, o.Text
	case "error":
		f["ename"], f["evalue"], f["traceback"] = o.ErrorName, o.ErrorValue, append([]string{}, o.Traceback...)
	case "execute_result":
		f["execution_count"] = o.Count
		fallthrough
	default:
		f["data"], f["metadata"] = o.Data, orEmpty(o.Metadata)
	}
	return marshal(f)
}

func orEmpty(m map[string]any) map[string]any {
	if m == nil {
		return map[string]any{}
	}
	return m
}
