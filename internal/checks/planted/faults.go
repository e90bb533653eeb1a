package main

// fault is a change of one place in a protocol's source, where PLANTED stands for "this fault is
// on". The faults and their parts were fixed before any of them ran, except the parts height and timeout,
// which turn no line with a quarter of the rounds or trials. A constant that is off by a tenth needs over 30 trials to differ.
type fault struct {
	name, file, sound, faulty string
	part                      part
	// unseen says why no published figure can show the fault, if it turns no line.
	unseen string
}

// part is where a fault is looked for: an experiment, with these values for --set. The published
// numbers are judged only if the part has all of the paper's cells.
type part struct {
	experiment string
	set        []string
	whole      bool
}

var (
	load      = part{"swim2002/fig2", []string{"trials=20"}, true}
	detection = part{"swim2002/fig3a", []string{"timing=elapsed", "trials=20"}, true}
	spreading = part{"swim2002/fig3b", []string{"update=infection,suspicion", "trials=20"}, true}
	timeout   = part{"swim2002/fig3c", []string{"trials=40"}, true}
	interval  = part{"lifeguard2018/interval", []string{"members=16", "blocked=16384ms", "normal=256ms", "config=swim,lifeguard", "trials=10"}, false}
	threshold = part{"lifeguard2018/threshold", []string{"members=16", "blocked=32768ms", "config=swim,lifeguard", "trials=10"}, false}
	joining   = part{"vivaldi2004/newcomers", []string{"run.every=50s", "trials=4"}, true}
	height    = part{"vivaldi2004/dimensions", []string{"dataset=planetlab490,wondernetwork242", "space=2d,3d,2d_height", "trials=5"}, false}
)

var faults = []fault{
	{name: "a ping is answered twice", file: "swim/node.go", part: load,
		sound:  "		n.send(from, Message{Kind: Ack, Seq: m.Seq, Target: n.id, Stream: m.Stream}, out)\n",
		faulty: "		n.send(from, Message{Kind: Ack, Seq: m.Seq, Target: n.id, Stream: m.Stream}, out)\n		if PLANTED { n.send(from, Message{Kind: Ack, Seq: m.Seq, Target: n.id, Stream: m.Stream}, out) }\n"},
	{name: "three of four failed probes are overlooked", file: "swim/probe.go", part: detection,
		sound:  "if !p.out || p.acked() {",
		faulty: "if !p.out || p.acked() || PLANTED && n.rng.IntN(4) > 0 {"},
	{name: "a member passes on its own updates only", file: "swim/spread.go", part: spreading,
		sound:  "func (n *Node) broadcast(u Update, own bool, out *Output) {\n",
		faulty: "func (n *Node) broadcast(u Update, own bool, out *Output) {\n	if PLANTED && !own { return }\n"},
	{name: "the suspicion timeout is a period too long", file: "swim/suspicion.go", part: timeout,
		sound:  "	timeout := n.timeout\n",
		faulty: "	timeout := n.timeout\n	if PLANTED { timeout += n.cfg.ProtocolPeriod }\n"},
	{name: "a suspect does not refute", file: "swim/membership.go", part: interval,
		sound:  "case n.mustRefute(u):",
		faulty: "case n.mustRefute(u) && !PLANTED:"},
	{name: "confirmations do not shorten a suspicion", file: "lifeguard/policy.go", part: threshold,
		sound:  "n, confirmations int) time.Duration {\n	return ConfirmedTimeout(",
		faulty: "n, confirmations int) time.Duration {\n	if PLANTED { confirmations = 0 }\n	return ConfirmedTimeout("},
	{name: "a suspicion starts at its minimum", file: "lifeguard/suspicion.go", part: interval,
		sound:  "if k < 1 || c >= k {",
		faulty: "if k < 1 || c >= k || PLANTED {"},
	{name: "the Buddy System tells nobody", file: "lifeguard/policy.go", part: interval,
		sound:  "	if cfg.LHAProbe {\n",
		faulty: "	if PLANTED { p.TellSuspect, p.TellSuspectForOthers = false, false }\n	if cfg.LHAProbe {\n",
		unseen: "Only the Buddy System's own rows could show it. They are sums over the whole grid, which no part of it can judge."},
	{name: "the surer host moves more", file: "vivaldi/kernel.go", part: joining,
		sound:  "		return e / sum\n",
		faulty: "		if PLANTED { return 1 - e/sum }\n		return e / sum\n"},
	{name: "a height never grows", file: "vivaldi/kernel.go", part: height,
		sound:  "	if c.UnitVector == FullNorm {\n",
		faulty: "	if PLANTED { k.heightTop = k.heightFloor }\n	if c.UnitVector == FullNorm {\n"},
}
