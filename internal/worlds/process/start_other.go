//go:build !linux

package process

import "os/exec"

// Start starts a command. This system does not end the process with its parent: it must
// watch its standard input, or be killed.
func Start(cmd *exec.Cmd) error { return cmd.Start() }
