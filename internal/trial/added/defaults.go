package added

// DefaultsOf returns the struct with a registered addition's default settings, or nil. The caller must not change it.
func DefaultsOf(kind Kind, name string) any {
	if at := findLast(registered, kind, name); at >= 0 {
		return registered[at].defaults
	}
	return nil
}
