package logs

import (
	"net/netip"
	"strings"

	"github.com/swimlab/swimlab/internal/operate/blame"
)

// peerHangsUp replaces hangsUp for a connection from another member's host.
var peerHangsUp = &sign{fault: blame.Remark, of: subjects,
	says: "SUBJECTS connected to the gossip port of WRITERS and sent nothing, TIMES. The logs show a peer at that address, " +
		"which may have timed out or stopped before it could send. If this continues, check that host's load and its log."}

// isAboutPeer reports whether the addresses in a log message belong to members. That holds for membership events and
// for anything that the writer sends, but not for an incoming connection, which anyone can open.
func isAboutPeer(line *Line, message string) bool {
	switch {
	case line.kind != 0:
		return !strings.Contains(message, "connection from=")
	case line.counted == blame.JoinFailed:
		return !strings.Contains(message, "lookup ") // The address is a DNS server's.
	case line.sign == nil || line.sign == brokenOff:
		return false
	default:
		return line.sign.fault == blame.Unreachable || line.sign.fault == blame.CannotSend
	}
}

// notePeers records the IP addresses in a message about a peer, except for the local end in "read tcp LOCAL->PEER".
// It skips loopback addresses, which local health checks also use.
func (r *Reader) notePeers(line *Line, message string) {
	if len(r.peers) >= r.mostMembers() || !isAboutPeer(line, message) {
		return
	}
	for word := range strings.FieldsFuncSeq(message, func(c rune) bool { return strings.ContainsRune(` >=/,()'"\`, c) }) {
		if word = strings.TrimRight(word, ":."); !strings.ContainsAny(word, ":.") {
			continue
		}
		if ip, err := netip.ParseAddr(hostOf(word)); err == nil && !ip.IsLoopback() {
			r.peers[ip.Unmap()] = true
		}
	}
}

// isFromPeer reports whether the tally counts connections from the host of a member other than the writer.
func (t *tally) isFromPeer(names *roster) bool {
	ip, err := netip.ParseAddr(hostOf(t.address))
	return err == nil && names.peers[ip.Unmap()] && t.member(names) != t.writer.name
}
