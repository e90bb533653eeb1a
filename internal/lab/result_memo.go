package lab

import (
	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/memo"
	"github.com/swimlab/swimlab/internal/lab/run"
)

// resultMemo is a result with what the JSON of its claims omits. It has no stamp but its Inputs, so that a command can
// check it without planning.
type resultMemo struct {
	Result
	Caveats []judge.Caveats
	Numbers []string // each claim's value and bounds as YAML, because JSON has no infinity
}

func nameResultMemo(d *define.Definition, r run.Request) string {
	return r.MemoName("results", d.Address()) + ".json"
}

// judgeOnce is [Project.judge], unless neither the trials nor the definition nor the program's code has changed.
func (project *Project) judgeOnce(p *run.Plan, evidence *judge.Evidence) (Result, error) {
	inputs := project.Runner.InputsOf(p) // before the results are read, which may grow meanwhile
	if result := project.readResult(p.Definition, p.Request); result.Inputs.Digest == inputs.Digest {
		return result, nil
	}
	result, err := project.judge(p, evidence)
	result.Inputs = inputs
	// A caller's evidence may be older than the inputs, and another process may have written results meanwhile.
	if err == nil && evidence == nil && project.Runner.Stamp(p) == inputs.Digest {
		saved := resultMemo{Result: result}
		for _, c := range result.Claims {
			numbers, _ := yaml.Marshal([]any{c.Measured, c.Low, c.High}) // plain data
			saved.Caveats, saved.Numbers = append(saved.Caveats, c.Caveats), append(saved.Numbers, string(numbers))
		}
		memo.Put(project.Runner.Memos(), nameResultMemo(p.Definition, p.Request), "", saved)
	}
	return result, err
}

// recall reads the memo of a definition's result, and says whether its inputs are unchanged.
func (project *Project) recall(d *define.Definition, r run.Request) (result Result, isCurrent bool) {
	result = project.readResult(d, r)
	return result, result.Inputs.Digest != "" && project.Runner.Current(d, r, result.Inputs)
}

// readResult returns an empty result if there is no memo.
func (project *Project) readResult(d *define.Definition, r run.Request) Result {
	saved, found := memo.Peek[resultMemo](project.Runner.Memos(), nameResultMemo(d, r), "")
	if !found || len(saved.Claims) != len(d.Claims) || len(saved.Numbers) != len(d.Claims) {
		return Result{}
	}
	for i := range saved.Claims {
		c := &saved.Claims[i]
		c.Spec, c.Version, c.Caveats = d.Claims[i], d.Version, saved.Caveats[i]
		var numbers [3]any
		if yaml.Unmarshal([]byte(saved.Numbers[i]), &numbers) != nil {
			return Result{}
		}
		c.Measured, c.Low, c.High = numbers[0], numbers[1], numbers[2]
		lockfile.PlainNumbers(&c.Published, &c.Measured, &c.Low, &c.High)
	}
	return saved.Result
}
