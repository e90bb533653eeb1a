package logs_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/operate/blame/logs"
)

// splitAt returns a form of journal that begins a second file at a given time, as an export of each boot does.
func splitAt(at float64) swarmForm {
	return func(l swarmLine, host string) (file, text string) {
		if file, text = asJournal(l, host); l.at < at {
			file += ".1"
		}
		return file, text
	}
}

func TestBootingSwarmHostIsNotTakenForARunningOne(t *testing.T) {
	for _, booting := range []float64{2, 8, 60} {
		for _, split := range []float64{0, 1020, 1099} {
			for _, lost := range []string{"^$", "New memberlist node"} {
				s := newFourHosts().restart(3, 1000, 100)
				s.say(3, 1100-booting, "Starting up")
				assert.Equal(t, "restart db", s.end(matching(lost)).diagnose(t, splitAt(split)), fmt.Sprint(booting, split, lost))
			}
		}
	}
}

func TestDockersOtherLinesShowThatItsLastRunGoesOn(t *testing.T) {
	s := newFourHosts().crash(3, 1000)
	s.say(3, 1900, "ignoring event")
	assert.NotContains(t, s.end().diagnose(t, splitAt(1020)), "dead")
}

func TestJoiningASwarmIsNoRestartWithoutTheStartupLine(t *testing.T) {
	for _, lost := range []string{"^$", "New memberlist node"} {
		healthy, rebooted := newFourHosts(), newFourHosts()
		for host := range healthy.hosts {
			healthy.say(host, -300, "Starting up")
			rebooted.stop(host, 1000)
		}
		for host := range rebooted.hosts {
			rebooted.start(host, 1200+float64(host))
		}
		assert.Empty(t, healthy.end(matching(lost)).diagnose(t, asJournal), lost)
		assert.Equal(t, "outage ash,birch,cedar,db", rebooted.end(matching(lost)).diagnose(t, asJournal), lost)
	}
}

func TestEmptyFileOfASwarmHostChangesNothing(t *testing.T) {
	s := newSwarm("ash", "birch")
	s.hosts = append(s.hosts, &swarmHost{name: "cedar", address: "10.4.0.3"})
	s.start(2, 100)
	files, texts := s.end().files(func(l swarmLine, host string) (string, string) { return host + ".log.1", l.logrus() })
	var reader logs.Reader
	for _, file := range append(files, "cedar.log") {
		require.NoError(t, reader.Read(file, strings.NewReader(texts[file])))
	}
	r, err := reader.Report("")
	require.NoError(t, err)
	assert.Empty(t, r.Faults)
}
