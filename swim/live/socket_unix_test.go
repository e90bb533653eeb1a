//go:build unix

package live

import (
	"net"
	"net/netip"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestDirectWriteUsesTheFamilyOfItsSocket(t *testing.T) {
	ipv4, ipv6 := netip.MustParseAddrPort("192.0.2.1:9"), netip.MustParseAddrPort("[2001:db8::1]:9")
	mapped := netip.MustParseAddr("::ffff:192.0.2.1").As16()
	assert.Equal(t, &syscall.SockaddrInet6{Port: 9, Addr: mapped}, socketAddress(ipv4, true))
	assert.Equal(t, &syscall.SockaddrInet4{Port: 9, Addr: [4]byte{192, 0, 2, 1}}, socketAddress(ipv4, false))
	assert.Equal(t, &syscall.SockaddrInet6{Port: 9, Addr: ipv6.Addr().As16()}, socketAddress(ipv6, true))
	assert.Nil(t, socketAddress(ipv6, false))
}

func TestDirectWriteReachesIPv4FromTheDefaultBindAddress(t *testing.T) {
	transport, err := Listen("0.0.0.0:0")
	require.NoError(t, err)
	defer transport.Close()
	socket := transport.(*sockets)
	raw, err := socket.udp.SyscallConn()
	require.NoError(t, err)
	assert.Equal(t, socket.udp.LocalAddr().(*net.UDPAddr).IP.To4() == nil, isIPv6Socket(raw))

	require.True(t, socket.nonblockingWriter()([]byte{7}, netip.AddrPortFrom(netip.MustParseAddr("127.0.0.1"), socket.Addr().Port())))
	require.NoError(t, socket.udp.SetReadDeadline(time.Now().Add(time.Minute)))
	packet := []byte{0}
	_, _, err = socket.ReadPacket(packet)
	require.NoError(t, err)
	assert.Equal(t, []byte{7}, packet)
}
