package differential

import (
	"fmt"
	"net/netip"
	"slices"
	"sync"
	"time"
)

// scenario is something that happens to a cluster that was whole and quiet.
type scenario struct {
	name string
	play func(*fleet)
}

var deploys = []scenario{
	{"Replacement", replaceAll},
	{"Restart, same address", restartAll(true)},
	{"Restart, new address", restartAll(false)},
	{"Scale down and up", scaleDownAndUp},
}

var scenarios = slices.Concat(deploys, []scenario{{"30% loss", losePackets(30)}, {"60% loss", losePackets(60)}})

// aftermath is how long a deploy is watched after its last step. It gives every member time for a periodic push/pull.
const aftermath = time.Minute

// stagger runs a step for each process in its own goroutine, and waits for all of them. The steps begin at
// regular intervals, each with a random delay of up to 200 ms, so that they don't keep in step with a gossip timer.
func (f *fleet) stagger(processes []*process, interval time.Duration, step func(*process)) {
	var steps sync.WaitGroup
	for i, p := range processes {
		var jitter time.Duration
		f.change(func() { jitter = time.Duration(f.rng.Int64N(int64(200 * time.Millisecond))) })
		steps.Go(func() {
			time.Sleep(time.Duration(i)*interval + jitter)
			step(p)
		})
	}
	steps.Wait()
}

// rollOut gives each member its turn, one every 5 s. Above ten members the turns overlap, so that all begin within 50 s.
func (f *fleet) rollOut(step func(*process)) {
	all := f.processes()
	f.stagger(all, min(5*time.Second, 50*time.Second/time.Duration(len(all))), step)
	time.Sleep(aftermath)
}

func successorName(old *process) string { return fmt.Sprint(old.name, "b") }

// replaceAll has a member with a new name join, and the old one leave 2 s later.
func replaceAll(f *fleet) {
	f.rollOut(func(old *process) {
		f.start(successorName(old), netip.AddrPort{})
		time.Sleep(2 * time.Second)
		f.retire(old)
	})
}

// restartAll has each member leave, and start again under its name 3 s after it began to leave.
func restartAll(keepsAddress bool) func(*fleet) {
	return func(f *fleet) {
		f.rollOut(func(old *process) {
			back := time.Now().Add(3 * time.Second)
			f.retire(old)
			time.Sleep(time.Until(back))
			var at netip.AddrPort
			if keepsAddress {
				at = old.host.Addr()
			}
			f.start(old.name, at)
		})
	}
}

// scaleDownAndUp has half of the members leave at once, and as many new ones join 10 s later.
func scaleDownAndUp(f *fleet) {
	all := f.processes()
	half := all[:len(all)/2]
	f.stagger(half, 0, f.retire)
	time.Sleep(10 * time.Second)
	f.stagger(half, 0, func(old *process) { f.start(successorName(old), netip.AddrPort{}) })
	time.Sleep(aftermath)
}

// losePackets drops packets for two minutes, during which all members keep running.
func losePackets(percent int64) func(*fleet) {
	return func(f *fleet) {
		f.weather.percentLost.Store(percent)
		time.Sleep(2 * time.Minute)
	}
}
