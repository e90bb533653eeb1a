package live

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"strconv"
	"strings"
	"unicode"
)

// lookup is the resolver's, except in tests.
var lookup = func(ctx context.Context, host string) ([]netip.Addr, error) {
	return net.DefaultResolver.LookupNetIP(ctx, "ip", host)
}

// resolve returns the IP addresses and port of one of Join's arguments. If the argument is malformed, the error is lasting.
func resolve(ctx context.Context, address string) ([]netip.AddrPort, error) {
	if a, err := netip.ParseAddrPort(address); err == nil && a.Port() != 0 {
		return []netip.AddrPort{unmap(a)}, nil
	}
	host, port := address, DefaultPort
	if h, p, err := net.SplitHostPort(address); err == nil {
		n, err := strconv.ParseUint(p, 10, 16)
		if err != nil || n == 0 {
			return nil, lasting{fmt.Errorf("port %q is not valid; expected 1 to 65535", p)}
		}
		host, port = h, int(n)
	}
	host = strings.Trim(host, "[]")
	// The lookup comes before the check, because a hosts file or the system's resolver may know names that DNS doesn't allow.
	ips, err := lookup(ctx, host)
	if err != nil && !isPossibleHost(host) {
		return nil, lasting{fmt.Errorf("address %q is not valid; %s", address, adviseOnAddress(address))}
	}
	if err != nil {
		return nil, err
	}
	addrs := make([]netip.AddrPort, len(ips))
	for i, ip := range ips {
		addrs[i] = netip.AddrPortFrom(ip.Unmap(), uint16(port))
	}
	return addrs, nil
}

// isPossibleHost reports whether host is an IP address or has the form of a DNS name. Digits and dots alone are a
// mistyped IP address.
func isPossibleHost(host string) bool {
	if _, err := netip.ParseAddr(host); err == nil {
		return true
	}
	const maxName, maxLabel = 253, 63
	name := strings.TrimSuffix(host, ".")
	for label := range strings.SplitSeq(name, ".") {
		if label == "" || len(label) > maxLabel || strings.Trim(label, "-") != label || strings.ContainsFunc(label, isForeignToHostNames) {
			return false
		}
	}
	return len(name) <= maxName && strings.Trim(name, "0123456789.") != ""
}

func isForeignToHostNames(r rune) bool {
	return r > unicode.MaxASCII || !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '-' && r != '_'
}

// adviseOnAddress says how to fix a malformed address.
func adviseOnAddress(address string) string {
	switch {
	case strings.Contains(address, ","):
		return "pass each address as a separate argument"
	case strings.Contains(address, "/"):
		return "leave out the member's name or URL scheme, and pass only host or host:port"
	}
	return "expected host or host:port, such as 10.0.0.5:7946"
}
