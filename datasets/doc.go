// Package datasets holds round-trip times between Internet hosts: recorded ones
// of other people's measurements, and a synthetic Internet.
//
//	origin ─Fetch▶ cache ─unpack─┐
//	tables of one's own ──parse──┼▶ Matrix   one RTT for each ordered pair
//	cities.csv ───────Synthetic──┘
//
// The dataset.yaml of every set says where it comes from, how it was measured, its
// licence and its traps. What leaves the package is always a full round trip as a
// [time.Duration]: the types [Unit] and [Quantity] settle unit and direction once, when
// a table is read.
//
// A [Store] finds a set by name: in a directory of the caller (the command uses
// $REPRO_DATASETS), or in the cache where [Store.Add] and [Store.Fetch] write. The package
// holds no value that others measured: [Store.Open] fetches such a set at its first use.
//
//	store, err := datasets.Default()
//	m, err := store.Open("synthetic-internet:512:7")
//	rtt, ok := m.RTT(0, 1)
package datasets
