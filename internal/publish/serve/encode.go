package serve

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"reflect"
)

// track is one named array of a replay: a slice of float32, uint32, uint16 or uint8.
type track struct {
	name   string
	values any
}

var trackTypes = map[reflect.Kind]string{reflect.Float32: "f32", reflect.Uint32: "u32", reflect.Uint16: "u16", reflect.Uint8: "u8"}

// trackEntry is how a replay's header lists a track.
type trackEntry struct {
	Name string `json:"name"`
	Type string `json:"type"` // f32, u32, u16 or u8
	Len  int    `json:"len"`
}

// encode writes a replay as a page can read it without parsing numbers, all of it
// little-endian and every track at a multiple of four bytes:
//
//	length of the header, uint32 | header, JSON padded with spaces | track | track | …
//
// The header is {"replay": head, "tracks": [{name, type, len}, …]}, tracks in order.
func encode(head any, tracks []track) ([]byte, error) {
	var body bytes.Buffer
	entries := make([]trackEntry, len(tracks))
	for i, t := range tracks {
		v := reflect.ValueOf(t.values)
		entries[i] = trackEntry{t.name, trackTypes[v.Type().Elem().Kind()], v.Len()}
		if err := binary.Write(&body, binary.LittleEndian, t.values); err != nil {
			return nil, err
		}
		body.Write(make([]byte, -body.Len()&3))
	}
	header, err := json.Marshal(struct {
		Replay any          `json:"replay"`
		Tracks []trackEntry `json:"tracks"`
	}{head, entries})
	if err != nil {
		return nil, err
	}
	for len(header)%4 != 0 {
		header = append(header, ' ')
	}
	out := binary.LittleEndian.AppendUint32(make([]byte, 0, 4+len(header)+body.Len()), uint32(len(header)))
	out = append(out, header...)
	return append(out, body.Bytes()...), nil
}
