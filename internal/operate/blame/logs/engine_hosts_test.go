package logs_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/operate/blame"
	"github.com/swimlab/swimlab/internal/operate/blame/logs"
)

// newFourHosts returns a swarm in which the last host's name is also how every ID begins.
func newFourHosts() *swarm { return newSwarm("ash", "birch", "cedar", "db") }

func (s *swarm) report(t *testing.T, form swarmForm, reader logs.Reader, about string) blame.Report {
	t.Helper()
	files, texts := s.files(form)
	for _, file := range files {
		require.NoError(t, reader.Read(file, strings.NewReader(texts[file])))
	}
	r, err := reader.Report(about)
	require.NoError(t, err)
	return r
}

// diagnose returns the kinds and members of the faults in a swarm's logs.
func (s *swarm) diagnose(t *testing.T, form swarmForm) string {
	t.Helper()
	var faults []string
	for _, f := range s.report(t, form, logs.Reader{}, "").Faults {
		if f.Kind != blame.Remark {
			faults = append(faults, fmt.Sprint(f.Kind, " ", strings.Join(f.Members, ",")))
		}
	}
	return strings.Join(faults, "; ")
}

func (s *swarm) notes(t *testing.T, form swarmForm) string {
	t.Helper()
	return strings.Join(s.report(t, form, logs.Reader{}, "").Notes, "\n")
}

// rejection returns the error for a swarm's logs.
func (s *swarm) rejection(t *testing.T, form swarmForm) error {
	t.Helper()
	_, texts := s.files(form)
	_, err := report(texts)
	return err
}

func writtenBy(host int) func(swarmLine) bool {
	return func(l swarmLine) bool { return l.host == host }
}

func notWrittenBy(host int) func(swarmLine) bool {
	return func(l swarmLine) bool { return l.host != host }
}

// swarmIncidents happen to the fourth host, and give the kind of fault to find.
var swarmIncidents = map[string]struct {
	happen func(*swarm)
	kind   string
}{
	"crash":                {func(s *swarm) { s.crash(3, 1000) }, "dead"},
	"restart":              {func(s *swarm) { s.restart(3, 1000, 240) }, "restart"},
	"restart at once":      {func(s *swarm) { s.restartAtOnce(3, 1000) }, "restart"},
	"graceful restart":     {func(s *swarm) { s.leave(3, 1000).start(3, 1015) }, "restart"},
	"restart, then crash":  {func(s *swarm) { s.restart(3, 1000, 60).crash(3, 1500) }, "dead"},
	"crash loop":           {func(s *swarm) { s.restart(3, 1000, 20).restartAtOnce(3, 1060).restart(3, 1120, 20) }, "crash_loop"},
	"partition":            {func(s *swarm) { s.cutOff(3, 1000) }, "cut"},
	"restart with no join": {func(s *swarm) { s.crash(3, 1000).startAlone(3, 1100) }, "split"},
	"restart at another address": {func(s *swarm) {
		s.crash(3, 1000).hosts[3].address = "10.4.0.9"
		s.start(3, 1100)
	}, "restart"},
}

func TestSwarmHostIsOneMemberInEveryFormOfLog(t *testing.T) {
	for what, incident := range swarmIncidents {
		for name, form := range swarmForms {
			for _, domain := range []string{"", ".example.net"} {
				s := newSwarm("ash"+domain, "birch"+domain, "cedar"+domain, "db"+domain)
				incident.happen(s)
				assert.Equal(t, incident.kind+" db"+domain, s.end().diagnose(t, form), "%s, %s", what, name)
				assert.Contains(t, s.notes(t, form), "from 4 agents", "%s, %s", what, name)
			}
		}
	}
}

func TestEitherLineIdentifiesASwarmHost(t *testing.T) {
	for what, incident := range swarmIncidents {
		for lost, isLost := range map[string]func(swarmLine) bool{
			"startup lines":   matching("New memberlist node"),
			"stats lines":     matching("NetworkDB stats"),
			"earlier minutes": func(l swarmLine) bool { return l.at < 800 },
		} {
			if what == "restart with no join" && lost == "stats lines" {
				continue // Nothing shows that it went on running.
			}
			s := newFourHosts()
			incident.happen(s)
			assert.Equal(t, incident.kind+" db", s.end(isLost).diagnose(t, asJournal), "%s without the %s", what, lost)
		}
	}
}

func TestHealthScoreLineIdentifiesASwarmHost(t *testing.T) {
	s := newFourHosts()
	s.say(3, 900, "NetworkDB stats db(%s) - healthscore:2 (connectivity issues)", s.hosts[3].id)
	s.say(0, 1900, "NetworkDB stats - healthscore:1 (connectivity issues)") // as older versions log it
	assert.Equal(t, "dead db", s.crash(3, 1000).end(matching(`db\(.*netID|New memberlist node`)).diagnose(t, asJournal))
}

func TestSwarmHostWithoutALogKeepsItsAddress(t *testing.T) {
	assert.Equal(t, "unreachable 10.4.0.4", newFourHosts().crash(3, 1000).end(writtenBy(3)).diagnose(t, asJournal))
	assert.Equal(t, "dead db", newFourHosts().crash(3, 1000).end(writtenBy(1)).diagnose(t, asJournal))
	assert.Equal(t, "restart db", newFourHosts().restartAtOnce(3, 1000).end(notWrittenBy(3)).diagnose(t, asText))
}

func TestSwarmLogsWithoutEitherLineAreReadOnlyAlone(t *testing.T) {
	isID := matching("NetworkDB stats|New memberlist node")
	require.ErrorContains(t, newFourHosts().crash(3, 1000).end(isID).rejection(t, asJournal), "no line gives the gossip ID of ash, birch, cedar and db,")
	assert.Equal(t, "unreachable 10.4.0.4", newFourHosts().crash(3, 1000).end(isID, notWrittenBy(0)).diagnose(t, asJournal))
}

// An engine logs its ID every five minutes, so a shorter excerpt may have that line for only some of the hosts.
func TestShortSwarmExcerptNeedsEveryHostsID(t *testing.T) {
	for name, form := range swarmForms {
		excerpt := func(hostsWithID int) *swarm { // one bit per host
			return newFourHosts().cutOff(3, 1000).end(func(l swarmLine) bool {
				return l.at < 890 || l.at > 1100 || strings.HasPrefix(l.text, "NetworkDB") && hostsWithID>>l.host&1 == 0
			})
		}
		assert.Equal(t, "cut db", excerpt(0b1111).diagnose(t, form), name)
		if strings.Contains(name, "addresses") { // which the join lines tie to the IDs
			assert.Equal(t, "cut dbfed8765432", excerpt(0).diagnose(t, form), name)
		} else {
			require.ErrorContains(t, excerpt(0).rejection(t, form), "no line gives the gossip ID", name)
		}
		for hostsWithID := 1; hostsWithID < 0b1111; hostsWithID++ {
			assert.ErrorContains(t, excerpt(hostsWithID).rejection(t, form), "at least five minutes before the incident", "%s, %04b", name, hostsWithID)
		}
	}
}

func TestErrorNamesTheSwarmLogWithoutAnID(t *testing.T) {
	s := newFourHosts().cutOff(3, 1000).end(matching(`New memberlist node|NetworkDB stats db`))
	assert.ErrorContains(t, s.rejection(t, asOneJournal), "no line gives the gossip ID of db,")
	assert.ErrorContains(t, s.rejection(t, asText), "no line gives the gossip ID of the writer of s.log,")
}

// The excerpt begins after the last line in which db logs its first ID.
func TestSwarmHostWithAnUnknownEarlierIDIsRejected(t *testing.T) {
	excerpt := func(from float64, lost string) *swarm {
		s := newFourHosts()
		s.say(3, 970, "memberlist: Refuting a suspect message (from: %s)", s.hosts[0].id)
		return s.restart(3, 1000, 60).end(matching(lost), func(l swarmLine) bool { return l.at < from })
	}
	for name, form := range swarmForms {
		s := excerpt(960, "^Node ")
		assert.ErrorContains(t, s.rejection(t, form), "no line gives the gossip ID of db before its restart,", name)
		assert.NoError(t, excerpt(900, "^Node ").rejection(t, form), "%s, with the first ID", name)
		assert.NoError(t, excerpt(980, "^Node ").rejection(t, form), "%s, without earlier gossip", name)
		assert.Contains(t, excerpt(960, "^$").diagnose(t, form), "restart db", "%s, with addresses", name)
	}
}

func TestDockersOtherLinesBeforeItsStartAreNoEarlierRun(t *testing.T) {
	for name, form := range swarmForms {
		s := newFourHosts().crash(3, 1000)
		want := newFourHosts().crash(3, 1000).end().diagnose(t, form)
		s.say(1, -60, "Loading containers: start.")
		assert.Equal(t, want, s.end().diagnose(t, form), name)
	}
}

func TestSwarmLogWithoutAnIDIsNotTakenForItsNamesakes(t *testing.T) {
	s := newSwarm("ash", "birch", "ubuntu", "ubuntu").cutOff(3, 1000)
	s.end(func(l swarmLine) bool { return l.host == 3 && strings.Contains(l.text, "ubuntu") })
	assert.ErrorContains(t, s.rejection(t, asJournal), "no line gives the gossip ID of the writer of s.log,")
}

func TestSwarmLogWithoutMembershipLinesNeedsNoID(t *testing.T) {
	s := newFourHosts().crash(3, 1000).end(writtenBy(1))
	s.say(1, 1500, "ignoring event")
	assert.Equal(t, "dead db", s.diagnose(t, asJournal))
}

func TestSwarmLogFilteredForMemberlistShowsAQuickRestart(t *testing.T) {
	assert.Equal(t, "restart db", newFourHosts().restartAtOnce(3, 1000).end(matching("^Node ")).diagnose(t, asJournal))
}

func TestLogThatBeginsAtARebootIsMatchedByAddress(t *testing.T) {
	for _, s := range []*swarm{newFourHosts().restart(3, 1000, 600), newFourHosts().restartAtOnce(3, 1000)} {
		s.end(func(l swarmLine) bool { return l.host == 3 && l.at < 1001 })
		assert.Equal(t, "restart db", s.diagnose(t, asJournal))
		assert.Contains(t, s.notes(t, asJournal), "was taken for the host with the same address")
	}
}

func TestEnginesThatRunSideBySideAtOneAddressAreNotMatched(t *testing.T) {
	for _, address := range []string{"127.0.0.1", "10.4.0.1"} {
		s := &swarm{hosts: []*swarmHost{{name: "ash", address: address}, {name: "birch", address: address, stopped: 1}}}
		s.start(0, 0)
		s.start(1, 10)
		assert.NotContains(t, s.crash(1, 1000).end(writtenBy(1)).diagnose(t, asJournal), "dead ash", address)
		assert.NotContains(t, s.notes(t, asJournal), "was taken for", address)
	}
}

func TestAnotherHostAtTheSameAddressIsAnotherMember(t *testing.T) {
	s := newFourHosts().crash(3, 1000)
	s.hosts = append(s.hosts, &swarmHost{name: "elm", address: "10.4.0.4"})
	s.start(4, 1600)
	assert.Equal(t, "dead db", s.end().diagnose(t, asJournal))
}

func TestSwarmHostsWithOneNameAreNotMerged(t *testing.T) {
	for what, isLost := range map[string]func(swarmLine) bool{
		"all lines": matching("^$"), "startup lines": matching("NetworkDB stats"), "stats lines": matching("New memberlist node"),
	} {
		s := newSwarm("ash", "birch", "ubuntu", "ubuntu").crash(3, 1000).end(isLost)
		assert.Equal(t, "dead 10.4.0.4", s.diagnose(t, asJournal), what)
		assert.Contains(t, s.notes(t, asJournal), "More than one Docker host seems to have the name ubuntu", what)
		assert.ErrorContains(t, s.rejection(t, asOneJournal), "several Docker hosts seem to have written all.log", what)
	}
	s := newSwarm("ash", "birch", "web.east", "web.west").crash(3, 1000).end()
	assert.Equal(t, "dead web.west", s.diagnose(t, asJournal))
}

func TestSwarmHostsNamedLikeIDsAreMatched(t *testing.T) {
	s := newSwarm("0a1b2c3d4e51", "0a1b2c3d4e52", "0a1b2c3d4e53", "0a1b2c3d4e54") // as in Docker in Docker
	assert.Equal(t, "restart 0a1b2c3d4e54", s.restart(3, 1000, 60).end().diagnose(t, asJournal))
}

func TestSwarmHostThatReturnsWithItsIDWasNotRestarted(t *testing.T) {
	s := newFourHosts()
	for _, at := range []float64{1000, 1100, 1250, 1400} {
		for _, peer := range s.peers(3) {
			s.miss(peer, at+0.2*float64(peer), *s.hosts[3])
			s.list(peer, at+12, *s.hosts[3])
		}
		s.say(3, at+11, "memberlist: Refuting a dead message (from: %s)", s.hosts[0].id)
	}
	r := s.end().report(t, asJournal, logs.Reader{}, "")
	assert.Equal(t, []string{"db"}, r.Culprits)
	assert.NotContains(t, r.Verdict, "was restarted")
}

func TestSwarmHostAnswersToItsOtherNames(t *testing.T) {
	s := newSwarm("ash.example.net", "birch", "cedar", "db").crash(3, 1000).end(notWrittenBy(0))
	for _, about := range []string{"ash.example.net", "ash", "10.4.0.1", s.hosts[0].id, "leader"} {
		r := s.report(t, asText, logs.Reader{Name: "leader"}, about)
		assert.Equal(t, []string{"ash.example.net"}, r.Rows[0].Accusers, about)
	}
}

func TestSwarmHostAnswersToTheNameThatItWasGiven(t *testing.T) {
	s := newFourHosts().crash(3, 1000).end(notWrittenBy(0))
	for _, form := range []swarmForm{asText, asJournal} {
		for _, name := range []string{"ash", "ash.example.net", "leader"} {
			assert.Equal(t, []string{"ash"}, s.report(t, form, logs.Reader{Name: name}, name).Rows[0].Accusers, name)
		}
	}
}

func TestReportDoesNotQuoteSwarmKeys(t *testing.T) {
	s := newFourHosts().restart(3, 1000, 60).end(notWrittenBy(3), matching("^Node .*10.4.0.4"))
	r := s.report(t, asText, logs.Reader{}, "")
	require.NotEmpty(t, r.Faults)
	assert.Equal(t, "New memberlist node - Node:db will use memberlist nodeID:"+s.hosts[3].id, r.Faults[0].Quote.Text)
}

func TestFailedPingsOfAnOldIDDoNotHideLaterOnes(t *testing.T) {
	s := newFourHosts().restartAtOnce(3, 1000)
	for _, at := range []float64{1500, 1560, 1620} {
		s.say(0, at, "memberlist: Failed fallback TCP ping: EOF")
	}
	assert.Contains(t, s.end().report(t, asJournal, logs.Reader{}, "").Verdict, "Check the firewall rules")
}

func TestSkippedEventsIncludeSwarmStarts(t *testing.T) {
	r := newFourHosts().crash(3, 1000).end().report(t, asJournal, logs.Reader{MaxEvents: 12}, "")
	assert.Contains(t, r.Verdict, "Only events from 2026-03-09 14:16:41 on were analyzed")
}

// A host's journal has the lines of every program, and the engine goes on when a Consul agent there crashes.
func TestEngineLinesDoNotSpeakForAnotherProgram(t *testing.T) {
	s := newFourHosts().restart(0, 1500, 5).end(matching("^Node |^memberlist: "))
	for _, agent := range []string{"db", "0a1b2c3d4e54"} {
		files, texts := s.files(asJournal)
		texts["p.log"] += "2026-03-09T14:16:40+0000 ash consul[9]: memberlist: Suspect " + agent + " has failed, no acks received\n" +
			"2026-03-09T14:16:45+0000 ash consul[9]: serf: EventMemberFailed: " + agent + " 10.4.0.4\n"
		with := describeReport(t, files, texts)
		for file, text := range texts {
			texts[file] = strings.NewReplacer("NetworkDB", "Other", "New memberlist", "Other").Replace(text)
		}
		assert.Equal(t, describeReport(t, files, texts), with)
	}
}

func TestSwarmBesideAnotherProgramAsksForDockersLines(t *testing.T) {
	s := newFourHosts().crash(3, 1000)
	s.say(0, 500, "serf: EventMemberJoin: cedar 10.4.0.3")
	assert.Contains(t, s.end().notes(t, asJournal), "Export Docker's lines alone")
}
