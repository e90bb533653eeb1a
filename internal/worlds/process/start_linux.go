package process

import (
	"os/exec"
	"runtime"
	"sync"
	"syscall"
)

// Start starts a command. The kernel kills the process when this one ends, even if it is
// stopped then. The terminal's Ctrl-C reaches this process alone.
//
// The kernel takes the end of the thread that started a process for its parent's, so all
// are started on one that lasts.
func Start(cmd *exec.Cmd) error {
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL, Setpgid: true}
	if self, _ := Self(); cmd.Path == self {
		cmd.Args[0] = selfPath // for ps and pgrep -f
	}
	begin.Do(func() {
		go func() {
			runtime.LockOSThread()
			for s := range starts {
				s.err <- s.cmd.Start()
			}
		}()
	})
	s := start{cmd, make(chan error, 1)}
	starts <- s
	return <-s.err
}

type start struct {
	cmd *exec.Cmd
	err chan error
}

var (
	begin  sync.Once
	starts = make(chan start)
)
