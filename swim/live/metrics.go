package live

import (
	"bufio"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/guard"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// Traffic is what a member has sent and received so far.
type Traffic struct {
	PacketsOut, BytesOut, PacketsIn, BytesIn uint64
	StreamsIn, StreamBytesOut                uint64
}

// Traffic counts datagrams, and streams apart.
func (m *Member) Traffic() Traffic {
	m.mu.Lock()
	defer m.mu.Unlock()
	t := Traffic{
		PacketsIn: m.stats.received.packets, BytesIn: m.stats.received.bytes,
		StreamsIn: m.stats.streams.in, StreamBytesOut: m.stats.streams.out,
	}
	for _, s := range m.stats.sent {
		t.PacketsOut += s.packets
		t.BytesOut += s.bytes
	}
	return t
}

// Status is how a member is, at one moment.
type Status struct {
	Name    string
	Members map[string]int // by status
	// Listed says that the others take it for a member, as far as it knows ([Listed]). It is false once the
	// member has left or is shut down.
	Listed bool
	// Broadcasts is how many messages wait to be gossiped: the application's, and Serf's events, queries and intents.
	Broadcasts int
	// Health is Lifeguard's score of the member itself: 0 is healthy.
	Health                     int
	Incarnation                uint32
	FalsePositives, Refuted    uint64
	Suspected, Failed, Late    uint64
	Refused                    map[string]uint64 // what came in and was not taken, by why
	CoordinateError            float64           // mean relative error of the last predictions
	EventsDropped, PacketsLost uint64
}

// Status says how the member is.
func (m *Member) Status() Status {
	peers := m.Members()
	m.mu.Lock()
	defer m.mu.Unlock()
	s := Status{
		Name: m.cfg.Name, Members: map[string]int{}, Listed: m.standing.listed && !m.hasEnded(), Health: m.policy.Health().Score(), Incarnation: m.node.Incarnation(),
		FalsePositives: m.stats.falsePositives, Refuted: m.stats.refutations,
		Suspected: m.stats.suspectedOwn + m.stats.suspectedHeard, Failed: m.stats.failed, Late: m.stats.late,
		Refused: map[string]uint64{}, CoordinateError: m.stats.coordinateError,
		EventsDropped: m.stats.eventsDropped, PacketsLost: m.stats.lost, Broadcasts: m.gossip.count(),
	}
	for _, p := range peers {
		s.Members[p.Status()]++
	}
	for r, n := range m.stats.refused {
		if n > 0 {
			s.Refused[guard.Refusal(r).String()] = n
		}
	}
	return s
}

// WriteMetrics writes the member's metrics as Prometheus reads them.
func (m *Member) WriteMetrics(w io.Writer) error {
	peers := m.Members()
	m.mu.Lock()
	s, health, incarnation, group := m.stats, m.policy.Health().Score(), m.node.Incarnation(), m.node.GroupSize()
	estimate, queries, listed, broadcasts := 0.0, m.serf.Counts(), 0, m.gossip.count()
	if m.standing.listed && !m.hasEnded() {
		listed = 1
	}
	layers := m.countLayers()
	if m.vivaldi != nil {
		estimate = m.vivaldi.ErrorEstimate()
	}
	m.mu.Unlock()

	x := exposition{w: bufio.NewWriter(w)}
	x.family("members", "gauge", "Members known, by status.")
	byStatus := map[string]uint64{}
	for _, p := range peers {
		byStatus[p.Status()]++
	}
	for _, status := range []string{"alive", "suspect", "leaving", "left", "failed"} {
		x.value(`{status="`+status+`"}`, float64(byStatus[status]))
	}
	x.gauge("group_size", "Number of members in the cluster, including this one.", float64(group))
	x.gauge("listed", "1 if the other members list this member, as far as it knows, and 0 otherwise.", float64(listed))
	x.gauge("health_score", "This member's Lifeguard local health score (0 is healthy).", float64(health))
	x.gauge("incarnation", "This member's incarnation.", float64(incarnation))
	x.gauge("broadcasts_queued", "Application or Serf messages waiting to be gossiped.", float64(broadcasts))

	x.counter("probes_failed_total", "Probes sent by this member that received no ack.", s.probesFailed)
	x.family("suspicions_total", "counter", "Suspicions started, by whose probe failed.")
	x.value(`{by="self"}`, float64(s.suspectedOwn))
	x.value(`{by="others"}`, float64(s.suspectedHeard))
	x.counter("suspicions_cleared_total", "Suspicions that the suspect refuted in time.", s.cleared)
	x.counter("members_failed_total", "Members declared dead by this member or another.", s.failed)
	x.counter("members_left_total", "Members that left gracefully.", s.left)
	x.counter("false_positives_total", "Members that were declared dead and came back under the same name, after a false positive or a restart.", s.falsePositives)
	x.counter("refutations_total", "Times that this member refuted being suspected or declared dead.", s.refutations)
	x.counter("late_total", "Times that this member's timers fired too late.", s.late)
	x.histogram("suspicion_seconds", "Time from a suspicion to its refutation.", &s.suspicionTime)
	x.histogram("detection_seconds", "Time from the last ack received from a member until it was declared dead.", &s.detectionTime)
	x.histogram("echo_seconds", "Time from when this member announces a new incarnation until another member gossips it back.", &s.echoTime)

	x.family("packets_sent_total", "counter", "UDP packets sent, by the type of their first message.")
	for k := swim.Ping; k <= swim.PushPullReply; k++ {
		if n := s.sent[k].packets; n > 0 {
			x.value(label("kind", k.String()), float64(n))
		}
	}
	x.family("packet_bytes_sent_total", "counter", "UDP bytes sent, by the type of the packet's first message.")
	for k := swim.Ping; k <= swim.PushPullReply; k++ {
		if n := s.sent[k].bytes; n > 0 {
			x.value(label("kind", k.String()), float64(n))
		}
	}
	x.counter("packets_received_total", "Datagrams received.", s.received.packets)
	x.counter("packet_bytes_received_total", "UDP bytes received.", s.received.bytes)
	x.family("messages_received_total", "counter", "Messages received over UDP, by type.")
	for t, n := range s.heard {
		if n > 0 {
			x.value(label("type", wire.Type(t).String()), float64(n))
		}
	}
	x.counter("streams_received_total", "TCP connections that delivered a message.", s.streams.in)
	x.counter("stream_bytes_sent_total", "Bytes sent over TCP.", s.streams.out)
	x.counter("streams_dropped_total", "TCP connections not opened because the connection limit was reached.", s.streams.dropped)
	x.counter("exchanges_total", "Push/pull exchanges of membership lists.", s.exchanges)
	x.counter("unlisted_total", "Membership lists received that omit this member, although their sender was told about it.", s.unlisted)
	x.counter("stream_acks_total", "Probes answered only over TCP, because UDP packets were lost or filtered.", s.streamAcks)
	x.counter("send_errors_total", "UDP and TCP sends that failed with a system error.", s.sendErrors)
	x.counter("packets_lost_total", "UDP packets dropped by injected faults.", s.lost)

	x.family("refused_total", "counter", "Incoming messages rejected, by reason.")
	for r, n := range s.refused {
		x.value(label("reason", guard.Refusal(r).String()), float64(n))
	}
	x.family("unread_total", "counter", "Incoming messages that couldn't be decoded, by reason.")
	for r := 1; r < len(s.unread); r++ {
		x.value(label("reason", wire.Reason(r).String()), float64(s.unread[r]))
	}
	x.counter("events_dropped_total", "Events dropped because a subscriber's buffer was full, or name conflicts exceeded their rate limit.", s.eventsDropped)

	x.counter("queries_total", "Serf queries received.", queries.Queries)
	x.counter("query_responses_total", "Query responses and acks sent.", queries.Responses)
	x.counter("questions_total", "Queries sent by this member.", queries.Asked)
	x.counter("question_answers_total", "Responses and acks received for this member's queries.", queries.Answers)
	x.counter("query_relays_total", "Query responses relayed for other members.", queries.Relays)

	x.counter("coordinate_samples_total", "RTT samples accepted for this member's coordinate.", s.samples)
	x.counter("coordinates_refused_total", "RTT samples and coordinates rejected as implausible, or rejected by a layer.", s.coordinatesRefused)
	x.gauge("coordinate_error", "Mean relative error of recent RTT predictions.", s.coordinateError)
	x.gauge("coordinate_error_estimate", "This member's own estimate of its coordinate's error.", estimate)
	layers.write(&x)
	return x.flush()
}

// exposition is Prometheus's text format.
type exposition struct {
	w    *bufio.Writer
	name string
}

func (x *exposition) family(name, kind, help string) {
	x.name = "swimlab_" + name
	fmt.Fprintf(x.w, "# HELP %s %s\n# TYPE %s %s\n", x.name, help, x.name, kind)
}

func (x *exposition) value(labels string, v float64) {
	fmt.Fprintf(x.w, "%s%s %s\n", x.name, labels, strconv.FormatFloat(v, 'g', -1, 64))
}

func (x *exposition) gauge(name, help string, v float64) {
	x.family(name, "gauge", help)
	x.value("", v)
}

func (x *exposition) counter(name, help string, v uint64) {
	x.family(name, "counter", help)
	x.value("", float64(v))
}

func (x *exposition) histogram(name, help string, h *histogram) {
	x.family(name, "histogram", help)
	family := x.name
	x.name = family + "_bucket"
	var below uint64
	for i, b := range bounds {
		below += h.counts[i]
		x.value(`{le="`+strconv.FormatFloat(b, 'g', -1, 64)+`"}`, float64(below))
	}
	x.value(`{le="+Inf"}`, float64(h.count))
	x.name = family + "_sum"
	x.value("", h.sum)
	x.name = family + "_count"
	x.value("", float64(h.count))
}

func (x *exposition) flush() error { return x.w.Flush() }

var asLabel = strings.NewReplacer(" ", "_", "-", "_", `"`, "", `\`, "", "\n", "")

func label(name, value string) string { return "{" + name + `="` + asLabel.Replace(value) + `"}` }

var escapeLabel = strings.NewReplacer(`"`, `\"`, `\`, `\\`, "\n", `\n`)

// exactLabel is a label whose value a user has chosen. Different values stay different series.
func exactLabel(name, value string) string {
	return "{" + name + `="` + escapeLabel.Replace(value) + `"}`
}

// stats is what a member counts. The lock guards it.
type stats struct {
	sent     [swim.PushPullReply + 1]traffic // datagrams, by what they lead with
	received traffic
	heard    [numKinds]uint64 // messages in datagrams
	streams  struct{ in, out, dropped uint64 }
	refused  [guard.NumRefusals]uint64
	unread   [wire.NumReasons]uint64

	sendErrors, lost, exchanges, streamAcks    uint64
	probesFailed, suspectedOwn, suspectedHeard uint64
	cleared, failed, left, falsePositives      uint64
	refutations, late, eventsDropped           uint64
	samples, coordinatesRefused                uint64
	unlisted                                   uint64
	coordinateError                            float64
	suspicionTime, detectionTime, echoTime     histogram
}

type traffic struct{ packets, bytes uint64 }

func (t *traffic) add(n int) {
	t.packets++
	t.bytes += uint64(n)
}

// numKinds is one more than the largest type of a message in a datagram, and one
// for all others.
const numKinds = int(wire.TypeNack) + 2

func kindOf(t wire.Type) int {
	return min(int(t), numKinds-1)
}

// bounds are the upper bounds, in seconds, of a histogram's buckets.
var bounds = [...]float64{0.01, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 25, 60}

type histogram struct {
	counts [len(bounds)]uint64
	count  uint64
	sum    float64
}

func (h *histogram) observe(d time.Duration) {
	s := d.Seconds()
	h.count++
	h.sum += s
	for i, b := range bounds {
		if s <= b {
			h.counts[i]++
			return
		}
	}
}
