package differential

import (
	"context"
	"net"
	"net/netip"
	"slices"
	"time"
)

// lossyExchanges holds the seconds until a connection opened, its request arrived, and its reply arrived, with 30 for
// never. They're a sample of 900 exchanges on Linux, between loopback sockets whose filters (SKF_AD_RANDOM) dropped
// 60% of the segments that they received.
var lossyExchanges = [][3]float64{
	{0, 0, 0}, {0, 0, 0}, {0, 0.2, 0.2}, {0, 0, 0.6}, {1, 1, 1}, {1, 1, 1},
	{1, 1.2, 1.2}, {0, 0.2, 1.7}, {2, 2, 2}, {2, 2, 2.3}, {2.1, 2.1, 2.9}, {3.1, 3.1, 3.1},
	{3, 3, 3.3}, {1, 3.5, 3.5}, {2.1, 4, 4}, {4.1, 4.1, 4.1}, {0, 0.2, 4.3}, {0, 4.7, 4.7},
	{5.1, 5.1, 5.1}, {0, 2.8, 5.4}, {0, 0.2, 6.1}, {4.1, 6.5, 6.5}, {7.1, 7.1, 7.1}, {4.1, 7.7, 7.7},
	{4.1, 4.1, 8.8}, {3.1, 9.6, 9.6}, {4.1, 10.4, 10.4}, {4.1, 11.3, 11.3}, {9.2, 9.2, 12.8}, {0, 0, 30},
	{1, 1, 30}, {2, 2, 30}, {3, 3, 30}, {3.1, 3.3, 30}, {1, 3.5, 30}, {2.1, 4.4, 30},
	{3.1, 5.3, 30}, {4.1, 6.5, 30}, {2, 7.6, 30}, {3, 9.5, 30}, {4.1, 12.5, 30}, {4.1, 14.9, 30},
	{7.1, 22.7, 30}, {0, 30, 30}, {1, 30, 30}, {1, 30, 30}, {2, 30, 30}, {2.1, 30, 30},
	{3.1, 30, 30}, {3.1, 30, 30}, {4.1, 30, 30}, {5.1, 30, 30}, {6.1, 30, 30}, {7.1, 30, 30},
	{9.2, 30, 30}, {30, 30, 30}, {30, 30, 30}, {30, 30, 30}, {30, 30, 30}, {30, 30, 30},
}

// drawExchange returns the delays of one exchange. They were measured only at 60% loss. At other rates they come from
// a model, in which TCP repeats its handshake after 1 s and its data after 0.2 s, and doubles each wait.
func (l lossy) drawExchange() [3]float64 {
	if l.percentLost.Load() == 60 {
		return lossyExchanges[l.draw(len(lossyExchanges))]
	}
	const never = 30
	retry := func(at, wait float64, isLost func() bool) float64 {
		for ; at < never && isLost(); wait *= 2 {
			at += wait
		}
		return min(at, never)
	}
	opened := retry(0, 1, func() bool { return slices.Contains([]bool{l.losesPacket(), l.losesPacket()}, true) }) // SYN, SYN-ACK
	requested := retry(opened, 0.2, l.losesPacket)
	return [3]float64{opened, requested, retry(requested, 0.2, l.losesPacket)}
}

// dialThroughLoss opens a connection that has the delays of an exchange.
func dialThroughLoss(ctx context.Context, l lossy, to netip.AddrPort, exchange [3]float64) (net.Conn, error) {
	opened, requested, replied := exchange[0], exchange[1], exchange[2]
	select {
	case <-time.After(inSeconds(opened)):
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	far, err := l.Transport.Dial(ctx, to)
	if err != nil {
		return nil, err
	}
	near, middle := net.Pipe()
	go forward(middle, far, inSeconds(requested-opened))
	go forward(far, middle, inSeconds(replied-requested))
	return near, nil
}

func inSeconds(s float64) time.Duration { return time.Duration(s * float64(time.Second)) }

// forward copies one direction of a connection, and delays its first bytes.
func forward(from, to net.Conn, delay time.Duration) {
	defer to.Close()
	for b := make([]byte, 8<<10); ; delay = 0 {
		n, err := from.Read(b)
		if err != nil {
			return
		}
		time.Sleep(delay)
		if _, err := to.Write(b[:n]); err != nil {
			return
		}
	}
}
