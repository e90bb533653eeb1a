package datasets

import (
	"errors"
	"fmt"
	"math"
	"time"
)

// KindFetched is the former name of [KindIncluded].
//
// Deprecated: Use [KindIncluded] instead.
const KindFetched = KindIncluded

// ErrExists matches an [ExistsError] in calls to [errors.Is].
//
// Deprecated: Use [errors.As] with a *[ExistsError] instead.
var ErrExists = errors.New("already exists")

// Is reports whether target is [ErrExists], for use by [errors.Is].
func (e *ExistsError) Is(target error) bool { return target == ErrExists }

// Manifest returns the descriptions of the built-in datasets.
//
// Deprecated: Use [Store.Sets], which also lists your own datasets.
func Manifest() ([]Dataset, error) { return NewStore("").Sets() }

// Dir returns the directory that holds a dataset, or an error if it has none on this machine.
//
// Deprecated: Use [Store.Folder], which returns "" for a dataset that is synthetic or hasn't been
// downloaded.
func (s *Store) Dir(name string) (string, error) {
	dir, err := s.Folder(name)
	if err == nil && dir == "" {
		err = fmt.Errorf("dataset %s has no directory on this machine; use a dataset that you imported or recorded", name)
	}
	return dir, err
}

// Verify discards the store's in-memory copy of a dataset and opens it again.
//
// Deprecated: Use [Store.Open], which validates a dataset when it first loads it.
func (s *Store) Verify(name string) (*Matrix, error) {
	s.forget(name)
	return s.Open(name)
}

// Names returns the names of all nodes, in index order.
//
// Deprecated: Call [Matrix.Name] for each index instead.
func (m *Matrix) Names() []string {
	names := make([]string, m.n)
	for i := range names {
		names[i] = m.Name(i)
	}
	return names
}

// Grid returns a matrix of n nodes on a square grid. Each round-trip time is the straight-line
// distance between two nodes, where adjacent nodes are spacing apart.
//
// Deprecated: Open the synthetic-grid dataset with [Store.Open], or build a matrix with [FromFunc].
func Grid(n int, spacing time.Duration) (*Matrix, error) {
	if n < 2 || n > MaxSynthetic || spacing <= 0 {
		return nil, fmt.Errorf("a grid of %d nodes, %v apart, is not valid; expected 2 to %d nodes and a positive spacing", n, spacing, MaxSynthetic)
	}
	columns := int(math.Ceil(math.Sqrt(float64(n))))
	return FromFunc(n, func(i, j int) time.Duration {
		dx, dy := i%columns-j%columns, i/columns-j/columns
		return time.Duration(math.Round(math.Sqrt(float64(dx*dx+dy*dy)) * float64(spacing)))
	})
}

// String returns the unit's symbol, such as "ms".
//
// Deprecated: Use string(u) instead.
func (u Unit) String() string { return string(u) }

// String returns the quantity's name, such as "rtt".
//
// Deprecated: Use string(q) instead.
func (q Quantity) String() string { return string(q) }

// ParseUnit converts "us", "ms", or "s" to a [Unit], and returns an error for an unknown unit.
//
// Deprecated: Use a constant such as [Millisecond], or the conversion Unit(text), which doesn't
// validate the text.
func ParseUnit(text string) (Unit, error) {
	if _, known := units[Unit(text)]; !known {
		return "", fmt.Errorf("%q is not a unit; expected us, ms or s", text)
	}
	return Unit(text), nil
}

// ParseQuantity converts "rtt" or "one_way" to a [Quantity], and returns an error for any other
// text.
//
// Deprecated: Use [RTT], [OneWay], or the conversion Quantity(text), which doesn't validate the
// text.
func ParseQuantity(text string) (Quantity, error) {
	if q := Quantity(text); q == RTT || q == OneWay {
		return q, nil
	}
	return "", fmt.Errorf("%q is not a quantity; expected rtt or one_way", text)
}

// Frames provides access to the time slices of a dataset that was measured repeatedly.
//
// Deprecated: Use [Store.Open] with a slice number after the name, such as "seattle99:1".
type Frames struct {
	store *Store
	name  string
	shape Shape
}

// OpenFrames returns the time slices of the named dataset, or an error if it has none.
//
// Deprecated: Use [Store.Open] with a slice number after the name, such as "seattle99:1".
func (s *Store) OpenFrames(name string) (*Frames, error) {
	set, err := s.Dataset(name)
	if err != nil {
		return nil, err
	}
	if set.Shape.Frames == 0 || set.Name != name {
		return nil, fmt.Errorf("dataset %q has no time slices; use a dataset with shape.frames, such as seattle99", name)
	}
	return &Frames{s, name, set.Shape}, nil
}

// Len returns the number of time slices.
func (f *Frames) Len() int { return f.shape.Frames }

// Nodes returns the number of nodes in each time slice.
func (f *Frames) Nodes() int { return f.shape.Nodes }

// Frame returns the round-trip times in time slice t. Slices are numbered from 1.
func (f *Frames) Frame(t int) (*Matrix, error) { return f.store.Open(fmt.Sprintf("%s:%d", f.name, t)) }

// Median returns a matrix of each pair's median round-trip time, over the slices in which the pair
// was measured.
func (f *Frames) Median() (*Matrix, error) { return f.store.Open(f.name) }
