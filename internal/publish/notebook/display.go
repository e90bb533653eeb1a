package notebook

import (
	"crypto/sha256"
	"fmt"
	"html"
	"regexp"
	"strconv"
	"strings"
)

// displayMark begins, on standard output, something to be shown rather than
// read: the mark, the media type, a space, the length in bytes, a newline, the
// content, a newline. Standard output carries it so that prints and pictures
// keep their order. A media type with a + before it is another form of the picture before. The
// package notebooks/nb writes it.
const displayMark = "\x1eshow "

// splitDisplays appends what a program printed to outputs, pictures apart
// from text, in order.
func splitDisplays(outputs []Output, stdout string) ([]Output, error) {
	for stdout != "" {
		text, rest, found := strings.Cut(stdout, displayMark)
		outputs = appendText(outputs, text)
		if !found {
			break
		}
		head, rest, _ := strings.Cut(rest, "\n")
		media, length, _ := strings.Cut(head, " ")
		n, err := strconv.Atoi(length)
		if err != nil || n < 0 || n > len(rest) {
			return nil, fmt.Errorf("printed a malformed image with the header %q", head)
		}
		media, another := strings.CutPrefix(media, "+")
		if !another || len(outputs) == 0 || outputs[len(outputs)-1].Data == nil {
			outputs = append(outputs, Output{Kind: "display_data", Data: map[string]Text{}})
		}
		outputs[len(outputs)-1].Data[media] = Text(rest[:n])
		stdout = strings.TrimPrefix(rest[n:], "\n")
	}
	return outputs, nil
}

func appendText(outputs []Output, text string) []Output {
	if text == "" {
		return outputs
	}
	if last := len(outputs) - 1; last >= 0 && outputs[last].Kind == "stream" && outputs[last].Name == "stdout" {
		outputs[last].Text += Text(text)
		return outputs
	}
	return append(outputs, Output{Kind: "stream", Name: "stdout", Text: Text(text)})
}

// svgDigestKey is the key in an output's metadata for the hash of a picture's SVG form.
const svgDigestKey = "svg_sha256"

// altKey is nbconvert's key for a picture's alternative text, in the metadata of the output or else of its cell.
const altKey = "alt"

var svgTitle = regexp.MustCompile(`<svg[^>]*>\s*<title>([^<]+)</title>`)

// keepPixels stores each picture that has both forms as a PNG alone, because nbconvert 6 prefers the SVG
// and then damages it. Pixels differ between processors and between versions of Go, and SVG does not, so the
// SVG's hash decides whether the picture has changed. If it hasn't, the recorded output stays.
// A new picture's title becomes its alternative text, unless the cell has its own.
func keepPixels(cell Cell, produced []Output) {
	const svg, png = "image/svg+xml", "image/png"
	recorded := cell.Outputs
	for i, now := range produced {
		if now.Data[svg] == "" || now.Data[png] == "" {
			continue
		}
		digest := fmt.Sprintf("%x", sha256.Sum256([]byte(now.Data[svg])))
		if i < len(recorded) && recorded[i].Data[png] != "" {
			if was := recorded[i]; was.Metadata[svgDigestKey] == digest {
				produced[i] = was
				continue
			}
		}
		produced[i].Metadata = map[string]any{svgDigestKey: digest}
		if title := svgTitle.FindStringSubmatch(string(now.Data[svg])); title != nil && cell.Metadata[altKey] == nil {
			produced[i].Metadata[altKey] = html.UnescapeString(title[1])
		}
		delete(now.Data, svg)
	}
}
