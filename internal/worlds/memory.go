package worlds

import (
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/preset"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds/coordinates"
	"github.com/swimlab/swimlab/vivaldi"
)

// bytesPerPair is what a member keeps of each other member, where each has a list of its own.
// Gossip has 20 bytes in slices that grow, and copies of its counters in flight.
var bytesPerPair = map[string]int64{"swim": 12, "heartbeat": 8, "gossip": 36}

// monitorBytesPerPair is what heartbeats add with monitors: an incarnation, a heartbeat's number, and a copy of the list.
const monitorBytesPerPair = 20

// bytesPerMember is a low estimate of all else.
const bytesPerMember = 400

// Memory estimates the bytes that a trial's members or nodes take, or returns 0 if it can't tell.
func (w *Simulation) Memory(spec trial.Spec) int64 {
	_, spec, err := w.prepare(spec)
	if err != nil {
		return 0
	}
	if w.isVivaldi(spec) {
		return coordinates.World{Open: w.open}.Memory(spec)
	}
	var s *scenario.Scenario
	protocol, _ := spec.System["protocol"].(string)
	if slices.Contains(added.Names(added.AProtocol), protocol) {
		s, _ = scenario.DecodeGroup(spec, added.DetectorOf(protocol)())
	} else if protocol == "swim" {
		s, _ = scenario.Decode(spec)
	}
	if s == nil {
		return 0
	}
	listed := int64(s.System.Members)
	if protocol == "swim" && s.System.SharesRoster() {
		listed = 0 // The shared roster has only the initial members.
	}
	for _, f := range s.Faults {
		if f.Join != nil { // Restarts and churn replace members, so they don't lengthen a list.
			listed += int64(f.Join.Members)
		}
	}
	perPair := bytesPerPair[protocol]
	if monitors, _ := spec.System["monitors"].(map[string]any); protocol == "heartbeat" && len(monitors) > 0 {
		perPair += monitorBytesPerPair
	}
	return int64(s.Capacity())*(bytesPerMember+perPair*listed) + coordinateBytes(s)
}

// coordinateBytes estimates the memory of a cluster's coordinates, and of the metrics that evaluate them.
func coordinateBytes(s *scenario.Scenario) int64 {
	measures := func(part string) bool {
		return slices.ContainsFunc(s.Measure, func(name string) bool { return strings.Contains(name, part) })
	}
	n := s.Capacity()
	if s.System.Coordinates == nil {
		if wire := s.System.Wire; wire.CarriesCoordinates() && wire.CompressEvery <= 1 && measures("bytes") {
			return int64(n) * preset.MemberBytes(vivaldi.Serf(), n) // to fill the acks whose sizes are measured
		}
		return 0
	}
	each := preset.MemberBytes(s.System.Coordinates.Config(), n)
	if measures("dedicated_") {
		each *= 2
	}
	if measures("_error") {
		each += 4 * int64(n) // a number for each pair
	}
	return int64(n) * each
}
