package scenario

import "github.com/swimlab/swimlab/internal/trial"

// Hosts is the network.hosts section. It sets how kernels, firewalls, and proxies respond to a TCP ping when the target
// process doesn't. Layers can see these responses. SWIM itself only waits for the ack, so only a full accept queue
// affects it.
type Hosts struct {
	// Crash selects what a crash kills. With "machine" (the default), the host goes silent. With "process", its kernel
	// refuses new connections and closes the open ones.
	Crash string `key:"crash" one:"machine process"`
	// Stall selects what a pause or CPU starvation stops. With "process" (the default), the kernel still accepts
	// connections. With "machine", it accepts them only after the stall.
	Stall string `key:"stall" one:"process machine"`
	// Firewall says what a rule does to a connection that it blocks. The default is to drop it silently.
	Firewall string `key:"firewall" one:"drop reject"`
	// AcceptQueue is how many connections a kernel accepts for a stalled process. 0 means unlimited.
	AcceptQueue int `key:"accept_queue"`
	// Proxy puts a proxy in front of each member, which accepts connections and keeps them open even if the member has
	// crashed.
	Proxy bool `key:"proxy"`
}

// ShowsStoppedMembers reports whether a connection to a member that has stopped can get any response.
func (h Hosts) ShowsStoppedMembers() bool {
	return h.Crash == "process" || h.Proxy || h.Firewall == "reject"
}

func (h Hosts) check() error {
	if h.AcceptQueue < 0 {
		return &trial.KeyError{Key: "network.hosts.accept_queue", Got: h.AcceptQueue, Want: "a number of connections, or 0 for no limit"}
	}
	return nil
}
