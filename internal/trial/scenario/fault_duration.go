package scenario

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
)

// randomDuration is a fault's `for` key when it is a range, as in `partition: {members: 7, for: {uniform: [40s, 90s]}}`.
// The definition is validated with the longest duration, and each trial then draws its own.
type randomDuration struct {
	Distribution
	entry map[string]any // the fault as the definition has it
	kind  string         // the key of the section that contains `for`
}

// readRandomDuration returns nil if the fault entry at key has a fixed duration, or none.
func readRandomDuration(key string, entry map[string]any) (*randomDuration, error) {
	for kind, value := range entry {
		section, _ := value.(map[string]any)
		given, is := section["for"].(map[string]any)
		if !is || kind == "at" {
			continue
		}
		r := &randomDuration{entry: entry, kind: kind}
		err := r.UnmarshalKey(given)
		if shortest, _, bounded := r.Span(); err != nil || !bounded || shortest == 0 {
			return nil, &trial.KeyError{
				Key: key + "." + kind + ".for", Got: given, Want: `a duration such as "60s", or a range above 0s such as {uniform: [40s, 90s]}`,
			}
		}
		return r, nil
	}
	return nil, nil
}

// entryWith returns the fault entry with a fixed duration.
func (r *randomDuration) entryWith(d time.Duration) map[string]any {
	entry, section := maps.Clone(r.entry), maps.Clone(r.entry[r.kind].(map[string]any))
	entry[r.kind], section["for"] = section, d.String()
	return entry
}

// drawFaults makes the random choices that must be known before a trial starts.
func (s *Scenario) drawFaults() (err error) {
	const durationStream = 0xd7 << 56 // far from the streams of worlds
	for i, f := range s.Faults {
		if f.duration == nil {
			continue
		}
		drawn := f.duration.Sample(rand.New(rand.NewPCG(s.Seed, durationStream+uint64(i))))
		s.Faults = slices.Clone(s.Faults) // other trials share the original
		if s.Faults[i], err = newFault(fmt.Sprintf("faults.%d", i), f.duration.entryWith(drawn)); err != nil {
			return err
		}
		s.Faults[i].lengths = f.duration.Distribution
		if err := s.resolveSitesOfFault(i); err != nil {
			return err
		}
	}
	return s.drawChurn()
}
