//go:build !unix

package process

import (
	"errors"
	"os"
)

// Stop fails here.
func Stop(*os.Process) error {
	return errors.New("pausing a process is only supported on Unix systems")
}

// Resume has nothing to do here.
func Resume(*os.Process) error { return nil }

// notifyOfResume sends nothing, because this system has no such signal.
func notifyOfResume(chan<- os.Signal) {}

// Used measures nothing here.
func Used() Usage { return Usage{} }
