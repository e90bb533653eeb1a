package doctest

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// quickShell replaces the README's slow commands with checks that they would start in the current directory.
// TestSampleLayerRuns runs the Go workspace, and the tests in examples/ run the bug searches.
const quickShell = `
make() {
	test -f Makefile || { echo "there is no Makefile in $PWD"; return 2; }
	for target; do grep -q "^$target:" Makefile || { echo "there is no target $target"; return 2; }; done
}
go() {
	case $1 in
	install | run) command go list -deps "$2" ;;
	*) command go "$@" ;;
	esac
}
repro() {
	case "$*" in
	serve*) env repro "$@" --addr 127.0.0.1:0 >"$LOGS/serve" & serve_until_ready $! ;;
	trace*--search* | run*--world*) command repro list --verbose | grep -F "$2" ;;
	*) command repro "$@" ;;
	esac
}
serve_until_ready() {
	until grep -s http:// "$LOGS/serve"; do kill -0 "$1" || return 2; sleep 0.1; done
	kill "$1"
	wait
	rm "$LOGS/serve"
}
`

// readmeStep is a command that the README tells its reader to run.
type readmeStep struct {
	line    int
	command string
	quoted  []string // excerpts of its output
}

var (
	inlineCommand = regexp.MustCompile("\\b[Rr]un `((?:repro|go|make) [^`]+)`")
	placeholder   = regexp.MustCompile(`\s[A-Z]+(\s|$)`)
	failsComment  = regexp.MustCompile(`#.*\bfails\b`)
	replacedSlow  = regexp.MustCompile(`^(make|go install|go run|repro serve|repro trace .*--search|repro run .*--world)\b`)
)

// parseReadmeSteps returns, in order, the lines of sh blocks, the lines of console blocks that start with "$ ", and
// the inline commands that follow the word "run" and have no PLACEHOLDER.
func parseReadmeSteps(page string) (steps []readmeStep) {
	prose := strings.Split(page, "\n")
	for _, b := range blocksOf(page) {
		first := len(steps)
		for i, text := range b.lines {
			prose[b.line+i] = ""
			switch command, isCommand := strings.CutPrefix(text, "$ "); {
			case b.language == "sh" && strings.TrimSpace(text) != "", b.language == "console" && isCommand:
				steps = append(steps, readmeStep{line: b.line + i + 1, command: command})
			case b.language == "console" && len(steps) > first:
				steps[len(steps)-1].quoted = append(steps[len(steps)-1].quoted, text)
			}
		}
	}
	for i, text := range prose {
		for _, match := range inlineCommand.FindAllStringSubmatch(text, -1) {
			if !placeholder.MatchString(match[1]) {
				steps = append(steps, readmeStep{line: i + 1, command: match[1]})
			}
		}
	}
	slices.SortStableFunc(steps, func(a, b readmeStep) int { return a.line - b.line })
	return steps
}

// copyClone copies the checkout, without its generated files, to a directory that has the name of a new clone.
func copyClone(t *testing.T) string {
	root := filepath.Join(t.TempDir(), "swimlab")
	require.NoError(t, filepath.WalkDir(".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && (slices.Contains([]string{".git", "report", "site"}, name) || slices.Contains([]string{".repro", "bin", "node_modules"}, entry.Name())):
			return fs.SkipDir
		case entry.IsDir():
			return os.Mkdir(filepath.Join(root, name), 0o755)
		case name == ".git" || !entry.Type().IsRegular():
			return nil
		}
		data, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		return os.WriteFile(filepath.Join(root, name), data, 0o644)
	}))
	return root
}

// TestReadmeWorksInOrder runs the README's commands in one shell, starting at the root of a clone, and then
// those that open the course's page. A command must succeed, unless its comment says that it "fails", and must
// print the lines that are quoted below it. The command beside the headline must print the headline's numbers.
func TestReadmeWorksInOrder(t *testing.T) {
	w := newWalk(t)
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("the course's member program needs python3")
	}
	steps := parseReadmeSteps(read(t, "README.md"))
	opening, _, _ := strings.Cut(read(t, "experiments/course/README.md"), "\n## ")
	steps = append(steps, parseReadmeSteps(opening)...)
	require.Greater(t, len(steps), 8, "the README has lost its commands, or this test no longer recognizes them")
	w.installRepro()
	logs := t.TempDir()
	w.dir, w.env = copyClone(t), append(w.env, "LOGS="+logs, "GOWORK=", "REPRO_OFFLINE=1")

	script := quickShell
	for i, step := range steps {
		status := 0
		if failsComment.MatchString(step.command) {
			status = 1
		}
		script += fmt.Sprintf("{ %s\n} >\"$LOGS/%d\" 2>&1\n", step.command, i)
		script += fmt.Sprintf("test $? = %d || { echo \"README.md:%d has the wrong exit status in $PWD:\"; cat \"$LOGS/%d\"; exit 1; }\n", status, step.line, i)
	}
	require.NoError(t, os.WriteFile(filepath.Join(logs, "readme.sh"), []byte(script), 0o644))
	w.command(`sh "$LOGS/readme.sh"`, 0)

	for i, step := range steps {
		if printed := read(t, filepath.Join(logs, strconv.Itoa(i))); !replacedSlow.MatchString(step.command) {
			assert.Empty(t, findMissingLine(printed, step.quoted), "README.md:%d: %s printed:\n%s", step.line, step.command, printed)
			assert.Empty(t, findHiddenWarning(printed, step.quoted), "README.md:%d: %s\n%s", step.line, step.command, hiddenWarningAdvice)
		}
	}

	headline := slices.IndexFunc(steps, func(step readmeStep) bool { return step.command == "repro run lifeguard2018/processes" })
	require.GreaterOrEqual(t, headline, 0, "the README must give the command that prints its headline")
	paragraph := strings.Split(read(t, "README.md"), "\n")[steps[headline].line-1]
	for _, prevented := range []string{"97.8", "97.1"} {
		assert.Contains(t, paragraph, prevented+"%")
		assert.Contains(t, read(t, filepath.Join(logs, strconv.Itoa(headline))), " "+prevented+" ")
	}
}

func TestReadmeStepsComeFromBlocksAndProse(t *testing.T) {
	const page = "Run `repro serve`, not `repro site`, or run `repro run NAME`.\n```sh\ncd a # run `go vet`\n```\n" +
		"Then run `go run . all`.\n```console\n$ repro list\nfig3a\n```\n```go\nx := 1\n```\n"
	assert.Equal(t, []readmeStep{
		{line: 1, command: "repro serve"}, {line: 3, command: "cd a # run `go vet`"}, {line: 5, command: "go run . all"},
		{line: 7, command: "repro list", quoted: []string{"fig3a"}},
	}, parseReadmeSteps(page))
}
