package define

// Lineage is a definition as its author wrote it, followed by the definitions that it extends, nearest first. A program
// without files, such as the simulator of a static site, reads a definition from it. [Definition.Text] isn't enough for
// that, because figures depend on what is inherited.
type Lineage []lineageFile

type lineageFile struct {
	File, Text string
	Version    int // The lockfile or the names of other files may have decided it.
	Superseded bool
}

// Lineage returns what [Lineage.Parse] needs to give the same definition.
func (d *Definition) Lineage() (lineage Lineage) {
	for ; d != nil; d = d.base {
		lineage = append(lineage, lineageFile{d.File(), string(d.ownText), d.Version, d.old})
	}
	return lineage
}

// Parse returns the first definition, merged with the others.
func (l Lineage) Parse() (*Definition, error) {
	d, err := parse(l[0].File, []byte(l[0].Text), search{bases: l[1:]})
	if err == nil {
		d.Version, d.old = l[0].Version, l[0].Superseded
	}
	return d, err
}
