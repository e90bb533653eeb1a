package scenario

import (
	"errors"
	"fmt"
	"maps"

	"github.com/swimlab/swimlab/internal/trial"
)

// Part is an entry of system.mixed: so many of the first members start from another preset, or run other layers
// than system.layers. The section's other keys hold for them, too. A process that joins or is restarted runs the group's own preset, so
// restarting the members one by one is a rolling upgrade.
type Part struct {
	Members int    `key:"members"`
	Preset  string `key:"preset"`
	Layers  any    `key:"layers"`
	// System is what these members run.
	System *System `key:"-"`
}

// PartOf is the place in Mixed of the part that a member begins in; -1 if it is in none.
func (s *System) PartOf(id int) int {
	for i, part := range s.Mixed {
		if id -= part.Members; id < 0 {
			return i
		}
	}
	return -1
}

// readMixed reads the section once more for each part, from the part's preset.
func (s *System) readMixed(section map[string]any) error {
	left := s.Members
	for i := range s.Mixed {
		part, key := &s.Mixed[i], fmt.Sprintf("system.mixed.%d", i)
		if part.Members < 0 || part.Members > left {
			return &trial.KeyError{Key: key + ".members", Got: part.Members, Want: fmt.Sprintf("0 to %d, which is what is left of the %d members", left, s.Members)}
		}
		left -= part.Members
		if part.Preset == "" && part.Layers != nil {
			part.Preset = s.Preset
		}
		if _, known := findPreset(part.Preset); !known {
			return &trial.KeyError{Key: key + ".preset", Got: quoted(part.Preset), Want: oneOfPresets()}
		}
		own := maps.Clone(section)
		own["preset"] = part.Preset
		delete(own, "mixed")
		part.System = &System{}
		if err := part.System.Read(own); err != nil {
			return &trial.KeyError{Key: key + ".preset", Err: fmt.Errorf("with %s, %w", part.Preset, err)}
		}
		if part.Layers != nil {
			part.System.Layers = part.Layers
			if err := part.System.readLayers(key + ".layers"); err != nil {
				return err
			}
		}
		switch {
		case part.System.Precedence != s.Precedence:
			return &trial.KeyError{Key: key + ".preset", Err: errors.New("its members order updates in another way than the group's"), Want: "a preset with precedence " + s.Precedence}
		case part.System.ProtocolPeriod != s.ProtocolPeriod || part.System.StreamTimeout != s.StreamTimeout:
			return &trial.KeyError{Key: key + ".preset", Err: errors.New("its protocol period or stream timeout is not the group's"), Want: "system.protocol_period and system.stream_timeout given for all"}
		}
	}
	return nil
}
