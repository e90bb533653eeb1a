package report

import "cmp"

// Write writes a site whose pages are whole.
func (s Site) Write(dir string, o Options) error {
	draft, err := s.Begin(dir, o)
	if err != nil {
		return err
	}
	for _, place := range draft.Lacking {
		err = cmp.Or(err, draft.Add(place, s.Pages[place]))
	}
	return draft.Finish(err)
}
