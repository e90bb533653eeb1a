package datasets

import (
	"io/fs"
	"testing/fstest"
)

// Supplier has sets that lie in no directory, such as those that the command imports from a workspace's files. Its methods
// must be safe for concurrent use.
type Supplier interface {
	// Names lists its sets.
	Names() []string
	// Supply returns a set's files, as [Encode] gives them, or the reason why it can't. Both are nil if the name isn't its own.
	Supply(name string) (map[string][]byte, error)
}

// WithSupplier returns a store that also has the supplier's sets. It never reads a copy of one from its directories, even if
// the supplier fails.
func (s *Store) WithSupplier(supplier Supplier) *Store {
	with := NewStore(s.cache, s.dirs...)
	with.neverFetches, with.bare, with.supplier = s.neverFetches, s.bare, supplier
	return with
}

// Supplier returns the store's supplier, or nil.
func (s *Store) Supplier() Supplier { return s.supplier }

// supply is [Supplier.Supply] as a file system.
func (s *Store) supply(name string) (fs.FS, error) {
	if s.supplier == nil {
		return nil, nil
	}
	files, err := s.supplier.Supply(name)
	if files == nil {
		return nil, err
	}
	in := fstest.MapFS{}
	for file, data := range files {
		in[file] = &fstest.MapFile{Data: data}
	}
	return in, nil
}
