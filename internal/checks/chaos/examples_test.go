package chaos

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/checks/overlay"
	"github.com/swimlab/swimlab/internal/trial"
)

// The layers that users copy are parts of programs and documents, which no test can import. So these tests are built
// once more, with the text of each example as a package. The example liar is left out: it breaks the rules on purpose.

var tryExamples = flag.Bool("examples", false, "build the examples' layers into these tests, and try histories with each")

// hasExamples is set in that second build.
var hasExamples bool

const root = "../../.."

var examples = []struct {
	name, file string
	turnOn     func(trial.Spec)
}{
	{"humble", "swim/live/example_layer_test.go", withLayer("humble")},
	{"candid", "docs/change-a-protocol.md", withLayer("candid")},
	{"wary", "internal/lab/workspace/template/main.go.tmpl", withLayer("wary")},
	// It holds every return back, and forgives before the calm of a history ends.
	{"damping", "examples/damping/main.go", withLayer(section{"damping": section{"suppress": 1, "forgive": "15s"}})},
	{"zones", "examples/zones/main.go", withZones},
}

func withLayer(layer any) func(trial.Spec) {
	return func(h trial.Spec) { h.System["layers"] = []any{layer} }
}

func withZones(h trial.Spec) {
	members := h.System["members"].(int)
	h.System["policies"] = section{"zones": true}
	h.Network["sites"] = []any{section{"name": "a", "members": members / 2}, section{"name": "b", "members": members - members/2}}
	h.Network["between_sites"] = "1ms"
}

func TestExamplesBreakNoRule(t *testing.T) {
	if !hasExamples {
		runWithExamples(t, *tryExamples)
		return
	}
	extraCalm = 5 * time.Minute // with humble and candid, a suspicion of 24 s may last nine times as long
	for _, example := range examples {
		t.Run(example.name, func(t *testing.T) {
			tryHistories(t, *histories/100, func(number int) trial.Spec {
				h := historyOfAtMost(number, 12)
				h.System = section{
					"protocol": "swim", "preset": "lan", "members": h.System["members"], "push_pull_interval": "2s", "reconnect_interval": "5s",
				}
				example.turnOn(h)
				return h
			})
		})
	}
}

// runWithExamples builds these tests with the examples, and runs the calling one.
func runWithExamples(t *testing.T, enabled bool) {
	files, imports := overlay.Files{filepath.Join(root, "experiments/register_example.go"): registerExample}, ""
	for _, example := range examples {
		files[filepath.Join(example.name, "example.go")] = readExample(t, example.name, example.file)
		imports += fmt.Sprintf("import _ %q\n", "github.com/swimlab/swimlab/internal/checks/chaos/"+example.name)
	}
	files["imports_test.go"] = "package chaos\n" + imports + "func init() { hasExamples = true }\n"
	if !enabled {
		t.Skip("it builds a program; make chaos runs it with -examples")
	}
	overlayFlag, err := files.Write(t.TempDir())
	require.NoError(t, err)
	_, subtests, _ := strings.Cut(flag.Lookup("test.run").Value.String(), "/")
	pattern := t.Name() + "/" + subtests
	args := []string{"test", "-vet=off", "-v", "-timeout=0", overlayFlag, "-run", pattern, "."}
	for _, name := range []string{"first", "histories", "part", "rule", "shrink"} {
		args = append(args, fmt.Sprintf("-%s=%v", name, flag.Lookup(name).Value))
	}
	test := exec.Command("go", args...)
	test.Stdout, test.Stderr = os.Stdout, os.Stderr // a long run shows its progress
	require.NoError(t, test.Run())
}

const registerExample = `package experiments

func RegisterExample(_ any, additions ...Addition) {
	if _, err := register(additions, ""); err != nil {
		panic(err)
	}
}
`

// programAround makes a program of an example that is one function. It takes the name and the function.
const programAround = `package main

import (
	"time"

	"github.com/swimlab/swimlab/experiments"
	"github.com/swimlab/swimlab/swim"
)

func main() {
	experiments.Main(nil, experiments.Layer(%[1]q, struct{}{}, func(_ *struct{}, e *swim.Env) (swim.Layer, error) { return %[1]s(e) }))
}

%[2]s
`

// readExample turns the first program in a file into a package that registers its additions.
func readExample(t *testing.T, name, file string) string {
	text, err := os.ReadFile(filepath.Join(root, file))
	require.NoError(t, err)
	if function := regexp.MustCompile(`(?ms)^func ` + name + `\(env .*?^}`).Find(text); function != nil {
		text = fmt.Appendf(nil, programAround, name, function)
	}
	_, program, _ := strings.Cut(string(text), "package main\n")
	program, _, _ = strings.Cut(program, "```")
	require.Contains(t, program, `("`+name+`"`, "the program in %s", file)
	asPackage := strings.NewReplacer("func main()", "func init()", "experiments.Main(", "experiments.RegisterExample(", "//go:embed", "//")
	return "package " + name + "\n" + asPackage.Replace(program)
}
