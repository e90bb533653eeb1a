package paper

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/documents"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/publish/figures"
)

// compareAcrossVersions checks a figure or table that another version of swimlab rendered. The caller has already
// reported it if the digest of its numbers has changed.
func (v *Verification) compareAcrossVersions(root string, p publication, f artifact, old lockfile.Artifact) error {
	name := p.displayName(f.path)
	if p.used[f.path] {
		kept, err := ReadKept(root, f.path)
		if err != nil || old.SHA256 == "" {
			return v.compare(root, f)
		}
		if sha(kept) != old.SHA256 {
			v.differs(name, wrongChecksum)
		}
	}
	switch {
	case v.isDifferent(name):
	case old.SHA256 == sha(f.data):
		v.Same = append(v.Same, name)
	case old.Numbers != "":
		v.Presentation = append(v.Presentation, name)
	default:
		v.skipUnrecorded(name)
	}
	return nil
}

// compareSharedAcrossVersions checks a file that summarizes all experiments. Its numbers come from the lockfile, so
// they still hold if the file is unedited and no result has changed.
func (v *Verification) compareSharedAcrossVersions(root string, p publication, f artifact, resultsChanged bool) error {
	kept, err := ReadKept(root, f.path)
	if err != nil || bytes.Equal(kept, f.data) {
		return v.compare(root, f)
	}
	sum, isLock := p.before.Files[f.path], f.path == lockfile.Path
	changedValue, hasValues := compareValues(f.path, kept, f.data)
	switch {
	case isLock && p.before.IsEdited(kept), sum != "" && sum != sumShared(f.path, kept):
		v.differs(f.path, wrongChecksum)
	case changedValue != "":
		v.differs(f.path, changedValue)
	case resultsChanged && isLock:
		v.differs(f.path, "records the old results")
	case isLock:
		v.Same = append(v.Same, f.path)
	case resultsChanged:
		v.Skipped = append(v.Skipped, FileProblem{f.path, "not checked, because some of the results that it summarizes have changed"})
	case sum != "" || hasValues:
		v.Presentation = append(v.Presentation, f.path)
	default:
		v.skipUnrecorded(f.path)
	}
	return nil
}

// compareContents reports experiments that are gone, and results that the lockfile has nothing to compare with.
func (v *Verification) compareContents(p publication, outcomes []*figures.Outcome) {
	for _, e := range p.before.Experiments {
		if _, defined := p.after.Experiment(e.ID); !defined {
			v.differs(e.ID, "is in the lockfile, but is no longer defined")
		}
	}
	for _, o := range outcomes {
		after, _ := p.after.Experiment(o.Plan.Definition.ID)
		before, _ := p.before.Experiment(after.ID)
		if len(before.Groups) == 0 && len(after.Groups) > 0 {
			v.skipUnrecorded("the trial data of " + after.ID)
		}
		for _, now := range after.Values {
			if !slices.ContainsFunc(before.Values, func(old lockfile.Outcome) bool { return old.ID == now.ID }) {
				v.skipUnrecorded(after.ID + "." + now.ID)
			}
		}
	}
}

const notRecorded = "not checked, because the old lockfile doesn't record its numbers"

func (v *Verification) skipUnrecorded(name string) {
	v.Skipped = append(v.Skipped, FileProblem{name, notRecorded})
}

// sumShared returns the checksum of a file that summarizes all experiments. In README.md, only the generated block counts.
func sumShared(file string, data []byte) string {
	if file == "README.md" {
		_, data, _ = bytes.Cut(data, []byte(claimsBegin))
		data, _, _ = bytes.Cut(data, []byte(claimsEnd))
	}
	return sha(data)
}

var (
	typstValue = regexp.MustCompile(`(?m)^  "([^"]+)": \((.*)\),$`)
	jsonValue  = regexp.MustCompile(`(?s)"id": "([^"]+)",(.*?)\n  \}`)
	valueField = regexp.MustCompile(`\b(measured|low|high|published|verdict)"?: "([^"]+)"`)
	texField   = regexp.MustCompile(`(?m)^\\defineresult\{(measured|low|high|published|verdict)\}\{([^}]+)\}\{(?:\\resultisrange\{[^}]+\})?(.*)\}$`)
	texMarkup  = strings.NewReplacer(`\resultminus `, "-", `\ensuremath{-}`, "-")
)

// readValues returns the numbers and outcomes in one of the values files, with keys such as "mine/a.mean (low)".
func readValues(file string, data []byte) map[string]string {
	values := map[string]string{}
	if pattern := map[string]*regexp.Regexp{"paper/values.typ": typstValue, "paper/values.json": jsonValue}[file]; pattern != nil {
		for _, value := range pattern.FindAllStringSubmatch(string(data), -1) {
			for _, field := range valueField.FindAllStringSubmatch(value[2], -1) {
				values[value[1]+" ("+field[1]+")"] = field[2]
			}
		}
	} else if file == documents.ValuesTeX {
		for _, field := range texField.FindAllStringSubmatch(string(data), -1) {
			values[field[2]+" ("+field[1]+")"] = texMarkup.Replace(field[3])
		}
	}
	return values
}

// compareValues describes the first value of a values file that the regenerated file contradicts. A newer version
// may add values. For other files, hasValues is false.
func compareValues(file string, kept, regenerated []byte) (problem string, hasValues bool) {
	old, now := readValues(file, kept), readValues(file, regenerated)
	for _, key := range slices.Sorted(maps.Keys(old)) {
		if old[key] != now[key] {
			return fmt.Sprintf("has %s for %s, but the results give %s", old[key], key, cmp.Or(now[key], "no such value")), true
		}
	}
	if len(old) == 0 && len(now) > 0 {
		return "has been edited or damaged", true
	}
	return "", len(now) > 0
}
