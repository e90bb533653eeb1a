package wire

import (
	"encoding/binary"
	"math/bits"
)

// packer writes the bytes that compress/lzw does. That one clears a table of 64 kB for
// every message; here the table is as large as the message needs.
type packer struct {
	out []byte
	// codes are of sequences, by the code of all but the last byte and that byte. An entry is
	// prefix<<20 | byte<<12 | code; 0 is none. Collisions go to the next place.
	codes [2 << codeWidth]uint32
}

const (
	codeWidth = 12                // of the longest codes, in bits
	clearCode = 1 << literalWidth // forgets all sequences
	endCode   = clearCode + 1
	lastCode  = 1<<codeWidth - 1 // is never given to a sequence
)

func (p *packer) pack(plain []byte) {
	// A sequence is added for each byte at most, and few places are taken: collisions cost more than clearing.
	codes := p.codes[:min(len(p.codes), 4<<bits.Len(uint(len(plain))))]
	clear(codes)
	out := bitWriter{out: p.out[:0]}
	width, last := literalWidth+1, uint32(endCode) // of the code last given
	out.write(clearCode, width)
	for at := 0; at < len(plain); {
		// The longest sequence that has a code, and its place among codes with one more byte.
		prefix := uint32(plain[at])
		var key, place uint32
	search:
		for at++; at < len(plain); at++ {
			key = prefix<<8 | uint32(plain[at])
			place = key * 0x9E3779B1 >> 16
			for {
				place &= uint32(len(codes) - 1)
				entry := codes[place]
				if entry == 0 {
					break search
				}
				if entry>>codeWidth == key {
					prefix = entry & lastCode
					break
				}
				place++
			}
		}
		out.write(prefix, width)
		last++
		width = bits.Len32(last)
		switch {
		case last == lastCode:
			out.write(clearCode, width)
			width, last = literalWidth+1, endCode
			clear(codes)
		case at < len(plain):
			codes[place] = key<<codeWidth | last
		}
	}
	out.write(endCode, width)
	p.out = out.end()
}

// bitWriter writes numbers of any width, the least significant bits first.
type bitWriter struct {
	out    []byte
	begun  uint64 // the bits that fill no byte yet
	filled int
}

func (w *bitWriter) write(number uint32, width int) {
	w.begun |= uint64(number) << w.filled
	w.filled += width
	if w.filled >= 32 {
		w.out = binary.LittleEndian.AppendUint32(w.out, uint32(w.begun))
		w.begun >>= 32
		w.filled -= 32
	}
}

// end fills up the last byte with zeros.
func (w *bitWriter) end() []byte {
	for ; w.filled > 0; w.filled -= 8 {
		w.out = append(w.out, byte(w.begun))
		w.begun >>= 8
	}
	return w.out
}
