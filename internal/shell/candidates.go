package shell

import (
	"github.com/swimlab/swimlab/internal/shell/link"
	"github.com/swimlab/swimlab/swim"
)

// ReturnCandidates lets any node reuse the slice that a [swim.Choice] was given. The Choice must neither keep the
// slice nor return a part of it.
func ReturnCandidates(candidates []swim.ID) { link.ReturnBuffer(candidates) }
