package keyref

import (
	"fmt"
	"strings"
)

const descriptionsFile = "internal/checks/keyref/descriptions.txt"

// description is an entry of descriptions.txt.
type description struct {
	line       int
	paragraphs []string
	// These are the optional lines that say what the structs can't.
	typeName, defaultValue, required string
}

// parseDescriptions returns the entries of descriptions.txt by name.
func parseDescriptions(text string) (map[string]*description, error) {
	all := map[string]*description{}
	var current *description
	for i, line := range strings.Split(text, "\n") {
		content := strings.TrimSpace(line)
		switch {
		case content == "" || line[0] == '#':
		case line[0] != ' ' && line[0] != '\t':
			if first := all[content]; first != nil {
				return nil, fmt.Errorf("%s:%d: %s is already described in line %d; keep only one entry", descriptionsFile, i+1, content, first.line)
			}
			current = &description{line: i + 1}
			all[content] = current
		case current == nil:
			return nil, fmt.Errorf("%s:%d: this text belongs to no key; put the key's path above it, without indentation", descriptionsFile, i+1)
		default:
			current.addLine(content)
		}
	}
	return all, nil
}

func (d *description) addLine(line string) {
	switch word, rest, _ := strings.Cut(line, " "); word {
	case "Type:":
		d.typeName = rest
	case "Default:":
		d.defaultValue = rest
	case "Required":
		d.required = line
	default:
		d.paragraphs = append(d.paragraphs, line)
	}
}
