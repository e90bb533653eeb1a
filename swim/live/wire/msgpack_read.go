package wire

import (
	"math"
	"net/netip"
	"strings"
)

// reader reads one msgpack value. The first fault sticks: from then on every
// method gives a zero, and err says what it was.
type reader struct {
	b    []byte
	i    int
	what string // the message
	at   int    // the field being read, from 1; 0: none
	err  *Error
}

// field is a field of a message: its name, and a pointer to where its value goes; nil
// passes over the value.
type field struct {
	name string
	into any
}

// encoded is a value that is read later, if at all.
type encoded []byte

// decode reads a struct, whose fields are given in the order in which memberlist declares
// them: that counts when they come as an array.
func decode(what string, b []byte, fields ...field) error {
	r := reader{b: b, what: what}
	r.fields(fields)
	if r.err == nil {
		return nil
	}
	if r.at > 0 {
		r.err.Field = strings.Clone(fields[r.at-1].name) // a copy, or the fields would be put on the heap
	}
	return r.err
}

func (r *reader) fail(reason Reason, got any, want string) {
	if r.err == nil {
		r.err = &Error{Reason: reason, What: r.what, Got: got, Want: want}
	}
	r.i = len(r.b)
}

// take gives the next n bytes.
func (r *reader) take(n int) []byte {
	if left := len(r.b) - r.i; n > left {
		r.fail(Truncated, left, plural(n, "byte"))
		return nil
	}
	r.i += n
	return r.b[r.i-n : r.i : r.i]
}

// head takes a value's first byte and the number that goes with it. After a fault, and at
// the end, it is a nil.
func (r *reader) head() (c byte, f format, n uint64) {
	if r.i >= len(r.b) {
		r.fail(Truncated, 0, "a value")
		return mpNil, null, 0
	}
	c = r.b[r.i]
	r.i++
	h := &heads[c]
	if h.width == 0 {
		return c, h.format, uint64(h.own)
	}
	for _, x := range r.take(int(h.width)) {
		n = n<<8 | uint64(x)
	}
	return c, h.format, n
}

func (r *reader) wrong(f format, want string) { r.fail(Malformed, f.String(), want) }

// bytes reads a text or bytes, which may come as an array of numbers, too. They lie in
// the reader's input where that is possible.
func (r *reader) bytes() []byte {
	switch _, f, n := r.head(); {
	case f == null:
		return nil
	case f == text:
		return r.take(int(min(n, math.MaxInt32)))
	case f == array && r.enough(n, 1):
		s := make([]byte, n)
		for k := range s {
			s[k] = byte(r.uint(8))
		}
		return s
	case f != array:
		r.wrong(f, "a text")
	}
	return nil
}

// count reads the number of items in an array, or of pairs in a map; they can be there. A
// nil is none.
func (r *reader) count(of format) int {
	_, f, n := r.head()
	if f == null {
		return 0
	}
	if f != of {
		r.wrong(f, of.String())
	}
	values := uint64(1)
	if of == pairs {
		values = 2
	}
	if !r.enough(n, values) {
		return 0
	}
	return int(n)
}

// enough reports whether n more items of so many values can be there, each of which takes a
// byte.
func (r *reader) enough(n, values uint64) bool {
	if left := len(r.b) - r.i; n*values > uint64(left) {
		r.fail(Truncated, left, "bytes for "+plural(int(min(n*values, math.MaxInt32)), "value"))
		return false
	}
	return r.err == nil
}

// wholeNumber gives the number that goes with the first byte of a whole number, as go-msgpack
// reads it: above is true for one that only 64 unsigned bits hold.
func wholeNumber(c byte, n uint64) (v int64, above bool) {
	switch c {
	case mpInt8:
		return int64(int8(n)), false
	case mpInt16:
		return int64(int16(n)), false
	case mpInt32:
		return int64(int32(n)), false
	case mpInt64:
		return int64(n), false
	}
	if c >= mpNegative {
		return int64(int8(n)), false
	}
	return int64(n), n > math.MaxInt64
}

// uint reads a number that must fit into so many unsigned bits. A nil is 0.
func (r *reader) uint(bits uint) uint64 {
	c, f, n := r.head()
	if f != whole {
		if f != null {
			r.wrong(f, "a whole number")
		}
		return 0
	}
	switch v, above := wholeNumber(c, n); {
	case v < 0 && !above:
		r.fail(Malformed, v, "0 or more")
		return 0
	case bits < 64 && n>>bits != 0:
		r.fail(TooLarge, n, plural(int(bits), "bit"))
		return 0
	}
	return n
}

// bool reads true or false, for which 1 and 0 stand, too. A nil is false.
func (r *reader) bool() bool {
	switch c, f, _ := r.head(); c {
	case mpTrue, 1:
		return true
	case mpFalse, 0, mpNil:
	default:
		r.wrong(f, "true or false")
	}
	return false
}

// float reads a finite number that may have a fraction. A nil is 0.
func (r *reader) float() (v float64) {
	switch c, f, n := r.head(); {
	case c == mpDouble:
		v = math.Float64frombits(n)
	case c == mpFloat:
		v = float64(math.Float32frombits(uint32(n)))
	case f == whole:
		i, above := wholeNumber(c, n)
		if v = float64(i); above {
			v = float64(n)
		}
	case f != null:
		r.wrong(f, "a number")
	}
	if math.IsNaN(v) || math.IsInf(v, 0) {
		r.fail(Malformed, v, "a finite number")
	}
	return v
}

// fields reads a struct: a map from the fields' names, in any order, with any of
// them missing and others between them; or an array of the fields.
func (r *reader) fields(fields []field) {
	_, f, n := r.head()
	switch {
	case f == null:
		return
	case f == array && r.enough(n, 1):
		for k := range n {
			if k < uint64(len(fields)) {
				r.set(fields, int(k))
			} else {
				r.skip()
			}
		}
		return
	case f != pairs:
		r.wrong(f, "a map or an array")
	}
	if !r.enough(n, 2) {
		return
	}
	next := 0 // where the field is if they are in the order expected
	for ; n > 0 && r.err == nil; n-- {
		key := r.bytes()
		if len(key) == 0 { // go-msgpack trips over it
			r.fail(Malformed, "an empty key", "a field's name")
			return
		}
		k := index(fields, key, next)
		if k < 0 {
			r.skip()
			continue
		}
		next = k + 1
		r.set(fields, k)
	}
}

// index finds a key among fields, beginning at from.
func index(fields []field, key []byte, from int) int {
	for k := range fields {
		if k += from; k >= len(fields) {
			k -= len(fields)
		}
		if fields[k].name == string(key) {
			return k
		}
	}
	return -1
}

// set reads the value of a field.
func (r *reader) set(fields []field, k int) {
	r.at = k + 1
	switch p := fields[k].into.(type) {
	case nil:
		r.skip()
	case *[]byte:
		*p = r.bytes()
	case *encoded:
		start := r.i
		r.skip()
		*p = r.b[start:r.i:r.i]
	case *uint32:
		*p = uint32(r.uint(32))
	case *uint16:
		*p = uint16(r.uint(16))
	case *uint64:
		*p = r.uint(64)
	case *State:
		*p = State(r.uint(8))
	case *bool:
		*p = r.bool()
	case *netip.Addr:
		*p = r.ip()
	case *float64:
		*p = r.float()
	case *int: // a number of things that follow on a stream
		if n := r.uint(64); n > 2*MaxStream { // the largest Options.MaxStream
			r.fail(TooLarge, n, "at most "+decimal(2*MaxStream))
		} else {
			*p = int(n)
		}
	case *[Dimensions]float64:
		if n := r.count(array); n != Dimensions {
			r.fail(Malformed, plural(n, "dimension"), decimal(Dimensions))
		}
		for i := range p {
			p[i] = r.float()
		}
	}
	if r.err == nil {
		r.at = 0
	}
}

// skip passes over one value, however deep: it only counts what is still to come.
func (r *reader) skip() {
	s := scanner{b: r.b, i: r.i}
	done, short := s.run()
	switch {
	case s.bad:
		r.wrong(unknown, "a value")
	case !done:
		r.fail(Truncated, len(r.b)-r.i, "at least "+plural(short, "byte")+" more")
	default:
		r.i = s.i
	}
}

// scanner finds the end of a value without recursion. It can be continued when
// more of the input is there.
type scanner struct {
	b       []byte
	i       int  // all before it is passed
	pending int  // values still to come, beside the one that begins
	started bool // pending counts
	bad     bool // the byte at i begins no value
}

// run goes on to the end of the value. If that is not in b, it says how many bytes
// there must be at least beyond what is.
func (s *scanner) run() (done bool, short int) {
	const most = 1 << 30 // more than any input has, and less than 32 bits hold
	if !s.started {
		s.started, s.pending = true, 1
	}
	for s.pending > 0 {
		left := len(s.b) - s.i
		if left == 0 {
			return false, s.pending
		}
		h := heads[s.b[s.i]]
		if h.format == unknown {
			s.bad = true
			return false, 0
		}
		size := 1 + int(h.width)
		if size > left {
			return false, size - left
		}
		n := uint64(h.own)
		for _, x := range s.b[s.i+1 : s.i+size] {
			n = n<<8 | uint64(x)
		}
		items := 0
		switch many := int(min(n, most/2)); h.format {
		case text:
			size += many
		case extension:
			size += many + 1 // its type
		case array:
			items = many
		case pairs:
			items = 2 * many
		}
		if size > left {
			return false, size - left
		}
		s.i += size
		s.pending = min(s.pending-1+items, most)
	}
	return true, 0
}
