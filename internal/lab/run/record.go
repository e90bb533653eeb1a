package run

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
)

// Record measures, in those worlds of the plans that cannot be repeated, every
// cell anew, and then replaces the recordings. Until a plan is through, its trials
// lie in a folder of their own, so that a recording that was interrupted goes on
// where it stopped, on the same commit.
func (l *Runner) Record(ctx context.Context, plans []*Plan, progress Progress) error {
	if err := l.Recordable(plans); err != nil {
		return err
	}
	commit := Commit(l.Root)
	for _, p := range plans {
		if err := l.recordPlan(ctx, p, commit, progress); err != nil {
			return err
		}
	}
	return nil
}

// Recordable says why plans cannot be recorded, if one cannot.
func (l *Runner) Recordable(plans []*Plan) error {
	for _, p := range plans {
		switch {
		case !l.Rerecord:
			return fmt.Errorf("%s: the plan is not one for recording", p.Definition.Address())
		case len(p.recordedWorlds()) == 0:
			return fmt.Errorf("%s: nothing to record: its trials in %s give the same results every time", p.Definition.Address(), strings.Join(p.Worlds(), " and "))
		case p.Profile == define.Smoke || len(l.Overrides) > 0:
			return fmt.Errorf("%s: a recording is of the definition as it stands; want the profile standard or full, and no --set", p.Definition.Address())
		}
	}
	return nil
}

func (l *Runner) recordPlan(ctx context.Context, p *Plan, commit string, progress Progress) error {
	session := filepath.Join(l.Root, ".repro", "recording", fmt.Sprintf("%s-%s", strings.ReplaceAll(p.Definition.Address(), "/", "-"), short12(commit)))
	if l.World != "" { // another world may be recorded meanwhile, and removes its folder when it ends
		session += "-" + l.World
	}
	recorder := *l
	recorder.Store = OpenStore(session)
	if err := recorder.Run(ctx, []*Plan{p}, progress); err != nil {
		return err
	}
	for _, w := range p.recordedWorlds() {
		data, err := recorder.recording(p, w, commit)
		if err != nil {
			return err
		}
		file := filepath.Join(l.RootOf(p.Definition), filepath.FromSlash(recordingFile(p.Definition, w.Name())))
		if err := WriteFile(file, data); err != nil {
			return err
		}
	}
	return os.RemoveAll(session)
}

// recording is the file's bytes for one world of a plan whose trials have all run.
func (l *Runner) recording(p *Plan, w trial.Recorded, commit string) ([]byte, error) {
	command := "repro run " + p.Definition.Address() + " --rerecord"
	if l.World != "" {
		command += " --world " + l.World
	}
	if p.Profile != define.Standard {
		command += " --profile " + string(p.Profile)
	}
	var out bytes.Buffer
	comment := func(v any) error {
		text, err := json.Marshal(v)
		if err == nil {
			fmt.Fprintf(&out, "# %s\n", text)
		}
		return err
	}
	err := comment(Provenance{
		Experiment: p.Definition.ID, Version: p.Definition.Version, Profile: string(p.Profile), World: w.Name(), With: w.With(),
		Date: time.Now().UTC().Format(time.DateOnly), Commit: commit, Machine: Machine(), Go: runtime.Version(), Command: command,
	})
	if err != nil {
		return nil, err
	}
	for _, c := range p.Cells {
		if c.World.Name() != w.Name() {
			continue
		}
		spec, err := c.Spec.Canonical()
		if err == nil {
			err = comment(recordedHeader{p.Name(c), spec, added.CodeOf(c.Spec)})
		}
		if err != nil {
			return nil, err
		}
		f, err := l.Store.file(c)
		if err != nil {
			return nil, err
		}
		for number := 1; number <= p.Trials; number++ {
			if f.lines[number] == nil {
				return nil, fmt.Errorf("%s: trial %d of %s was removed while it was recorded; the former recording stays, and the same command measures what is missing", p.Definition.Address(), number, p.Name(c))
			}
			out.Write(f.lines[number])
		}
	}
	return out.Bytes(), nil
}

func short12(commit string) string {
	if commit == "" {
		return "uncommitted"
	}
	changed := strings.TrimLeft(commit, "0123456789abcdef")
	return commit[:min(12, len(commit))] + changed
}

// Machine describes the computer that a recording is made on.
func Machine() string {
	parts := []string{fmt.Sprintf("%d cores", runtime.NumCPU())}
	if info, err := os.ReadFile("/proc/cpuinfo"); err == nil {
		for line := range strings.Lines(string(info)) {
			if key, value, found := strings.Cut(line, ":"); found && strings.TrimSpace(key) == "model name" {
				parts = append(parts, strings.TrimSpace(value))
				break
			}
		}
	}
	system := runtime.GOOS + "/" + runtime.GOARCH
	if release, err := os.ReadFile("/proc/sys/kernel/osrelease"); err == nil {
		system += " " + strings.TrimSpace(string(release))
	}
	return strings.Join(append(parts, system), ", ")
}

// Commit is the git commit of the repository, with "+" behind it when files
// differ from it; "" where there is no git.
func Commit(root string) string {
	head, err := exec.Command("git", "-C", root, "rev-parse", "HEAD").Output()
	if err != nil {
		return ""
	}
	commit := strings.TrimSpace(string(head))
	changed, err := exec.Command("git", "-C", root, "status", "--porcelain", "--untracked-files=no").Output()
	if err == nil && len(changed) > 0 {
		commit += "+"
	}
	return commit
}
