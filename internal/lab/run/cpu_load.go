package run

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
)

// Load says how busy the machine was during a recording. Releases up to 2e2ed7c4 wrote none.
type Load struct {
	// BusyPercent is the share of all cores' time that any program used, the trials included. It is rounded up,
	// so that 0 means that the system could not tell.
	BusyPercent int `json:"busy_percent,omitempty"`
	// TrialsAtOnce is the largest number of trials that ran side by side.
	TrialsAtOnce int `json:"trials_at_once,omitempty"`
}

// describe returns what is known of the load, as clauses that continue a sentence.
func (l Load) describe() (clauses string) {
	if l.BusyPercent > 0 {
		clauses = fmt.Sprintf(", CPU %d %% busy on average", l.BusyPercent)
	}
	switch {
	case l.TrialsAtOnce == 1:
		clauses += ", one trial at a time"
	case l.TrialsAtOnce > 1:
		clauses += fmt.Sprintf(", up to %d trials at a time", l.TrialsAtOnce)
	}
	return clauses
}

// statFile is where Linux counts the time of its cores.
const statFile = "/proc/stat"

// cpuTicks is the time of all cores together, in the kernel's unit.
type cpuTicks struct{ Busy, Total int64 }

// readCPUTicks reads a file in the format of Linux's /proc/stat. It returns zeros if there is no such file.
// Time that a hypervisor gave to other machines counts as busy.
func readCPUTicks(file string) (ticks cpuTicks) {
	const idle, ioWait, columns = 3, 4, 8 // later columns repeat parts of the first two
	text, _ := os.ReadFile(file)
	line, _, _ := strings.Cut(string(text), "\n")
	fields := strings.Fields(line)
	if len(fields) <= columns || fields[0] != "cpu" {
		return cpuTicks{}
	}
	for i, field := range fields[1 : 1+columns] {
		n, err := strconv.ParseInt(field, 10, 64)
		if err != nil {
			return cpuTicks{}
		}
		ticks.Total += n
		if i != idle && i != ioWait {
			ticks.Busy += n
		}
	}
	return ticks
}

// loadMeter measures the load while trials run. It saves its sums after each trial, so that the load of
// a recording that was interrupted and continued covers all of its trials.
type loadMeter struct {
	statFile, sumsFile string

	mu      sync.Mutex
	running int
	last    cpuTicks
	sums    struct {
		Ticks        cpuTicks
		TrialsAtOnce int
	}
}

// openLoadMeter returns a meter of CPU load during a recording. It reads
// statFile (normally /proc/stat), and continues from any totals that an
// interrupted run saved in sumsFile.
func openLoadMeter(statFile, sumsFile string) *loadMeter {
	m := &loadMeter{statFile: statFile, sumsFile: sumsFile}
	if saved, err := os.ReadFile(sumsFile); err == nil {
		_ = json.Unmarshal(saved, &m.sums) // a damaged file counts as none
	}
	return m
}

// beginTrial counts a trial as running, and starts measuring CPU load if it
// is the only one.
func (m *loadMeter) beginTrial() {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.running == 0 {
		m.last = readCPUTicks(m.statFile)
	}
	m.running++
	m.sums.TrialsAtOnce = max(m.sums.TrialsAtOnce, m.running)
}

// endTrial counts a trial as finished, adds the machine's CPU time since the
// last reading to the totals, and saves them.
func (m *loadMeter) endTrial() {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := readCPUTicks(m.statFile)
	if m.last.Total > 0 && now.Total > m.last.Total {
		m.sums.Ticks.Busy += now.Busy - m.last.Busy
		m.sums.Ticks.Total += now.Total - m.last.Total
	}
	m.running, m.last = m.running-1, now
	_ = m.saveSums() // storing the trial reports a folder that cannot be written to
}

// saveSums overwrites the file in place, because replacing it would wait for the disk. The sums never get shorter.
func (m *loadMeter) saveSums() error {
	if err := os.MkdirAll(filepath.Dir(m.sumsFile), 0o777); err != nil {
		return err
	}
	f, err := os.OpenFile(m.sumsFile, os.O_WRONLY|os.O_CREATE, 0o666)
	if err != nil {
		return err
	}
	return errors.Join(json.NewEncoder(f).Encode(m.sums), f.Close())
}

// load returns the load over all trials so far, or zero for a nil meter. Call it only while no trial is running.
func (m *loadMeter) load() Load {
	if m == nil {
		return Load{}
	}
	load := Load{TrialsAtOnce: m.sums.TrialsAtOnce}
	if ticks := m.sums.Ticks; ticks.Total > 0 {
		load.BusyPercent = max(1, int(math.Ceil(float64(100*ticks.Busy)/float64(ticks.Total))))
	}
	return load
}
