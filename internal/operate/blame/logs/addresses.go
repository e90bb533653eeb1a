package logs

import (
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/operate/blame"
)

// addresses tracks advertised addresses, to find members that share one.
type addresses struct {
	// holders has, for each agent and address, the member that it lists there as running.
	holders map[view]string
	// shared has, for each address, the pairs of members that an agent listed there at one time, the earlier one first.
	shared map[string]map[[2]string]bool
	// sharing holds the members that [narrator.sharedAddresses] has reported.
	sharing map[string]bool
}

// note records that an agent lists a member at address, or no longer does if running is false.
func (a *addresses) note(v view, address string, running bool) {
	at := view{v.agent, member{v.pool, address}}
	switch holder := a.holders[at]; {
	case running && holder != "" && holder != v.member.name:
		if a.shared[address] == nil {
			a.shared[address] = map[[2]string]bool{}
		}
		a.shared[address][[2]string{holder, v.member.name}] = true
	case running:
		a.holders[at] = v.member.name
	case holder == v.member.name:
		delete(a.holders, at)
	}
}

var dockerBridge = netip.MustParsePrefix("172.17.0.0/24")

// addressFaults reports members that advertise an unreachable address, such as 0.0.0.0, a loopback address, or one
// on Docker's bridge. Its arguments are the members that were suspected or declared dead, those whose pings reached
// another agent, and those to which TCP connections got no answer.
func (n *narrator) addressFaults(accused, misdirected, unconnectable map[string]bool) (faults []blame.Fault) {
	unspecified, local, bridged, routable := map[string]string{}, map[string]string{}, map[string]string{}, false
	bridgeWorks, writerOnBridge := false, false
	for v, address := range n.listed {
		name := v.member.name
		switch ip, err := netip.ParseAddr(hostOf(address)); {
		case err != nil:
		case ip.Unmap().IsUnspecified():
			unspecified[name] = max(unspecified[name], ip.String())
		case ip.IsLoopback():
			local[name] = max(local[name], ip.String())
		case !dockerBridge.Contains(ip):
			routable = true
		default:
			isWriter := name == v.agent.name
			writerOnBridge, bridgeWorks = writerOnBridge || isWriter, bridgeWorks || !isWriter && !accused[name]
			if accused[name] {
				bridged[name] = address
			}
		}
	}
	if !routable { // all may run on one host
		clear(local)
	}
	const advice = "Set its advertise address to one that the others can reach."
	for _, name := range slices.Sorted(maps.Keys(unspecified)) {
		if routable || accused[name] {
			faults = append(faults, blame.Fault{Kind: blame.WrongAddress, Members: []string{name}, Evidence: fmt.Sprintf("%s advertises %s, which no other host can reach. %s", name, unspecified[name], advice)})
		}
	}
	for _, name := range slices.Sorted(maps.Keys(local)) {
		faults = append(faults, blame.Fault{Kind: blame.WrongAddress, Members: []string{name}, Evidence: fmt.Sprintf("%s advertises the loopback address %s, while other members advertise network addresses. %s", name, local[name], advice)})
	}
	faults = append(blame.Shorten(faults), n.sharedAddresses(misdirected)...)
	if len(bridged) > 0 {
		f := blame.Fault{Kind: blame.Remark, Members: slices.Sorted(maps.Keys(bridged)), Evidence: fmt.Sprintf(
			"The address of %s is in %s, as on Docker's default bridge, which other hosts cannot reach.", listOf(bridged, ""), dockerBridge)}
		runsUnreached := func(name string) bool { return unconnectable[name] && n.cameBack(name) }
		switch {
		case routable:
			f.Kind = blame.Unreachable
		case bridgeWorks: // so the members share one host
		case !writerOnBridge && slices.ContainsFunc(f.Members, runsUnreached):
			f.Kind = blame.WrongAddress
			f.Evidence += " Connections there fail although the agent runs. Advertise the host's address, and publish the gossip port for UDP and TCP."
		default:
			f.Lead = true
			f.Evidence += " If the members run on different hosts, advertise each host's address instead."
		}
		faults = append(faults, f)
	}
	return faults
}

// sharedAddresses reports members that advertise the same address, but only if the later member's pings reached
// another agent or it was suspected right after joining. Sharing alone proves nothing: most lines omit the port, and
// a new member may reuse the address of one that hasn't been declared dead yet.
func (n *narrator) sharedAddresses(misdirected map[string]bool) (faults []blame.Fault) {
	for _, address := range slices.Sorted(maps.Keys(n.shared)) {
		members, isProven := map[string]bool{}, false
		ip, _ := netip.ParseAddr(hostOf(address))
		for p := range n.shared[address] {
			renamed := parentOf(p[0]) != "" && parentOf(p[0]) == parentOf(p[1]) && !strings.Contains(p[0], ".")
			if !renamed && (misdirected[p[1]] || n.neverAnswered(p[1]) && !ip.IsLoopback()) {
				members[p[0]], members[p[1]], isProven = true, true, isProven || n.ranBeside(p[1], p[0])
			}
		}
		if len(members) == 0 || ip.IsUnspecified() {
			continue
		}
		maps.Copy(n.sharing, members)
		names := slices.Sorted(maps.Keys(members))
		f := blame.Fault{Kind: blame.WrongAddress, Members: names, Misroutes: names, Evidence: fmt.Sprintf(
			"%s advertise the same address, %s, so pings reach the wrong member. Give each a unique advertise address.", blame.List(names), address)}
		if !isProven {
			f.Kind, f.Evidence = blame.Unclear, fmt.Sprintf("%s are listed at the same address, %s. Either one has replaced the other, as when a container is "+
				"recreated, or both run and each needs a unique advertise address. To find out which, add their own logs, or any log that begins earlier.", blame.List(names), address)
		}
		faults = append(faults, f)
	}
	return blame.Shorten(faults)
}

// ranBeside reports whether a member showed a sign of life after another, holder, had appeared at its address. Being in
// the list that holder receives when it starts is no such sign, unless nobody else could have sent that list.
func (n *narrator) ranBeside(member, holder string) bool {
	arrival := slices.IndexFunc(n.events, func(e blame.Event) bool { return e.Subject == holder })
	return len(n.names.members) == 2 || n.cameBack(member) || arrival >= 0 && slices.ContainsFunc(n.events[arrival:], func(e blame.Event) bool {
		isListed := e.Kind == blame.Returned && e.Subject == member && e.At.Sub(n.events[arrival].At).Microseconds() > startup
		return isListed || e.Source == member || e.Observer == member && e.At.Sub(n.events[arrival].At) > gossipLag
	})
}

// cameBack reports whether a member rejoined after it was first suspected or declared dead.
func (n *narrator) cameBack(name string) bool {
	return slices.ContainsFunc(n.events, func(e blame.Event) bool {
		return e.Kind == blame.Returned && e.Subject == name && e.At.UnixMicro() > n.firstMissed[name]
	})
}

// unconnectable lists the members to which a TCP connection could not be opened. A slow member still accepts
// connections, and the host of a stopped one refuses them.
func (t *tallies) unconnectable(names *roster) map[string]bool {
	members := map[string]bool{}
	for _, one := range t.all {
		if q := one.first.quote; q != nil && strings.Contains(q.Text, "dial tcp") && !strings.Contains(one.reason, "refused") {
			members[one.member(names)] = true
		}
	}
	return members
}

// neverAnswered reports whether a member was suspected or declared dead within a minute of first joining.
func (n *narrator) neverAnswered(name string) bool {
	missed, is := n.firstMissed[name]
	return is && missed >= n.firstListed[name] && missed-n.firstListed[name] <= minute
}
