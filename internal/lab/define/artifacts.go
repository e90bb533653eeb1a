package define

import (
	"fmt"
	"path"
	"path/filepath"
	"strings"
)

// ArtifactName names the files of a figure or table: those of swim2002/fig3a
// are swim2002-fig3a, and swim2002-fig3a-spread for spread or fig3a-spread.
func (d *Definition) ArtifactName(name string, facet *Level) string {
	id := strings.ReplaceAll(d.ID, "/", "-")
	if d.Superseded() {
		id += fmt.Sprintf("-v%d", d.Version)
	}
	if own := path.Base(d.ID); name != own {
		id += "-" + strings.TrimPrefix(name, own+"-")
	}
	if facet != nil {
		id += "-" + FileName(facet.Name)
	}
	return id
}

// FileName makes a level's name fit for a file: lower case, digits, dashes.
func FileName(name string) string {
	return strings.Trim(strings.Map(func(c rune) rune {
		switch {
		case c >= 'a' && c <= 'z', c >= '0' && c <= '9', c == '-', c == '.':
			return c
		case c >= 'A' && c <= 'Z':
			return c + 'a' - 'A'
		}
		return '-'
	}, name), "-.")
}

// FindArtifact returns the definition that draws a figure or fills a table, by
// the name of its files ("swim2002-fig3a") or a path to one of them.
func FindArtifact(definitions []*Definition, name string) (*Definition, bool) {
	base := strings.TrimSuffix(filepath.Base(name), filepath.Ext(name))
	if filepath.Ext(name) == "" {
		base = filepath.Base(name)
	}
	for _, d := range definitions {
		for _, f := range d.Figures {
			own := d.ArtifactName(f.Name, nil)
			if base == own || f.Facet != "" && strings.HasPrefix(base, own+"-") {
				return d, true
			}
		}
		for _, s := range d.Pictures {
			if base == d.ArtifactName(s.Name, nil) {
				return d, true
			}
		}
		for _, name := range d.Comparison.TableNames() {
			if base == d.ArtifactName(name, nil) {
				return d, true
			}
		}
		for _, t := range d.Tables {
			if base == d.ArtifactName(t.Name, nil) {
				return d, true
			}
		}
	}
	return nil, false
}
