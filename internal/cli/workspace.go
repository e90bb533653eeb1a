package cli

import (
	"cmp"
	"fmt"
	"os/exec"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/workspace"
)

// unpack gives a call outside a checkout the files that the program carries.
func (s *session) unpack() (err error) {
	if s.workspace.Kind == workspace.Checkout || s.carried == nil {
		return nil
	}
	if s.home, err = s.workspace.Unpack(s.carried); s.workspace.Kind == workspace.Plain {
		s.root = s.home
	}
	return err
}

// swimlab is the folder with swimlab's own source and notes.
func (s *session) swimlab() string { return cmp.Or(s.home, s.root) }

// keeps says whether what comes of a definition may be written beside it, or into paper/.
func (s *session) keeps(l *lab.Lab, d *define.Definition) bool {
	return s.workspace.Kind != workspace.Plain && l.Owns(d)
}

// needsGo refuses a command that builds something where there is no Go.
func needsGo(command string) error {
	if _, err := exec.LookPath("go"); err != nil {
		return fmt.Errorf("`repro %s` needs Go, and there is no go on the PATH; https://go.dev/dl has it", command)
	}
	return nil
}
