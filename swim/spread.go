package swim

// broadcast spreads an update: by multicast (§3.2) only if it is one's own, by infection (§4.1) always.
func (n *Node) broadcast(u Update, own bool, out *Output) {
	if n.layers != nil && n.layers.holdsBack(u) {
		return
	}
	switch n.cfg.Dissemination {
	case Infection:
		n.gossip.put(u, n.size(u))
	case Multicast:
		if own {
			out.updates = append(out.updates, u)
			out.sendFrom(len(out.updates)-1, Nobody, Message{Kind: Gossip, Target: u.Member})
		}
	}
}

// send sends a message with updates on board, if it is a datagram: those sent least first (§4.1).
func (n *Node) send(to ID, m Message, out *Output) {
	if len(n.gossip.queue) > 0 && !m.Stream {
		first := len(out.updates)
		n.gossip.take(out, n.packetBudget(m.Kind), n.retransmitLimit(), n.cfg.Balanced, Nobody)
		m.Updates = out.updates[first:len(out.updates):len(out.updates)]
	}
	out.send(to, &m, m.Updates)
}

func (n *Node) retransmitLimit() int {
	if size := int32(n.sizeInFormulas()); size != n.limitFor {
		n.limit, n.limitFor = int32(n.cfg.RetransmitLimit(int(size))), size
	}
	return int(n.limit)
}
