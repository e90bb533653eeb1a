package wire

// Versions are what a member understands and speaks: of memberlist's protocol (P)
// and of the application's, which memberlist calls the delegate (D). A member tells
// them in every alive message and row of a list, as 6 bytes.
//
// What a member can do is read from PMax: 3 is pings over streams, 4 nacks, 5
// checksums. What is spoken stays 2.
type Versions struct{ PMin, PMax, PCur, DMin, DMax, DCur uint8 }

// Versions as programs send them. A member must send those of the group it is in:
// one with the other family's is refused, and one that gossip brought in without
// being asked makes every push/pull in the group fail until it is gone.
var (
	// MemberlistVersions are those of memberlist without a delegate, and so of
	// Alertmanager.
	MemberlistVersions = Versions{PMin: 1, PMax: 5, PCur: 2}
	// SerfVersions are those of Serf.
	SerfVersions = Versions{PMin: 1, PMax: 5, PCur: 2, DMin: 2, DMax: 5, DCur: 5}
	// ConsulVersions are those of Consul.
	ConsulVersions = Versions{PMin: 1, PMax: 5, PCur: 2, DMin: 2, DMax: 5, DCur: 4}
)

// Bytes gives the 6 bytes of a Vsn field.
func (v Versions) Bytes() []byte { return []byte{v.PMin, v.PMax, v.PCur, v.DMin, v.DMax, v.DCur} }

// ParseVersions reads a Vsn field. As memberlist does, it takes a shorter one for
// one that speaks version 0 of everything, which is not [Versions.Valid].
func ParseVersions(vsn []byte) Versions {
	if len(vsn) < 6 {
		return Versions{}
	}
	return Versions{vsn[0], vsn[1], vsn[2], vsn[3], vsn[4], vsn[5]}
}

// Valid reports whether memberlist does not ignore an alive message with these
// versions. It may accept one that has no versions at all.
func (v Versions) Valid() bool { return v.PMin > 0 && v.PMin <= v.PMax }

// UnderstandsCRC reports whether a packet to the member may have a checksum.
func (v Versions) UnderstandsCRC() bool { return v.PMax >= 5 }

// UnderstandsNack reports whether the member sends nacks and can be sent them.
func (v Versions) UnderstandsNack() bool { return v.PMax >= 4 }

// UnderstandsStreamPing reports whether the member answers pings over a stream.
func (v Versions) UnderstandsStreamPing() bool { return v.PMax >= 3 }
