// Package preset reads which Vivaldi the nodes of a simulation run, for all
// definitions alike: in system of the protocol vivaldi, and in system.coordinates
// of a simulated group.
package preset

import (
	"errors"
	"fmt"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/vivaldi"
)

// Vivaldi is the algorithm's part of a section. What is not given is the preset's.
type Vivaldi struct {
	// Preset names the configuration to start from: paper, serf for what
	// HashiCorp's Serf and Consul run, or recommended.
	Preset string `key:"preset"`

	Space      string        `key:"space"` // euclidean, sphere
	Dimensions int           `key:"dimensions" when:"space=euclidean"`
	Height     bool          `key:"height"`
	Radius     time.Duration `key:"radius" when:"space=sphere"`

	Rules `key:",squash" when:"method?=vivaldi"`
}

// Rules say how samples move a node. Other methods to embed a network do without.
type Rules struct {
	TimeStep         string        `key:"time_step"` // adaptive, constant
	Cc               float64       `key:"cc" when:"time_step=adaptive"`
	Ce               float64       `key:"ce"`
	Delta            float64       `key:"delta" when:"time_step=constant"`
	UnitVector       string        `key:"unit_vector" when:"height"` // full_norm, euclidean_norm
	InitialError     float64       `key:"initial_error"`             // relative: 1 is 100 %
	ErrorCap         float64       `key:"error_cap"`                 // relative
	InitialHeight    time.Duration `key:"initial_height" when:"height"`
	HeightFloor      time.Duration `key:"height_floor" when:"height"`
	FilterWindow     int           `key:"filter_window"` // h; 0 for no filter
	FilterPercentile float64       `key:"filter_percentile" when:"filter_window"`
	UpdateRule       string        `key:"update_rule"` // always, relative, energy
	UpdateWindow     int           `key:"update_window" when:"update_rule=relative|energy"`
	EpsilonR         float64       `key:"epsilon_r" when:"update_rule=relative"`
	Tau              time.Duration `key:"tau" when:"update_rule=energy"`
	AdjustmentWindow int           `key:"adjustment_window"`                 // 0 for none
	GravityRho       time.Duration `key:"gravity_rho"`                       // where the pull is 1 ms (serf: 1 s); 0s for none
	DecayNeighbours  int           `key:"decay_neighbours"`                  // 0 for none
	DecayAge         time.Duration `key:"decay_age" when:"decay_neighbours"` // how long a neighbour counts; 0s for ever
	Guards           Guards        `key:"guards"`
}

// Guards is the section "guards": which samples a node believes.
type Guards struct {
	// MaxRTT and MaxDistance refuse longer round trips and peers farther away.
	MaxRTT      time.Duration `key:"max_rtt"`
	MaxDistance time.Duration `key:"max_distance"`
	// MaxStep is the farthest that one sample moves a node; 0s for no bound.
	MaxStep time.Duration `key:"max_step"`
	// ErrorFloor is the least error estimate that a peer is credited with, so that
	// nobody gains weight by claiming to be sure.
	ErrorFloor float64 `key:"error_floor"`
	// Outlier refuses a sample whose prediction is off by more than so many times
	// the median of the node's last OutlierWindow samples; 0 refuses none.
	Outlier       float64 `key:"outlier"`
	OutlierWindow int     `key:"outlier_window" when:"outlier"`
}

var presets = map[string]func() vivaldi.MemberConfig{
	"paper": func() vivaldi.MemberConfig {
		return vivaldi.MemberConfig{Config: vivaldi.Paper(vivaldi.Euclidean(2).WithHeight())}
	},
	"serf":        vivaldi.Serf,
	"recommended": vivaldi.Recommended,
}

// VivaldiOf is the preset that a section at key names, to decode the section over
// it; the paper's, in a plane with heights, if it names none.
func VivaldiOf(key string, section map[string]any) (Vivaldi, error) {
	name := "paper"
	if given, is := section["preset"]; is {
		name = fmt.Sprint(given)
	}
	preset, known := presets[name]
	if !known {
		return Vivaldi{}, &trial.KeyError{Key: key + ".preset", Got: section["preset"], Want: "paper, serf or recommended"}
	}
	c := preset()
	v := Vivaldi{
		Preset: name, Space: "euclidean", Dimensions: c.Space.Dimensions(), Height: c.Space.HasHeight(),
		Rules: Rules{TimeStep: c.TimeStep.String(), Cc: c.Cc, Ce: c.Ce, Delta: c.Delta, UnitVector: c.UnitVector.String(),
			InitialError: c.InitialError, ErrorCap: c.ErrorCap, InitialHeight: c.InitialHeight, HeightFloor: c.HeightFloor,
			FilterWindow: c.Filter.Window, FilterPercentile: c.Filter.Percentile,
			UpdateRule: c.Updates.Rule.String(), UpdateWindow: c.Updates.Window, EpsilonR: c.Updates.EpsilonR, Tau: c.Updates.Tau,
			AdjustmentWindow: c.Adjustment.Window, GravityRho: c.Gravity.Rho,
			DecayNeighbours: c.Decay.Neighbours, DecayAge: c.Decay.MaxAge,
			Guards: Guards{
				MaxRTT: c.MaxRTT, MaxDistance: c.MaxDistance, MaxStep: c.MaxStep, ErrorFloor: c.PeerErrorFloor,
				Outlier: c.Outliers.Multiple, OutlierWindow: c.Outliers.Window,
			}},
	}
	if v.Guards.OutlierWindow == 0 {
		v.Guards.OutlierWindow = 32
	}
	return v, nil
}

// Config is the algorithm's configuration.
func (v Vivaldi) Config() vivaldi.MemberConfig {
	c := presets[v.Preset]()
	c.Space = vivaldi.Euclidean(v.Dimensions)
	if v.Space == "sphere" {
		c.Space = vivaldi.Sphere(v.Radius)
	}
	if v.Height {
		c.Space = c.Space.WithHeight()
	}
	c.TimeStep, c.UnitVector = timeSteps[v.TimeStep], unitVectors[v.UnitVector]
	c.Cc, c.Ce, c.Delta = v.Cc, v.Ce, v.Delta
	c.InitialError, c.ErrorCap = v.InitialError, v.ErrorCap
	c.InitialHeight, c.HeightFloor = v.InitialHeight, v.HeightFloor

	c.Filter.Window, c.Filter.Percentile = v.FilterWindow, v.FilterPercentile
	if v.FilterWindow > 0 {
		c.Filter.Peers = max(c.Filter.Peers, 1024)
	}
	c.Updates = vivaldi.UpdateFilterConfig{Rule: updateRules[v.UpdateRule], Window: v.UpdateWindow, EpsilonR: v.EpsilonR, Tau: v.Tau}
	c.Adjustment.Window = v.AdjustmentWindow
	c.Gravity.Rho = v.GravityRho
	if v.GravityRho != 0 && c.Gravity.Unit == 0 { // the preset has no gravity, and so no unit
		c.Gravity.Unit = time.Millisecond
	}
	c.Decay = vivaldi.DecayConfig{Neighbours: v.DecayNeighbours, MaxAge: v.DecayAge}

	g := v.Guards
	c.MaxRTT, c.MaxDistance, c.MaxStep, c.PeerErrorFloor = g.MaxRTT, g.MaxDistance, g.MaxStep, g.ErrorFloor
	c.Outliers = vivaldi.OutlierConfig{}
	if g.Outlier != 0 {
		c.Outliers = vivaldi.RefuseOutliers(g.Outlier, g.OutlierWindow)
	}
	return c
}

var (
	timeSteps   = named(vivaldi.Adaptive, vivaldi.Constant)
	unitVectors = named(vivaldi.FullNorm, vivaldi.EuclideanNorm)
	updateRules = named(vivaldi.Always, vivaldi.Relative, vivaldi.Energy)
)

func named[T fmt.Stringer](values ...T) map[string]T {
	m := map[string]T{}
	for _, v := range values {
		m[v.String()] = v
	}
	return m
}

// Check says what is wrong with a section that stands at key.
func (v Vivaldi) Check(key string) error {
	_, step := timeSteps[v.TimeStep]
	_, unit := unitVectors[v.UnitVector]
	_, rule := updateRules[v.UpdateRule]
	for _, choice := range []struct {
		key, got string
		known    bool
		want     string
	}{
		{"space", v.Space, v.Space == "euclidean" || v.Space == "sphere", "euclidean or sphere"},
		{"time_step", v.TimeStep, step, "adaptive or constant"},
		{"unit_vector", v.UnitVector, unit, "full_norm or euclidean_norm"},
		{"update_rule", v.UpdateRule, rule, "always, relative or energy"},
	} {
		if !choice.known {
			return &trial.KeyError{Key: key + "." + choice.key, Got: choice.got, Want: choice.want}
		}
	}
	err := v.Config().Validate()
	var blamed *vivaldi.ConfigError
	if !errors.As(err, &blamed) {
		return err
	}
	at, got := keyOf[blamed.Field], blamed.Got
	switch {
	case blamed.Field == "Space" && v.Space == "sphere":
		at, got = "radius", v.Radius
	case blamed.Field == "Space":
		got = v.Dimensions
	case blamed.Field == "MinRTT":
		return &trial.KeyError{Key: key + ".guards.max_rtt", Got: v.Guards.MaxRTT, Want: fmt.Sprintf("at least %v with this preset", got)}
	case at == "":
		return &trial.KeyError{Key: key, Err: err}
	}
	return &trial.KeyError{Key: key + "." + at, Got: got, Want: blamed.Want}
}

// keyOf says which key of the section sets a field of vivaldi.MemberConfig. The
// other fields are not for definitions to set.
var keyOf = map[string]string{
	"Space": "dimensions", "Cc": "cc", "Ce": "ce", "Delta": "delta",
	"InitialError": "initial_error", "ErrorCap": "error_cap", "InitialHeight": "initial_height", "HeightFloor": "height_floor",
	"Filter.Window": "filter_window", "Filter.Percentile": "filter_percentile",
	"Updates.Window": "update_window", "Updates.EpsilonR": "epsilon_r", "Updates.Tau": "tau",
	"Adjustment.Window": "adjustment_window", "Gravity.Rho": "gravity_rho", "Decay.Neighbours": "decay_neighbours", "Decay.MaxAge": "decay_age",
	"MaxRTT": "guards.max_rtt", "MaxDistance": "guards.max_distance", "MaxStep": "guards.max_step", "PeerErrorFloor": "guards.error_floor",
	"Outliers.Multiple": "guards.outlier", "Outliers.Window": "guards.outlier_window",
}

// PayloadBytes is what a coordinate adds to an ack in Serf's encoding: a version
// byte and a msgpack map of Vec, Error, Adjustment and Height, whose numbers are
// 64-bit floats. In eight dimensions that is 130 bytes.
func (v Vivaldi) PayloadBytes() int {
	const version, mapHeader, float = 1, 1, 9
	field := func(name string, value int) int { return 1 + len(name) + value }
	list := 1 + v.Dimensions*float
	if v.Dimensions > 15 {
		list += 2 // a longer header
	}
	return version + mapHeader + field("Vec", list) + field("Error", float) + field("Adjustment", float) + field("Height", float)
}

// MemberBytes estimates the memory of one [vivaldi.Member] in a simulated cluster of n, which is mostly its latency filter.
// It errs on the high side, so that the largest cluster that passes the memory check leaves room for the Go runtime.
func MemberBytes(c vivaldi.MemberConfig, n int) int64 {
	const fixed, number, perPeer, perNeighbour = 1500, 8, 70, 220
	bytes := fixed + perNeighbour*c.Decay.Neighbours + number*(c.Adjustment.Window+2*c.Outliers.Window)
	if c.Filter.Window > 1 {
		bytes += min(c.Filter.Peers, n) * (perPeer + number*c.Filter.Window)
	}
	if c.Updates.Rule != vivaldi.Always {
		bytes += 2 * c.Updates.Window * (c.Space.Dimensions() + 1) * number
	}
	return int64(bytes)
}
