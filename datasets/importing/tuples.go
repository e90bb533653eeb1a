package importing

import (
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/swimlab/swimlab/internal/text/shellword"
)

// checkTuples sets w.err for an array of arrays such as [[1, 8.1], [2, 8.3]]. The inner arrays could be batches of RTTs, or each
// hold one RTT beside a timestamp or sample number.
func (w *walker) checkTuples(list gjson.Result, at place) {
	first := firstOf(elements(list))
	width := len(scalars(first))
	if width < 2 || len(at.keys)+len(at.fields) == 0 {
		return
	}
	var path string
	for document := range w.documents {
		path += pathTo(document, list.Index, at.keys[max(len(at.keys)-2, 0):])
	}
	w.err = w.errorf(0, "can't tell which numbers in lists such as %s are RTTs; use --path %s for the second (0 is the first), or --path %s for all",
		short(first.Raw), shellword.Quote(path+"*.1"), shellword.Quote(path+"*.*"))
}

// pathTo returns the steps of --path from v to the value at an offset, each followed by a dot. nodes are the keys on the way that
// name the source, if any, and the destination.
func pathTo(v gjson.Result, offset int, nodes []string) string {
	all := children(v)
	at := slices.IndexFunc(all, func(m member) bool { return m.value.Index <= offset && offset < m.value.Index+len(m.value.Raw) })
	if at < 0 {
		return ""
	}
	step := strings.ReplaceAll(all[at].key, ".", `\.`)
	if v.IsArray() {
		step = "*"
	} else if len(nodes) > 0 && nodes[0] == all[at].key {
		step, nodes = []string{"{to}", "{from}"}[len(nodes)-1], nodes[1:]
	}
	return step + "." + pathTo(all[at].value, offset, nodes)
}
