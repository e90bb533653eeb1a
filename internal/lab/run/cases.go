package run

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
	"golang.org/x/sync/errgroup"
)

// Pictured finds the cell that a picture is of; without one, the plan leaves it
// out, which the error says.
func (p *Plan) Pictured(s define.PictureSpec) (Cell, error) {
	where, err := p.Filter(s.Where)
	if err != nil {
		return Cell{}, err
	}
	cells := p.Match(p.All(), where)
	if added := p.AddedAxes(); len(cells) > 1 && len(added) > 0 {
		return Cell{}, &NotRun{Reason: "a diagram shows one trial, so it needs a single value for --set " + added[0].Key}
	}
	if len(cells) != 1 {
		return Cell{}, p.Lacks(where)
	}
	c := p.Cells[cells[0]]
	if len(c.Missing) > 0 || c.Unavailable() {
		return c, &NotRun{Reason: c.WhyMissing()}
	}
	return c, nil
}

// caseKey names the case that a picture of a cell shows, by the code that finds it, too.
func (l *Runner) caseKey(s define.PictureSpec, c Cell) (Key, error) {
	code, err := l.fingerprint(c.World.(trial.SpaceTimer).SpaceTimePackage())
	sum := sha256.Sum256(fmt.Appendf(nil, "%s picture of trial %d, members %v, found by %s", c.Key, s.Seed, s.Members, code))
	return Key(hex.EncodeToString(sum[:16])), err
}

// casePath is where the store keeps a case, beside the cells' files: 3f/3f09….case.json.
func (s *Store) casePath(key Key) string { return s.named(string(key) + caseSuffix) }

// Case reads a case; false if it is not there, or not whole.
func (s *Store) Case(key Key) (trial.SpaceTime, bool, error) {
	data, err := os.ReadFile(s.casePath(key))
	if errors.Is(err, fs.ErrNotExist) {
		return trial.SpaceTime{}, false, nil
	}
	if err != nil {
		return trial.SpaceTime{}, false, err
	}
	sum, payload, found := strings.Cut(string(data), " ")
	var seen trial.SpaceTime
	if !found || sum != string(checksum([]byte(payload))) || json.Unmarshal([]byte(payload), &seen) != nil {
		return trial.SpaceTime{}, false, nil
	}
	return seen, true, nil
}

// KeepCase stores a case.
func (s *Store) KeepCase(key Key, seen trial.SpaceTime) error {
	payload, err := json.Marshal(seen)
	if err != nil {
		return err
	}
	defer s.sums.Delete(s.casePath(key))
	return WriteFile(s.casePath(key), append(append(checksum(payload), ' '), payload...))
}

// runPictures runs the trials again whose pictures the store does not hold.
func (l *Runner) runPictures(ctx context.Context, plans []*Plan) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(l.Workers)
	for _, p := range plans {
		for _, s := range p.Definition.Pictures {
			c, err := p.Pictured(s)
			if _, absent := errors.AsType[*NotRun](err); absent {
				continue
			}
			if err != nil {
				return err
			}
			key, err := l.caseKey(s, c)
			if err != nil {
				return err
			}
			if _, kept, err := l.Store.Case(key); kept || err != nil {
				if err != nil {
					return err
				}
				continue
			}
			group.Go(func() error {
				seen, err := p.World.(trial.SpaceTimer).SpaceTime(ctx, c.trial(s.Seed), s.Members)
				if err != nil && p.Overridden && ctx.Err() == nil { // The picture was chosen for another setup.
					why, _, _ := strings.Cut(err.Error(), "; ") // The advice that follows is for `repro trace`.
					p.undrawn.Store(s.Name, why)
					return nil
				}
				if err != nil {
					return fmt.Errorf("%s, picture %s, %s, seed %d: %w", p.Definition.Address(), s.Name, p.Name(c), s.Seed, err)
				}
				return l.Store.KeepCase(key, seen)
			})
		}
	}
	return group.Wait()
}

// SkippedPictures returns a note for each picture that --set has left with nothing to show.
func (p *Plan) SkippedPictures() (notes []string) {
	for _, s := range p.Definition.Pictures {
		if why, isSkipped := p.undrawn.Load(s.Name); isSkipped {
			notes = append(notes, fmt.Sprintf("The picture %s is skipped: %s.", s.Name, why))
		}
	}
	return notes
}

// Case is the case that a picture shows, if its trial has been run again, and its cell
// and its digest, which is like that of [Results.Digest].
func (l *Runner) Case(p *Plan, s define.PictureSpec) (c Cell, digest string, seen trial.SpaceTime, err error) {
	if c, err = p.Pictured(s); err != nil {
		return c, "", trial.SpaceTime{}, err
	}
	key, err := l.caseKey(s, c)
	if err != nil {
		return c, "", trial.SpaceTime{}, err
	}
	seen, kept, err := l.Store.Case(key)
	if why, isSkipped := p.undrawn.Load(s.Name); isSkipped {
		err = &NotRun{Reason: why.(string)}
	} else if err == nil && !kept {
		err = &NotRun{Reason: fmt.Sprintf("the trial for this picture has not been replayed yet; run `repro run %s`", p.Definition.Argument())}
	}
	text, _ := json.Marshal(seen) // it was read from JSON
	return c, string(checksum(c.canonical, text)), seen, err
}

// Trace tells one trial of a plan's first cell that can run, and returns the
// cell's name.
func (l *Runner) Trace(ctx context.Context, p *Plan, number int, options trial.TraceOptions, w io.Writer) (cell string, err error) {
	tracer, ok := p.World.(trial.Tracer)
	if !ok {
		return "", fmt.Errorf("%s: world %s does not support tracing", p.Definition.Address(), p.World.Name())
	}
	cell, spec, err := l.FirstTrial(p, number)
	if err != nil {
		return "", err
	}
	return cell, tracer.Trace(ctx, spec, options, w)
}

// SpaceTime watches one accusation of a trial of a plan's first cell that can run,
// and returns the cell's name with it. members limits it as in [trial.SpaceTimer].
func (l *Runner) SpaceTime(ctx context.Context, p *Plan, number int, members []int) (cell string, seen trial.SpaceTime, err error) {
	world, ok := p.World.(trial.SpaceTimer)
	if !ok {
		return "", seen, fmt.Errorf("%s: world %s does not support space-time diagrams", p.Definition.Address(), p.World.Name())
	}
	cell, spec, err := l.FirstTrial(p, number)
	if err != nil {
		return "", seen, err
	}
	if seen, err = world.SpaceTime(ctx, spec, members); err != nil {
		err = fmt.Errorf("%s, %s, seed %d: %w", p.Definition.Address(), cell, number, err)
	}
	return cell, seen, err
}

// FirstTrial is the trial with a number of the first cell whose datasets are here, and the cell's name.
func (l *Runner) FirstTrial(p *Plan, number int) (cell string, spec trial.Spec, err error) {
	for _, c := range p.Cells {
		if len(c.Missing) == 0 {
			_, err := l.memoryOf(p, c)
			return p.Name(c), c.trial(number), err
		}
	}
	return "", spec, fmt.Errorf("%s: %s", p.Definition.Address(), p.Cells[0].WhyMissing())
}
