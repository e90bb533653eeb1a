package main

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"time"
)

// sampleEvery is the resolution of runs and stalls: a tick of a kernel with 250 Hz.
const sampleEvery = 4 * time.Millisecond

// timeline is what the threads of one process did, sample by sample, by Linux's
// /proc/PID/task/TID/schedstat. Looking costs the process nothing.
type timeline struct {
	pid     int
	threads map[int]*thread
	samples []sample
}

type thread struct {
	file        *os.File
	ran, waited time.Duration // so far
}

// sample is the time up to an instant, since the sample before.
type sample struct {
	at     time.Duration
	ran    bool // one of the threads did
	waited bool // one was ready to run, all the time
}

// findThreads opens the threads that are new. It leaves out the second one, the monitor of
// Go's runtime, which runs none of the program.
func (t *timeline) findThreads() error {
	entries, err := os.ReadDir(fmt.Sprintf("/proc/%d/task", t.pid))
	if err != nil {
		return err
	}
	var ids []int
	for _, e := range entries {
		if id, err := strconv.Atoi(e.Name()); err == nil {
			ids = append(ids, id)
		}
	}
	slices.SortFunc(ids, func(a, b int) int { return int(int64(uint32(a-t.pid)) - int64(uint32(b-t.pid))) }) // ids wrap around
	for i, id := range ids {
		if i == 1 || t.threads[id] != nil {
			continue
		}
		th := &thread{}
		if th.file, err = os.Open(fmt.Sprintf("/proc/%d/task/%d/schedstat", t.pid, id)); err != nil {
			return err
		}
		if _, _, err := th.progress(); err != nil {
			return err
		}
		t.threads[id] = th
	}
	return nil
}

// progress is how long the thread has run, and waited for the processor, since the last call.
func (th *thread) progress() (ran, waited time.Duration, err error) {
	var line [80]byte
	n, _ := th.file.ReadAt(line[:], 0) // always io.EOF
	before := *th
	if _, err := fmt.Sscan(string(line[:n]), &th.ran, &th.waited); err != nil {
		return 0, 0, fmt.Errorf("%s: %w", th.file.Name(), err)
	}
	return th.ran - before.ran, th.waited - before.waited, nil
}

func (t *timeline) look(now time.Duration) error {
	var ran, waited time.Duration
	for _, th := range t.threads {
		r, w, err := th.progress()
		if err != nil {
			return err
		}
		ran, waited = ran+r, max(waited, w)
	}
	t.add(now, ran > 0, waited)
	return nil
}

// add notes a sample. Linux counts a wait when it is over, so it marks earlier samples.
func (t *timeline) add(now time.Duration, ran bool, waited time.Duration) {
	for i := len(t.samples) - 1; i > 0 && t.samples[i-1].at >= now-waited; i-- {
		t.samples[i].waited = true
	}
	t.samples = append(t.samples, sample{at: now, ran: ran})
}

// spans cuts the time into stalls, in which a thread waited for the processor and none ran, and
// the runs between them, in which the process worked or slept with nothing to do. Run i follows
// stall i. What began before the first sample or has not ended is left out.
func (t *timeline) spans() (stalls, runs []time.Duration) {
	stalled := func(i int) bool { return t.samples[i].waited && !t.samples[i].ran }
	var began time.Duration
	for i := 1; i < len(t.samples); i++ {
		if stalled(i) == stalled(i-1) {
			continue
		}
		ended := t.samples[i-1].at
		if stalled(i - 1) {
			stalls = append(stalls, ended-began)
		} else if len(stalls) > 0 {
			runs = append(runs, ended-began)
		}
		began = ended
	}
	return stalls, runs
}
