package notebook

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Diff has a line for each output in which two runs of one notebook differ. It is "" if they show the same.
func Diff(recorded, produced *Notebook) string {
	var lines []string
	number := 0
	for i, was := range recorded.Cells {
		if was.Kind != "code" {
			continue
		}
		number++
		for _, difference := range diffCell(was, produced.Cells[i]) {
			lines = append(lines, fmt.Sprintf("cell %d (id %s): %s", number, was.ID, difference))
		}
	}
	return strings.Join(lines, "\n")
}

func diffCell(was, now Cell) (differences []string) {
	if was.Count != now.Count {
		return []string{fmt.Sprintf("execution count %d recorded, %d now", was.Count, now.Count)}
	}
	for k := range max(len(was.Outputs), len(now.Outputs)) {
		switch {
		case k >= len(now.Outputs):
			differences = append(differences, fmt.Sprintf("output %d (%s) recorded, none now", k+1, was.Outputs[k].Kind))
		case k >= len(was.Outputs):
			differences = append(differences, fmt.Sprintf("output %d (%s) not recorded", k+1, now.Outputs[k].Kind))
		case was.Outputs[k].flat() == now.Outputs[k].flat():
		case was.Outputs[k].isPicture() && now.Outputs[k].isPicture():
			differences = append(differences, fmt.Sprintf("output %d: the picture has changed", k+1))
		default:
			differences = append(differences, fmt.Sprintf("output %d: %s", k+1, diffText(was.Outputs[k].flat(), now.Outputs[k].flat())))
		}
	}
	return differences
}

func (o Output) isPicture() bool { return o.Data["image/svg+xml"] != "" || o.Data["image/png"] != "" }

// flat is everything an output says as one text.
func (o Output) flat() string {
	var b strings.Builder
	fmt.Fprintln(&b, o.Kind, o.Name)
	b.WriteString(string(o.Text))
	for _, media := range slices.Sorted(maps.Keys(o.Data)) {
		fmt.Fprintf(&b, "%s\n%s\n", media, o.Data[media])
	}
	if digest, ok := o.Metadata[svgDigestKey]; ok {
		fmt.Fprintln(&b, digest)
	}
	if o.Kind == "error" {
		fmt.Fprintf(&b, "%s: %s\n%s\n", o.ErrorName, o.ErrorValue, strings.Join(o.Traceback, "\n"))
	}
	return b.String()
}

// diffText quotes the first lines that differ, "" if none do.
func diffText(was, now string) string {
	a, b := strings.Split(was, "\n"), strings.Split(now, "\n")
	for i := range max(len(a), len(b)) {
		switch {
		case i >= len(a):
			return "nothing recorded, " + excerpt(b[i], 0) + " now"
		case i >= len(b):
			return excerpt(a[i], 0) + " recorded, nothing now"
		case a[i] != b[i]:
			same := 0
			for same < min(len(a[i]), len(b[i])) && a[i][same] == b[i][same] {
				same++
			}
			return excerpt(a[i], same) + " recorded, " + excerpt(b[i], same) + " now"
		}
	}
	return ""
}

// excerpt quotes a line, and of a long one what is around a byte.
func excerpt(line string, around int) string {
	const length = 80
	if len(line) <= length {
		return fmt.Sprintf("%q", line)
	}
	from := max(0, min(around-length/4, len(line)-length))
	part := strings.ToValidUTF8(line[from:from+length], "")
	if from > 0 {
		part = "..." + part
	}
	if from+length < len(line) {
		part += "..."
	}
	return fmt.Sprintf("%q", part)
}
