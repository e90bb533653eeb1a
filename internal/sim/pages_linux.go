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
		unaligned := -uintptr(first) % uintptr(os.Getpagesize())
		_ = syscall.Madvise(unsafe.Slice((*byte)(first), size)[unaligned:], syscall.MADV_HUGEPAGE) // a refusal costs only time
	}
	return all
}
