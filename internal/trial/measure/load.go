package measure

import (
	"math"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// Load: the messages a member sends and receives in one protocol period (SWIM §5,
// Figure 2), and what the whole group sends (Lifeguard §V, Table VI). A multicast counts
// once for its sender and once for each receiver.
var load = append([]Measure{
	{
		Name: "sent_mean", Unit: "messages", Doc: "Mean number of messages sent per member and protocol period, counted as in messages_sent. Whole periods are counted from the end of the warm-up, and a member counts in a period if it's running at both its start and its end.", Needs: Sending,
		Of: func(s *Source) func() []float64 { return share(s, watchLoad).sent.result },
	},
	{
		Name: "sent_sd", Unit: "messages", Doc: "Sample standard deviation of the counts that sent_mean averages (0 for a single count).", Needs: Sending,
		Of: func(s *Source) func() []float64 { return share(s, watchLoad).sent.sd },
	},
	{
		Name: "sent_below_5", Unit: "1", Doc: "Fraction of the counts that sent_mean averages that are below 5 messages.", Needs: Sending,
		Of: func(s *Source) func() []float64 {
			l := share(s, watchLoad)
			return func() []float64 {
				if l.sent.n == 0 {
					return nil
				}
				return one(l.few / l.sent.n)
			}
		},
	},
	{
		Name: "received_mean", Unit: "messages", Doc: "Mean number of messages that a member reads per protocol period, including duplicates, over the members and periods of sent_mean.", Needs: Reading,
		Of: func(s *Source) func() []float64 { return share(s, watchLoad).received.result },
	},
	{
		Name: "received_sd", Unit: "messages", Doc: "Sample standard deviation of the counts that received_mean averages (0 for a single count).", Needs: Reading,
		Of: func(s *Source) func() []float64 { return share(s, watchLoad).received.sd },
	},
	{
		Name: "sent_first", Unit: "messages", Doc: "Messages sent by the first member. One value per protocol period in which sent_mean counts that member.", Needs: Sending,
		Of: func(s *Source) func() []float64 {
			l := share(s, watchLoad)
			return func() []float64 { return l.sentFirst }
		},
	},
	{
		Name: "received_first", Unit: "messages", Doc: "Messages received by the first member. One value per protocol period in which sent_mean counts that member.", Needs: Reading,
		Of: func(s *Source) func() []float64 {
			l := share(s, watchLoad)
			return func() []float64 { return l.receivedFirst }
		},
	},
	{
		Name: "messages_sent", Unit: "messages", Doc: "Total messages sent over UDP and TCP after the warm-up. A message counts when the protocol sends it, even if it leaves later or never arrives. A multicast counts once, and so does a compound packet with a codec.", Needs: Sending,
		Of: func(s *Source) func() []float64 { return s.sum(func(*scenario.Message) int { return 1 }) },
	},
	{
		Name: "bytes_sent", Unit: "bytes", Requires: messageSizes, Doc: "Total size of the messages in messages_sent, after encoding and compression. The simulator also counts messages for TCP connections that never opened, such as to a crashed member. Requires system.wire.codec.", Needs: Sending,
		Of: func(s *Source) func() []float64 { return s.sum(s.Sizes()) },
	},
	{
		Name: "messages_per_probe", Unit: "messages", Doc: "Mean number of messages that one probe causes across the cluster, from the ping to the last relayed ack, without the nacks that a timeout triggers. Other UDP pings (a layer's, Witnesses' last probe, or one to a long-dead member) count as probes, and as one probe if they share a number. Covers the probes that begin after the warm-up, and at least two protocol periods before run.duration. If a restarted member reuses a probe's number, messages count toward the latest probe with that number.", Needs: Probing,
		Of: ofProbes(func(total, _, probes float64) float64 { return total / probes }),
	},
	{
		Name: "messages_per_probe_max", Unit: "messages", Doc: "Largest number of messages that one probe caused, among the probes of messages_per_probe.", Needs: Probing,
		Of: ofProbes(func(_, most, _ float64) float64 { return most }),
	},
}, byteRates...)

const asInBytesSent = "Counted as in bytes_sent, including TCP connections that never opened"

// byteRates are the bytes that a member sends and receives in a second (Rapid, table 2).
// Published ones were measured on the network, where each message has its headers.
var byteRates = slices.Concat(
	byteRate("sent", "sends", asInBytesSent, Sending, func(r *rates) []float64 { return r.sent }),
	byteRate("received", "reads", "Sizes are as in bytes_sent", Reading, func(r *rates) []float64 { return r.received }),
)

func byteRate(name, does, sizes string, needs Ability, of func(*rates) []float64) (list []Measure) {
	for _, m := range []struct {
		name, doc string
		of        func([]float64) float64
	}{
		{"mean", "the mean", meanOf},
		{"p99", "the 99th percentile (the smallest value that more than 99% don't exceed)", func(all []float64) float64 { return all[len(all)*99/100] }},
		{"max", "the maximum", func(all []float64) float64 { return all[len(all)-1] }},
	} {
		list = append(list, Measure{
			Name: name + "_bytes_" + m.name, Unit: "bytes/s", Needs: needs, Requires: messageSizes,
			Doc: "Bytes that a member " + does + " per second: " + m.doc + " over whole seconds from the end of the warm-up, and the members running at the end of each. " +
				sizes + ", plus 28 bytes of UDP and IP headers per message.",
			Of: func(s *Source) func() []float64 {
				r := share(s, watchRates)
				return func() []float64 {
					all := slices.Sorted(slices.Values(of(r)))
					if len(all) == 0 {
						return nil
					}
					return one(m.of(all))
				}
			},
		})
	}
	return list
}

// tally is a running mean and spread (Welford).
type tally struct{ n, mean, m2 float64 }

func (t *tally) add(x float64) {
	t.n++
	d := x - t.mean
	t.mean += d / t.n
	t.m2 += float64(d * (x - t.mean))
}

// result is the mean, or nothing of nothing.
func (t *tally) result() []float64 {
	if t.n == 0 {
		return nil
	}
	return one(t.mean)
}

func (t *tally) sd() []float64 {
	if t.n == 0 {
		return nil
	}
	return one(math.Sqrt(t.m2 / max(t.n-1, 1)))
}

// everyPeriod calls f at the end of each whole protocol period from the warm-up on,
// with the members that ran all through it: a part of a period would count as a quiet
// one.
func (s *Source) everyPeriod(f func(ran []uint32)) {
	var before []uint32
	s.At(s.Warmup, func() { before = s.Running() })
	var next func()
	next = func() {
		f(slices.DeleteFunc(before, func(id uint32) bool { return !s.Histories[id].Running() }))
		before = s.Running()
		s.At(s.Now()+s.Period, next)
	}
	s.At(s.Warmup+s.Period, next)
}

// loads are the messages of each member in each period.
type loads struct {
	sent, received tally
	few            float64 // how often it was fewer than 5 sent

	sentFirst, receivedFirst []float64 // of member 0, by period
}

func watchLoad(s *Source) *loads {
	sent, received := make([]float64, len(s.Histories)), make([]float64, len(s.Histories))
	s.OnMessage(scenario.Written, func(now time.Duration, m *scenario.Message) {
		if now >= s.Warmup {
			sent[m.From]++
		}
	})
	s.OnMessage(scenario.Read, func(now time.Duration, m *scenario.Message) {
		if now >= s.Warmup {
			received[m.To]++
		}
	})
	l := &loads{}
	s.everyPeriod(func(ran []uint32) {
		for _, id := range ran {
			l.sent.add(sent[id])
			l.received.add(received[id])
			if sent[id] < 5 {
				l.few++
			}
			if id == 0 {
				l.sentFirst, l.receivedFirst = append(l.sentFirst, sent[id]), append(l.receivedFirst, received[id])
			}
		}
		clear(sent)
		clear(received)
	})
	return l
}

func meanOf(all []float64) float64 {
	total := 0.0 // of whole numbers
	for _, x := range all {
		total += x
	}
	return total / float64(len(all))
}

// rates are the bytes of each member in each second.
type rates struct{ sent, received []float64 }

const headerBytes = 28

func watchRates(s *Source) *rates {
	r, size := &rates{}, s.Sizes()
	if size == nil {
		return r
	}
	sent, received := make([]float64, len(s.Histories)), make([]float64, len(s.Histories))
	s.OnMessage(scenario.Written, func(_ time.Duration, m *scenario.Message) { sent[m.From] += headerBytes + float64(size(m)) })
	s.OnMessage(scenario.Read, func(_ time.Duration, m *scenario.Message) { received[m.To] += headerBytes + float64(size(m)) })
	var next func()
	next = func() {
		if s.Now() > s.Warmup {
			for _, id := range s.Running() {
				r.sent, r.received = append(r.sent, sent[id]), append(r.received, received[id])
			}
		}
		clear(sent)
		clear(received)
		s.At(s.Now()+time.Second, next)
	}
	s.At(s.Warmup, next)
	return r
}

// sum adds something up over the messages written after the warm-up.
func (s *Source) sum(of func(*scenario.Message) int) func() []float64 {
	if of == nil {
		return func() []float64 { return nil }
	}
	total := 0.0
	s.OnMessage(scenario.Written, func(now time.Duration, m *scenario.Message) {
		if now >= s.Warmup {
			total += float64(of(m))
		}
	})
	return func() []float64 { return one(total) }
}

// probeCosts are the messages of each probe.
type probeCosts struct{ of map[uniqueProbe]float64 }

// uniqueProbe tells apart the probes of a member's processes, each of which numbers its probes from 1.
type uniqueProbe struct {
	scenario.Probe
	processStart time.Duration
}

func watchProbeCosts(s *Source) *probeCosts {
	costs := map[uniqueProbe]float64{}
	processStarts := map[scenario.Probe]time.Duration{} // of the latest probe with each number, unless 0
	s.OnMessage(scenario.Written, func(now time.Duration, m *scenario.Message) {
		if started := s.Histories[m.From].Started; m.BeginsProbe && started > 0 {
			processStarts[m.Probe] = started
		}
		probe := uniqueProbe{m.Probe, processStarts[m.Probe]}
		last := s.Duration - 2*s.Period // let each probe come to its end
		if _, begun := costs[probe]; begun || m.BeginsProbe && now >= s.Warmup && now <= last {
			costs[probe]++
		}
	})
	return &probeCosts{costs}
}

// ofProbes is a measure made of the messages of all probes, the most of one, and the
// number of probes.
func ofProbes(value func(total, most, probes float64) float64) func(*Source) func() []float64 {
	return func(s *Source) func() []float64 {
		costs := share(s, watchProbeCosts)
		return func() []float64 {
			if len(costs.of) == 0 {
				return nil
			}
			// Whole numbers add up to the same sum in any order.
			total, most := 0.0, 0.0
			for _, cost := range costs.of {
				total += cost
				most = max(most, cost)
			}
			return one(value(total, most, float64(len(costs.of))))
		}
	}
}
