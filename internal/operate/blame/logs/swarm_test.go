package logs_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"
)

// swarm writes the logs of Docker Swarm hosts. Host i has the address 10.4.0.(i+1), and times are in seconds.
type swarm struct {
	hosts []*swarmHost
	lines []swarmLine
	runs  int
}

type swarmHost struct {
	name, address, id string
	// started and stopped are of its latest run. stopped is 0 while it runs.
	started, stopped float64
}

type swarmLine struct {
	at   float64
	host int
	text string
}

// swarmEnd is when the logs end.
const swarmEnd = 2000

// newSwarm starts the hosts ten seconds apart.
func newSwarm(names ...string) *swarm {
	s := &swarm{}
	for i, name := range names {
		s.hosts = append(s.hosts, &swarmHost{name: name, address: fmt.Sprint("10.4.0.", i+1)})
		s.start(i, float64(10*i))
	}
	return s
}

func (s *swarm) say(host int, at float64, format string, args ...any) {
	s.lines = append(s.lines, swarmLine{at, host, fmt.Sprintf(format, args...)})
}

// peers returns the other hosts that run.
func (s *swarm) peers(host int) (peers []int) {
	for i, h := range s.hosts {
		if i != host && h.stopped == 0 {
			peers = append(peers, i)
		}
	}
	return peers
}

func (s *swarm) list(by int, at float64, h swarmHost) {
	s.say(by, at, "Node %s/%s, joined gossip cluster", h.id, h.address)
	s.say(by, at, "Node %s/%s, added to nodes list", h.id, h.address)
}

func (s *swarm) startAlone(host int, at float64) {
	h := s.hosts[host]
	s.runs++
	h.id, h.started, h.stopped = fmt.Sprintf("db%010x", 0xfedcba9876-s.runs*0x1111111), at, 0
	s.say(host, at, "New memberlist node - Node:%[1]s will use memberlist nodeID:%[2]s with config:&{NodeID:%[2]s Hostname:%[1]s "+
		"BindAddr:0.0.0.0 AdvertiseAddr:%[3]s BindPort:0 Keys:[[1 2 3 4]] PacketBufferSize:1400}", h.name, h.id, h.address)
	s.list(host, at+0.002, *h)
}

func (s *swarm) start(host int, at float64) {
	s.startAlone(host, at)
	for _, peer := range s.peers(host) {
		s.list(host, at+0.05, *s.hosts[peer])
		s.list(peer, at+0.05, *s.hosts[host])
	}
}

// stop ends a run, and adds the lines that it logged every five minutes.
func (s *swarm) stop(host int, at float64) swarmHost {
	h := s.hosts[host]
	for t := h.started + 300; t < at; t += 300 {
		s.say(host, t, "NetworkDB stats %s(%s) - netID:q7w2 leaving:false netPeers:4 entries:12 Queue qLen:0+0 netMsg/s:0", h.name, h.id)
	}
	h.stopped = at
	return *h
}

func (s *swarm) miss(by int, at float64, h swarmHost) {
	s.say(by, at+1, "memberlist: Suspect %s has failed, no acks received", h.id)
	s.say(by, at+5, "memberlist: Marking %s as failed, suspect timeout reached (2 peer confirmations)", h.id)
	s.say(by, at+5, "Node %s/%s, left gossip cluster", h.id, h.address)
	s.say(by, at+5, "Node %s change state NodeActive --> NodeFailed", h.id)
}

func (s *swarm) crash(host int, at float64) *swarm {
	old := s.stop(host, at)
	for _, peer := range s.peers(host) {
		s.miss(peer, at+0.2*float64(peer), old)
	}
	return s
}

// restart crashes a host, and starts it again after the others have declared it dead.
func (s *swarm) restart(host int, at, down float64) *swarm {
	s.crash(host, at).start(host, at+down)
	return s
}

// restartAtOnce starts a host again before anyone has missed it, so all probe its old ID in vain.
func (s *swarm) restartAtOnce(host int, at float64) *swarm {
	old := s.stop(host, at)
	s.start(host, at+1)
	s.list(host, at+1.05, old)
	for by := range s.hosts {
		at := at + 2 + 0.2*float64(by)
		s.say(by, at+0.5, "memberlist: Failed fallback TCP ping: EOF")
		s.say(host, at, "memberlist: Got ping for unexpected node '%s' from=%s:7946", old.id, s.hosts[by].address)
		s.miss(by, at, old)
	}
	return s
}

// leave stops a host as "systemctl stop docker" does.
func (s *swarm) leave(host int, at float64) *swarm {
	old := s.stop(host, at)
	for _, by := range append(s.peers(host), host) {
		s.say(by, at, "Node %s change state NodeActive --> NodeLeft", old.id)
		s.say(by, at, "%s(%s): Node leave event for %s/%s", s.hosts[by].name, s.hosts[by].id, old.id, old.address)
		s.say(by, at+0.3, "Node %s/%s, left gossip cluster", old.id, old.address)
	}
	return s
}

// cutOff separates a running host from the others for good.
func (s *swarm) cutOff(host int, at float64) *swarm {
	for _, peer := range s.peers(host) {
		s.miss(peer, at+0.2*float64(peer), *s.hosts[host])
		s.miss(host, at+2*float64(peer), *s.hosts[peer])
	}
	return s
}

// end completes the logs, and removes the lines for which isLost returns true.
func (s *swarm) end(isLost ...func(swarmLine) bool) *swarm {
	for _, host := range s.peers(-1) {
		s.stop(host, swarmEnd)
	}
	for _, f := range isLost {
		s.lines = slices.DeleteFunc(s.lines, f)
	}
	slices.SortStableFunc(s.lines, func(a, b swarmLine) int { return a.time().Compare(b.time()) })
	return s
}

func matching(pattern string) func(swarmLine) bool {
	matches := regexp.MustCompile(pattern).MatchString
	return func(l swarmLine) bool { return matches(l.text) }
}

func (l swarmLine) time() time.Time {
	return time.Date(2026, 3, 9, 14, 0, 0, 0, time.UTC).Add(time.Duration(l.at*1000+0.5) * time.Millisecond)
}

func (l swarmLine) logrus() string {
	return fmt.Sprintf("time=%q level=info msg=%q", l.time().Format("2006-01-02T15:04:05.000000000Z"), l.text)
}

// swarmForm returns the file that a line is in, and its text there. host is the name that its engine logs.
type swarmForm func(l swarmLine, host string) (file, text string)

func asJournal(l swarmLine, host string) (file, text string) {
	short, _, _ := strings.Cut(host, ".")
	return fmt.Sprintf("%c.log", 'p'+l.host), l.time().Format("2006-01-02T15:04:05-0700 ") + short + " dockerd[700]: " + l.logrus()
}

func asOneJournal(l swarmLine, host string) (file, text string) {
	_, text = asJournal(l, host)
	return "all.log", text
}

func asText(l swarmLine, _ string) (file, text string) {
	return fmt.Sprintf("%c.log", 'p'+l.host), l.logrus()
}

var swarmForms = map[string]swarmForm{
	"journal":     asJournal,
	"one journal": asOneJournal,
	"text":        asText,
	"files named after hosts": func(l swarmLine, host string) (string, string) {
		short, _, _ := strings.Cut(host, ".")
		return short + "/docker.log", l.logrus()
	},
	"files named after addresses": func(l swarmLine, _ string) (string, string) {
		return fmt.Sprintf("10.4.0.%d.log", l.host+1), l.logrus()
	},
	"syslog with addresses": func(l swarmLine, _ string) (string, string) {
		return "syslog", fmt.Sprintf("%s 10.4.0.%d dockerd: %s", l.time().Add(time.Hour).Format(time.Stamp), l.host+1, l.logrus())
	},
	"rotated": func(l swarmLine, host string) (string, string) {
		return fmt.Sprintf("%c.log.%d", 'p'+l.host, 30-int(l.at)/100), l.logrus()
	},
	"JSON": func(l swarmLine, _ string) (string, string) {
		return fmt.Sprintf("%c.json", 'p'+l.host), toJSON(map[string]any{"level": "info", "msg": l.text, "time": l.time().Format(time.RFC3339Nano)})
	},
	"journal as JSON": func(l swarmLine, host string) (string, string) {
		return "all.json", toJSON(map[string]any{"_HOSTNAME": host, "SYSLOG_IDENTIFIER": "dockerd", "MESSAGE": l.logrus()})
	},
}

// files returns the logs' names and contents.
func (s *swarm) files(form swarmForm) ([]string, map[string]string) {
	texts := map[string]string{}
	for _, l := range s.lines {
		file, text := form(l, s.hosts[l.host].name)
		texts[file] += text + "\n"
	}
	return slices.Sorted(maps.Keys(texts)), texts
}
