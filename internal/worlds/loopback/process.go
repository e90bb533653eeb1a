package loopback

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/swimlab/swimlab/internal/worlds/process"
)

// Process is a member's process, as its parent sees it.
type Process struct {
	Name, Addr string

	cmd        *exec.Cmd
	exited     chan struct{} // closed when it has ended and all that it wrote is heard
	complaints bytes.Buffer  // its standard error

	in      io.WriteCloser
	mu      sync.Mutex    // guards written
	written chan struct{} // closed when the latest command has been written; nil before the first
}

// PID is the process's id, also once it has ended.
func (p *Process) PID() int { return p.cmd.Process.Pid }

// readyWithin is how long a process may take to listen, on a machine that is busy.
const readyWithin = 30 * time.Second

// startProcess starts a member's process, by the command that ends in [Serve]. hear gets
// its reports, one at a time.
func startProcess(command []string, s Settings, hear func(Report)) (*Process, error) {
	p := &Process{Name: s.Name, exited: make(chan struct{})}
	p.cmd = exec.Command(command[0], command[1:]...)
	p.cmd.Env = append(os.Environ(), "GOMAXPROCS=1") // a member is hardly ever busy
	p.cmd.Stderr = &p.complaints
	var err error
	if p.in, err = p.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	out, err := p.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := process.Start(p.cmd); err != nil {
		return nil, err
	}
	ready := make(chan Report, 1)
	go func() {
		defer close(p.exited)
		listen(out, ready, hear)
		_ = p.cmd.Wait() // how a member ends is its own affair
	}()
	p.tell(s)
	select {
	case r := <-ready:
		if r.Error != "" {
			p.Kill()
			return nil, fmt.Errorf("member %s: %s", s.Name, r.Error)
		}
		p.Addr = r.Ready
		return p, nil
	case <-p.exited:
		return nil, p.exitError("before it was ready")
	case <-time.After(readyWithin):
		p.Kill()
		return nil, fmt.Errorf("member %s was not ready within %v", s.Name, readyWithin)
	}
}

const limitAdvice = "lower --workers or the number of members, or raise the limits on processes and open files (ulimit -u and ulimit -n)"

// adviseOnLimits says what to do if a process couldn't start because the system had run out of something.
func adviseOnLimits(err error) error {
	for _, shortage := range []error{syscall.EAGAIN, syscall.EMFILE, syscall.ENFILE, syscall.ENOMEM} {
		if errors.Is(err, shortage) {
			return fmt.Errorf("cannot start another member: %w; %s", err, limitAdvice)
		}
	}
	return err
}

// exitError describes a process that has ended by itself. A Go program does that if it can't create a thread.
func (p *Process) exitError(when string) error {
	complaint, _, _ := strings.Cut(p.Complaints(), "\n")
	return fmt.Errorf("member %s exited %s: %v: %s; if the system ran out of processes, files, or memory, %s",
		p.Name, when, p.cmd.ProcessState, cmp.Or(complaint, "no message"), limitAdvice)
}

// listen hears a process out. The first report says whether it is ready.
func listen(out io.Reader, ready chan<- Report, hear func(Report)) {
	reports := json.NewDecoder(bufio.NewReader(out))
	for first := true; ; first = false {
		var r Report
		if reports.Decode(&r) != nil {
			return // its end, or half a line before that
		}
		if first {
			ready <- r
			continue
		}
		hear(r)
	}
}

// Tell sends the process a command. One that has ended does not hear it.
func (p *Process) Tell(c Command) { p.tell(c) }

// tell keeps the order of lines, but doesn't wait, because a stopped process lets its pipe fill up.
func (p *Process) tell(line any) {
	p.mu.Lock()
	defer p.mu.Unlock()
	earlier, written := p.written, make(chan struct{})
	p.written = written
	go func() {
		defer close(written)
		if earlier != nil {
			<-earlier
		}
		_ = json.NewEncoder(p.in).Encode(line)
	}()
}

// Kill ends the process at once, and returns when it has.
func (p *Process) Kill() {
	_ = p.cmd.Process.Kill()
	<-p.exited
}

// Stop stops the process in its tracks, and Resume has it go on.
func (p *Process) Stop() error { return ended(process.Stop(p.cmd.Process)) }

// Resume has a stopped process go on.
func (p *Process) Resume() error { return ended(process.Resume(p.cmd.Process)) }

func ended(err error) error {
	if errors.Is(err, os.ErrProcessDone) {
		return nil
	}
	return err
}

// Pid is the process's number.
func (p *Process) Pid() int { return p.cmd.Process.Pid }

// Exited is closed when the process has ended.
func (p *Process) Exited() <-chan struct{} { return p.exited }

// Complaints is what the process wrote to its standard error, once it has ended.
func (p *Process) Complaints() string { return strings.TrimSpace(p.complaints.String()) }
