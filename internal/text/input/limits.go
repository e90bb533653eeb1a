package input

import (
	"fmt"
	"strings"

	"github.com/docker/go-units"
	"github.com/spf13/pflag"
)

// Limits bound what one command reads, over all its files. Zero is no limit.
type Limits struct {
	Size     Bytes // as stored
	Unpacked Bytes
	Nesting  int // of archives in archives, and of brackets where a reader checks them
}

// AddFlags adds --max-size, --max-unpacked and --max-nesting. The present values are their defaults.
func (l *Limits) AddFlags(flags *pflag.FlagSet) {
	flags.Var(&l.Size, "max-size", "maximum total size of the input files")
	flags.Var(&l.Unpacked, "max-unpacked", "maximum total size of the input after decompression")
	flags.IntVar(&l.Nesting, "max-nesting", l.Nesting, "maximum nesting depth of archives and JSON")
}

// LimitError says that input is past a limit, and names the flag that raises it.
type LimitError struct {
	File string
	What string // "is larger than 1GB"
	Flag string // "--max-size"
}

func (e *LimitError) Error() string {
	return fmt.Sprintf("%s: %s; use %s to raise the limit", e.File, e.What, e.Flag)
}

func (l Limits) checkSize(file string, size int64) error {
	if l.Size > 0 && size > int64(l.Size) {
		return &LimitError{file, fmt.Sprintf("the input is larger than %s", l.Size), "--max-size"}
	}
	return nil
}

func (l Limits) checkUnpacked(file string, size int64) error {
	if l.Unpacked > 0 && size > int64(l.Unpacked) {
		return &LimitError{file, fmt.Sprintf("the input unpacks to more than %s", l.Unpacked), "--max-unpacked"}
	}
	return nil
}

// CheckNesting returns a [*LimitError] if depth is past the limit.
func (l Limits) CheckNesting(file string, depth int) error {
	if l.Nesting > 0 && depth > l.Nesting {
		return &LimitError{file, fmt.Sprintf("is nested more than %d levels deep", l.Nesting), "--max-nesting"}
	}
	return nil
}

// Bytes is a size. As a flag it reads 500MB, 2G or 1.5GiB; all are powers of 1024.
type Bytes int64

// The units of [Bytes].
const (
	KB Bytes = 1 << (10 * (iota + 1))
	MB
	GB
	TB
)

func (b Bytes) String() string { return units.BytesSize(float64(b)) }

// Set implements [pflag.Value].
func (b *Bytes) Set(text string) error {
	size, err := units.RAMInBytes(strings.TrimRight(text, "iI"))
	if err != nil || size < 1 || size >= 1<<60 {
		return fmt.Errorf("%q is not a valid size; use a value such as 500MB or 2GB", text)
	}
	*b = Bytes(size)
	return nil
}

// Type implements [pflag.Value].
func (*Bytes) Type() string { return "size" }
