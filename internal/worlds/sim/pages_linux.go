package sim

import (
	"os"
	"syscall"
	"unsafe"
)

// inLargePages makes a slice that is read all over. Among a million members, finding the page
// of 4 kB that one lies in takes as long as reading it.
func inLargePages[T any](n int) []T {
	all := make([]T, n)
	first := unsafe.Pointer(unsafe.SliceData(all))
	if size := n * int(unsafe.Sizeof(all[0])); size >= 4<<20 {
		page := os.Getpagesize()
		memory := unsafe.Slice((*byte)(first), size)[-uintptr(first)%uintptr(page):]
		memory = memory[:len(memory)/page*page]
		// A refusal costs only time. Small pages that an earlier trial has left are given back: they
		// hold zeros, as the new ones will.
		_ = syscall.Madvise(memory, syscall.MADV_HUGEPAGE)
		_ = syscall.Madvise(memory, syscall.MADV_DONTNEED)
	}
	return all
}
