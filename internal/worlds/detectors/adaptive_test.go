package detectors

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

const latest = 100

// With a threshold of φ, a heartbeat is later than the time-out with probability 10^-φ, if
// gaps are as they were assumed to be.
func TestPhiIsThePowerOfTenOfAMistake(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for phi, tolerance := range map[float64]float64{1: 0.05, 2: 0.2, 3: 0.6} { // the window's own error counts more far out
		rule, p := timeout{z: standardDeviations(phi), fixed: time.Hour, latest: latest}, peer{last: 1}
		now, mistakes := time.Duration(1), 0
		const heartbeats = 400_000
		due := time.Duration(0)
		for i := range heartbeats {
			now += time.Duration((100 + 10*random.NormFloat64()) * float64(time.Millisecond))
			if i > latest && now > due {
				mistakes++
			}
			due = rule.after(now, i, &p)
		}
		want := map[float64]float64{1: 0.1, 2: 0.01, 3: 0.001}[phi]
		assert.InEpsilon(t, want, float64(mistakes)/heartbeats, tolerance, "φ = %v", phi)
	}
}

// Chen, Toueg, Aguilera: with a heartbeat a second, 1 % loss and delays that are exponential
// with a mean of 20 ms, mistakes are some 101 s apart when a crash is to be detected within
// 1.5 s, and 10,100 s when it may take 2.5 s: then two heartbeats in a row must be lost.
func TestChensMistakesComeAsOftenAsTheirClosedFormSays(t *testing.T) {
	for bound, want := range map[time.Duration]float64{1500 * time.Millisecond: 101, 2500 * time.Millisecond: 10_100} {
		random := rand.New(rand.NewPCG(2, 2))
		const mean = 20 * time.Millisecond
		rule := timeout{margin: bound - time.Second - mean, period: time.Second, fixed: time.Hour, latest: latest}
		var p peer
		due := time.Hour
		mistakes, seconds := 0, 2_000_000
		for i := 1; i <= seconds; i++ {
			if random.Float64() < 0.01 {
				continue
			}
			now := time.Duration(i)*time.Second + time.Duration(random.ExpFloat64()*float64(mean))
			if now > due {
				mistakes++
			}
			due = rule.after(now, i, &p)
		}
		assert.InEpsilon(t, want, float64(seconds)/float64(mistakes), 0.15, "%v", bound)
	}
}

func TestPhiAccusesNobodyWhoseHeartbeatsAreExact(t *testing.T) {
	rule, p := timeout{z: standardDeviations(8), fixed: time.Hour, latest: latest}, peer{}
	for i := 1; i < 2*few; i++ {
		now := time.Duration(i) * time.Second
		assert.Greater(t, rule.after(now, i, &p), now+time.Second)
	}
}
