package define

// An extension that states no version has version 1. Up to release 907882e7 it had its base's, which
// locks, the names of superseded files and addresses such as mine/x@4 may still have. Those keep their meaning.

func (d *Definition) statesVersion() bool { return place(d.doc.root, "version") >= 0 }

// formerVersion is the version that those releases gave the definition.
func (d *Definition) formerVersion() int {
	if d.base == nil || d.statesVersion() {
		return d.Version
	}
	return d.base.formerVersion()
}

// HasVersion says whether an address with this version may mean the definition.
func (d *Definition) HasVersion(version int) bool {
	return version == d.Version || version == d.formerVersion()
}

// keepFiledVersion gives an extension its former version where superseded files count on that.
func (d *Definition) keepFiledVersion() {
	if d.formerVersion() == d.Version {
		return
	}
	if _, filed := placeOf(d.File()); filed == d.formerVersion() || filed == 0 && len(d.OlderVersions()) > 0 {
		d.Version = d.formerVersion()
	}
}

// KeepLockedVersion gives an extension that states no version the one that it was published with.
// locked is asked only then, and returns 0 for an experiment that was never published.
func (d *Definition) KeepLockedVersion(locked func(id string) int) {
	if d.base != nil && !d.statesVersion() && !d.old {
		d.Version = max(d.Version, locked(d.ID))
	}
}
