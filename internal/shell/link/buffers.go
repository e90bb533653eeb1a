package link

import (
	"slices"
	"sync"
)

// buffers holds the lists of candidates that nobody uses anymore. Such a list is as long as the cluster is large,
// and a member needs one for each failed ping, so all members share them.
var buffers sync.Pool

// TakeBuffer returns an empty slice with room for size elements. The caller owns it, and needn't return it.
func TakeBuffer[ID any](size int) []ID {
	if buffer, isFree := buffers.Get().(*[]ID); isFree {
		return slices.Grow((*buffer)[:0], size)
	}
	return make([]ID, 0, size)
}

// ReturnBuffer lets [TakeBuffer] reuse a slice. The caller must not use it afterward.
func ReturnBuffer[ID any](buffer []ID) { buffers.Put(&buffer) }
