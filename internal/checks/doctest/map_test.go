package doctest

import (
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

var (
	mapRow      = regexp.MustCompile("(?m)^\\| (`[^|]*`) \\|")
	inBackticks = regexp.MustCompile("`([^`]+)`")
)

// The map in CONTRIBUTING.md names every package or a folder above it, and no folder that is not there.
func TestTheMapNamesEveryPackage(t *testing.T) {
	files, err := exec.Command("git", "ls-files", "*.go").Output()
	if err != nil {
		t.Skip("no Git here to tell the project's files")
	}
	_, section, _ := strings.Cut(read(t, "CONTRIBUTING.md"), "\n## Package map\n")
	section, _, _ = strings.Cut(section, "\n## ")
	var mapped []string
	for _, row := range mapRow.FindAllStringSubmatch(section, -1) {
		for _, top := range inBackticks.FindAllStringSubmatch(row[1], -1) {
			mapped = append(mapped, top[1])
		}
	}
	for _, folder := range mapped {
		assert.DirExists(t, folder)
	}
	covers := func(folder string) bool {
		return slices.ContainsFunc(mapped, func(top string) bool {
			return folder == top || top != "internal" && strings.HasPrefix(folder, top+"/") // "internal" stands only for its own files
		})
	}
	var missing []string
	for _, file := range strings.Fields(string(files)) {
		if folder := path.Dir(file); !strings.Contains(file, "testdata/") && !covers(folder) && !slices.Contains(missing, folder) {
			missing = append(missing, folder)
		}
	}
	assert.Empty(t, missing, "packages that CONTRIBUTING.md does not name")
}
