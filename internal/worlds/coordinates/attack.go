package coordinates

import (
	"math"
	"math/rand/v2"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/portable"
	"github.com/swimlab/swimlab/vivaldi"
)

// Attack is the section "system.attack": how many nodes lie, and to what end.
// Disorder, repulsion and isolation are the ends that the abstracts of Kaafar,
// Mathy, Turletti, Dabbous (LSAD 2006, CoNEXT 2006) name; how each liar goes about
// it, and the lure, are ours:
//
//	disorder   another random place in each reply, and a reply delayed at random
//	repulsion  each liar wants all others at a far place of its own: it claims to
//	           stand behind the node that asks, seen from there, and delays its
//	           reply by what pushes the node all the way
//	lure       each liar claims, always, to be at a far place of its own, and
//	           delays nothing: springs pull all others there
//	isolation  the liars agree on one far place and claim to be there to one
//	           victim; to everybody else they are honest
//	layers     the liars run the coordinate layers that the section lists
//
// A liar can claim any place and any error estimate, and knows where the node that
// asks stands. It can delay its reply, so that the round trip is measured longer
// than it is, and never shorter.
type Attack struct {
	Kind string `key:"kind"`
	// Share of the nodes that lie.
	Share float64 `key:"share" when:"kind=disorder|repulsion|lure|isolation|layers"`
	// Layers are what the liars run once the attack begins, after those of system.layers.
	Layers any `key:"layers" when:"kind=layers"`
	// Reach is how far from the origin the places lie that liars claim or want
	// others at.
	Reach time.Duration `key:"reach" when:"kind!=layers,share"`
	// Delay is the longest by which a liar delays a reply. A failure detector does
	// not wait for longer than its time-out, so more is in vain.
	Delay time.Duration `key:"delay" when:"kind=disorder|repulsion,share"`
	// ClaimedError is the error estimate that liars claim. The smaller, the more
	// they are believed.
	ClaimedError float64 `key:"claimed_error" when:"kind!=layers,share"`
	// ClaimedErrorRange has each liar draw its own claim between two bounds, uniformly on a logarithmic scale.
	// It overrides ClaimedError, and whatever the liars' layers claim.
	ClaimedErrorRange []float64 `key:"claimed_error_range" when:"share"`
}

func (p *plan) checkAttack() error {
	a := p.Attack
	switch a.Kind {
	case "none", "disorder", "repulsion", "lure", "isolation":
	case "layers":
		if a.Layers == nil {
			return &trial.KeyError{Key: "system.attack.layers", Want: "the layers that the malicious nodes run, such as [frog]"}
		}
	default:
		return &trial.KeyError{Key: "system.attack.kind", Got: a.Kind, Want: "none, disorder, repulsion, lure, isolation or layers"}
	}
	if a.Kind != "none" && a.Kind != "layers" && p.Space == "sphere" {
		return &trial.KeyError{Key: "system.attack.kind", Got: a.Kind, Want: "none or layers when system.space is sphere"}
	}
	if !(a.Share >= 0 && a.Share <= 0.9) {
		return &trial.KeyError{Key: "system.attack.share", Got: a.Share, Want: "0 to 0.9"}
	}
	if a.Reach <= 0 {
		return &trial.KeyError{Key: "system.attack.reach", Got: a.Reach, Want: `a duration over 0s, such as "500ms"`}
	}
	if a.Delay < 0 {
		return &trial.KeyError{Key: "system.attack.delay", Got: a.Delay, Want: "0s or more"}
	}
	if !(a.ClaimedError >= 0 && a.ClaimedError <= math.MaxFloat64) {
		return &trial.KeyError{Key: "system.attack.claimed_error", Got: a.ClaimedError, Want: "a finite number, 0 or more"}
	}
	if r := a.ClaimedErrorRange; r != nil && (len(r) != 2 || !(r[0] >= 1e-6 && r[0] <= r[1] && r[1] <= 100)) {
		return &trial.KeyError{Key: "system.attack.claimed_error_range", Got: r, Want: "a lower and an upper bound between 0.000001 and 100, such as [0.01, 0.5]"}
	}
	return nil
}

// reply is what a node learns from one sample: what its peer says of itself, and
// the round trip as measured.
type reply struct {
	place    vivaldi.Coordinate
	estimate float64
	rtt      time.Duration
}

// liars is an attack under way.
type liars struct {
	Attack
	config vivaldi.Config
	is     []bool
	count  int
	victim int                  // of an isolation, an honest node
	wanted []vivaldi.Coordinate // where each liar wants others to be
	claims []float64            // the error estimate that each liar claims
	rng    *rand.Rand
}

func newLiars(a Attack, config vivaldi.Config, n int, rng *rand.Rand) *liars {
	l := &liars{Attack: a, config: config, is: make([]bool, n), wanted: make([]vivaldi.Coordinate, n), rng: rng}
	order := rng.Perm(n)
	l.victim = order[0]
	if a.Kind != "none" {
		l.count = min(int(math.Round(a.Share*float64(n))), n-1) // The victim is honest.
	}
	l.claims = make([]float64, n)
	agreed := l.farPlace()
	for _, i := range order[1 : 1+l.count] {
		l.is[i], l.claims[i] = true, l.drawClaim()
		l.wanted[i] = l.farPlace()
		if a.Kind == "isolation" {
			l.wanted[i] = agreed
		}
	}
	return l
}

func (l *liars) drawClaim() float64 {
	r := l.ClaimedErrorRange
	if r == nil {
		return l.ClaimedError
	}
	return r[0] * portable.Exp(float64(l.rng.Float64()*portable.Log(r[1]/r[0])))
}

// lie turns the honest reply of a liar into another. at is where the node that
// asks stands, and estimate its error estimate.
func (l *liars) lie(from, to int, at vivaldi.Coordinate, estimate float64, honest reply) reply {
	switch {
	case l.Kind == "disorder":
		return reply{l.anyPlace(), l.claims[from], honest.rtt + time.Duration(l.rng.Float64()*float64(l.Delay))}
	case l.Kind == "repulsion":
		return l.push(at, l.wanted[from], estimate, l.claims[from], honest)
	case l.Kind == "lure", l.Kind == "isolation" && to == l.victim:
		return reply{l.wanted[from], l.claims[from], honest.rtt}
	case l.Kind == "layers" && l.ClaimedErrorRange != nil:
		honest.estimate = l.claims[from]
	}
	return honest
}

// behind is how far behind its victim, in seconds, a liar claims to stand: a push
// goes into the victim's height by the share that heights have in the distance, so
// it should not be close, and leave room for a round trip that is longer.
const behind = 0.1

// push has the node at a place move towards another: a spring that is longer than
// it should be pushes away from its other end.
func (l *liars) push(at, wanted vivaldi.Coordinate, estimate, claim float64, honest reply) reply {
	direction, far := between(at, wanted)
	fake := vivaldi.Coordinate{Dimensions: at.Dimensions}
	for d := range at.Dimensions {
		fake.Vec[d] = at.Vec[d] - float64(behind*direction[d])
	}
	if l.config.Space.HasHeight() {
		fake.Height = l.config.HeightFloor.Seconds()
	}
	// One sample moves the node by delta times what the round trip exceeds the
	// distance by; ask for no more than the whole way.
	delta := l.config.Cc
	if sum := estimate + claim; sum > 0 {
		delta *= estimate / sum
	}
	excess := l.Delay
	if delta > 0 {
		excess = min(excess, seconds(far/delta))
	}
	ask := seconds(behind+at.Height+fake.Height) + excess
	return reply{fake, claim, min(max(ask, honest.rtt), honest.rtt+l.Delay)}
}

// anyPlace is drawn evenly from a cube around the origin.
func (l *liars) anyPlace() vivaldi.Coordinate {
	c := vivaldi.Coordinate{Dimensions: l.config.Space.Dimensions()}
	for d := range c.Dimensions {
		c.Vec[d] = l.Reach.Seconds() * (2*float64(l.rng.Float64()) - 1)
	}
	if l.config.Space.HasHeight() {
		c.Height = l.config.HeightFloor.Seconds()
	}
	return c
}

// farPlace lies Reach away from the origin, in a direction drawn evenly.
func (l *liars) farPlace() vivaldi.Coordinate {
	c := vivaldi.Coordinate{Dimensions: l.config.Space.Dimensions()}
	for d := range c.Dimensions {
		c.Vec[d] = l.rng.NormFloat64()
	}
	direction, _ := between(vivaldi.Coordinate{Dimensions: c.Dimensions}, c)
	for d := range c.Dimensions {
		c.Vec[d] = l.Reach.Seconds() * direction[d]
	}
	if l.config.Space.HasHeight() {
		c.Height = l.config.HeightFloor.Seconds()
	}
	return c
}

// seconds is s seconds, or the longest Duration if that is less.
func seconds(s float64) time.Duration {
	if !(s < float64(math.MaxInt64)/1e9) {
		return math.MaxInt64
	}
	return time.Duration(s * 1e9)
}
