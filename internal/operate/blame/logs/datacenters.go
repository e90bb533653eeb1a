package logs

import (
	"fmt"
	"strings"

	"github.com/swimlab/swimlab/internal/operate/blame"
)

// otherDatacenter has no direction, because both ends of a join log the same error.
var otherDatacenter = &sign{
	fault: blame.MergedGroups, of: everybody,
	says: "Agents of different datacenters rejected each other TIMES: DATACENTERS. " +
		"Correct their datacenter setting or their join addresses, and give each datacenter its own key.",
}

// describeDatacenters groups the rejected members by the datacenter that the lines quote, as in "web-5 is in dc2, and
// srv-1 and srv-2 are in dc1".
func (s *sum) describeDatacenters(names *roster) string {
	isOrAre := map[bool]string{true: "is", false: "are"}
	var parts []string
	for _, dc := range sumsOf(s.all, names, func(t *tally) string { return t.reason }) {
		parts = append(parts, fmt.Sprintf("%s %s in %s", listOf(dc.subjects, "others"), isOrAre[len(dc.subjects) == 1], dc.first.reason))
	}
	if len(parts) == 1 { // Only the other side's log would name the writers' datacenter.
		parts = append(parts, fmt.Sprintf("%s %s not", listOf(s.writers, ""), isOrAre[len(s.writers) == 1]))
	}
	return strings.Join(parts, ", and ")
}
