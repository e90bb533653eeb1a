package run

import (
	"bytes"
	"cmp"
	"encoding/json"
	"hash/crc32"
	"slices"
	"strconv"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
)

// storedTrial is a candidate for the sample of stored trials to rerun.
type storedTrial struct {
	cell   *Cell
	number int
	rank   uint64
}

// drawNumber hashes text to a nonnegative number. It stands in for a random
// choice of trials to rerun, so that every machine picks the same ones.
func drawNumber(text string) int { return int(crc32.ChecksumIEEE([]byte(text)) >> 4) }

// chooseRecomputed picks the sample of stored trials to rerun. The sample depends only on the parameters and the code
// fingerprint, so it is the same on every machine, and each code change checks different trials.
func (p *Plan) chooseRecomputed() {
	var candidates []storedTrial
	wanted, onDatasets := p.limitSample(), 0
	for _, i := range p.Referenced() {
		c := &p.Cells[i]
		first := drawNumber(c.Code)
		for k := range min(wanted.Repetitions, c.reference.trials) {
			c.reference.again[1+(first+k)%c.reference.trials] = true
		}
		for number := 1; wanted.Trials > 0 && number <= c.reference.trials; number++ {
			candidates = append(candidates, storedTrial{cell: c, number: number})
		}
	}
	needsDataset := func(t storedTrial) bool { return t.cell.MayLackDataset() }
	// The lockfile records how many of the sampled trials need a dataset, so that count must not depend on the code.
	if slices.ContainsFunc(candidates, needsDataset) {
		shuffleTrials(candidates, func(c *Cell) string { return string(c.reference.id) })
		for _, t := range candidates[:min(wanted.Trials, len(candidates))] {
			if needsDataset(t) {
				onDatasets++
			}
		}
	}
	left := map[bool]int{true: onDatasets, false: wanted.Trials - onDatasets}
	shuffleTrials(candidates, func(c *Cell) string { return string(c.Key) })
	for _, t := range candidates {
		if kind := needsDataset(t); left[kind] > 0 {
			left[kind]--
			t.cell.reference.again[t.number] = true
		}
	}
}

// limitSample returns how many stored trials to rerun as a check: what the
// `recompute` key asks for, capped at `recompute_limit`.
func (p *Plan) limitSample() define.Recompute {
	wanted, limit := p.Definition.Recompute, p.Definition.RecomputeLimit
	size := wanted.Trials
	for _, i := range p.Referenced() {
		size += min(wanted.Repetitions, p.Cells[i].reference.trials)
	}
	if limit > 0 && size > limit {
		return define.Recompute{Trials: limit}
	}
	return wanted
}

// shuffleTrials shuffles trials deterministically, based on each trial's number and a hexadecimal digest of its
// configuration.
func shuffleTrials(trials []storedTrial, digest func(*Cell) string) {
	for i, t := range trials {
		hash, _ := strconv.ParseUint(digest(t.cell)[:7], 16, 32)
		trials[i].rank = Seed(int(hash) + t.number)
	}
	slices.SortFunc(trials, func(a, b storedTrial) int { return cmp.Or(cmp.Compare(a.rank, b.rank), a.number-b.number) })
}

// spreadSample adds trials to the sample until it covers every scenario of the unchecked configurations. A code change
// may only matter in one scenario, such as packet loss, which a sample of a few trials would usually miss.
func (p *Plan) spreadSample(unchecked []*Cell) {
	if len(unchecked) == 0 {
		return
	}
	type axisValue struct {
		axis int
		name string
	}
	axes, covered := p.scenarioAxes(), map[axisValue]bool{}
	uncovered := func(c *Cell) (values []axisValue) {
		for _, axis := range axes {
			if v := (axisValue{axis, c.Levels[axis].Name}); !covered[v] {
				values = append(values, v)
			}
		}
		return values
	}
	cover := func(c *Cell) {
		for _, v := range uncovered(c) {
			covered[v] = true
		}
	}
	var candidates []storedTrial
	for _, c := range unchecked {
		switch {
		case len(c.Missing) > 0: // It can't run without its dataset.
		case len(c.reference.again) > 0:
			cover(c)
		default:
			candidates = append(candidates, storedTrial{cell: c, number: 1 + drawNumber(string(c.Key))%c.reference.trials})
		}
	}
	shuffleTrials(candidates, func(c *Cell) string { return string(c.Key) })
	for gain := len(axes); gain > 0; gain-- { // Trials that cover several values at once keep the sample small.
		for _, t := range candidates {
			if len(uncovered(t.cell)) == gain {
				t.cell.reference.addExtra(t.number)
				cover(t.cell)
			}
		}
	}
}

// sampleLateEvents adds, for each metric of a workspace's own unchecked configurations, the trial that waited longest for an
// event that never came. One such trial can move an estimate far, and other code may find that its event wasn't late.
func sampleLateEvents(unchecked []*Cell) {
	for _, c := range unchecked {
		if c.reference.file.Foreign || len(c.Missing) > 0 {
			continue
		}
		lines, _ := c.reference.file.Lines(c.reference.id) // Loading the results reports any error.
		longest, numbers := map[string]float64{}, map[string]int{}
		for i, line := range lines[:min(len(lines), c.reference.trials)] {
			var stored struct{ Waits map[string]trial.Waits }
			if !bytes.Contains(line, []byte(`"missing"`)) || json.Unmarshal(line, &stored) != nil {
				continue
			}
			for metric, waits := range stored.Waits {
				if len(waits.Missing) > 0 && slices.Max(waits.Missing) > longest[metric] {
					longest[metric], numbers[metric] = slices.Max(waits.Missing), i+1
				}
			}
		}
		for _, number := range numbers {
			c.reference.addExtra(number)
		}
	}
}

// addExtra adds a trial to the sample, beyond those that the definition asks for.
func (r *referenced) addExtra(number int) {
	if !r.again[number] {
		r.again[number] = true
		r.extra++
	}
}

// scenarioAxes returns the axis that lists the experiment's scenarios, or all axes if it has none.
func (p *Plan) scenarioAxes() (axes []int) {
	scenarios := "family"
	if c := p.Definition.Comparison; c != nil {
		scenarios = c.Families
	}
	for i, axis := range p.Axes {
		if axis.Name == scenarios {
			return []int{i}
		}
		axes = append(axes, i)
	}
	return axes
}

// DeclaredOrigins counts how many trials are computed, rerun or read, for the
// lockfile. Unlike [Plan.Origins], it ignores the extra reruns that follow a
// code change, so the counts don't depend on the code.
func (p *Plan) DeclaredOrigins() Origins {
	o := p.Origins()
	for _, c := range p.Cells {
		if c.reference != nil {
			o.Recomputed, o.Read = o.Recomputed-c.reference.extra, o.Read+c.reference.extra
		}
	}
	return o
}
