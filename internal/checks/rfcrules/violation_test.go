package rfcrules

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// violation is a broken rule, the section of RFC.md that states it, and the calls that led to it.
type violation struct{ rule, section, story string }

// sections maps each file of rules to its heading in RFC.md.
var sections = map[string]string{
	"rules_timers_test.go":    "Timers",
	"rules_messages_test.go":  "Messages",
	"rules_probing_test.go":   "Probing",
	"rules_ordering_test.go":  "Ordering updates",
	"rules_gossip_test.go":    "Gossip",
	"rules_suspicion_test.go": "When to declare a suspect dead",
	"rules_health_test.go":    "Local health",
	"rules_joining_test.go":   "Joining and leaving",
	"rules_lists_test.go":     "Exchanging lists",
}

func TestEveryRuleNamesASectionOfTheRFC(t *testing.T) {
	rfc, err := os.ReadFile("../../../RFC.md")
	require.NoError(t, err)
	files, err := filepath.Glob("rules_*")
	require.NoError(t, err)
	assert.Len(t, files, len(sections))
	for _, file := range files {
		assert.True(t, strings.Contains(string(rfc), "# "+sections[file]+"\n"), "RFC.md has no section %q for %s", sections[file], file)
	}
}

// callingRule returns the innermost function on the stack that is in a file of rules.
func callingRule() (rule, section string) {
	for depth := 1; ; depth++ {
		pc, file, _, exists := runtime.Caller(depth)
		if !exists {
			return "", ""
		}
		if section, isRule := sections[filepath.Base(file)]; isRule {
			name := runtime.FuncForPC(pc).Name()
			return name[strings.LastIndex(name, ".")+1:], section
		}
	}
}

// story describes a member's latest calls, with the events and messages that each of them caused.
func story(history []call) string {
	const length = 8
	var b strings.Builder
	for _, c := range history[max(len(history)-length, 0):] {
		fmt.Fprintf(&b, "%8.3f %s", c.now.Seconds(), c.what)
		if c.what == "Handle" {
			fmt.Fprintf(&b, " from %d: %v #%d %v", c.from, c.in.Kind, c.in.Seq, c.in.Updates)
		}
		for _, e := range c.out.Events {
			fmt.Fprintf(&b, "\n\t\t%v: %d", e.Kind, e.Member)
		}
		for _, s := range c.out.Sends {
			fmt.Fprintf(&b, "\n\t\tto %d: %v #%d of %d %v", s.To, s.Message.Kind, s.Message.Seq, s.Message.Target, s.Message.Updates)
		}
		b.WriteString("\n")
	}
	return b.String()
}
