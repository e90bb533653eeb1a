package importing

import (
	"fmt"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestFixedWordsOfALogLineAreNotNodes(t *testing.T) {
	for _, sentence := range []string{
		"RTT from p (10.0.0.1) to %s (10.0.1.%d) %dms",
		"[INFO] checker: latency to %s (10.0.1.%d) from p (10.0.0.1) %dms",
		"Ping p (10.0.0.1) -> %s (10.0.1.%d) %dms",
		"Heartbeat between p and %s (10.0.1.%d) %dms",
		"Result p (10.0.0.1) to %s (10.0.1.%d) %dms",
		"INFO delay between p and %s (10.0.1.%d) was %dms",
	} {
		line := "2026/03/02 10:00:0%d " + sentence + "\n"
		check(t, []example{{sentence, fmt.Sprintf(line+line, 1, "q", 1, 7, 2, "r", 2, 9), Options{}, star}})
	}
}

func TestUnknownWordAsSourceNeedsAFlag(t *testing.T) {
	logOf := func(words string) string {
		return fmt.Sprintf("2026/03/02 10:00:01 %s q 7ms\n2026/03/02 10:00:02 %[1]s r 9ms\n", words)
	}
	for _, words := range []string{"Probe p ->", "Checked link p", "Pong came from"} {
		assert.Contains(t, errorOf(t, logOf(words)), "--from HOST --to 6", words)
		check(t, []example{{words, logOf(words), Options{From: "p", To: "6"}, star}})
	}
	assert.Contains(t, errorOf(t, logOf("Probe to")), "--from HOST --to 5")
	for _, words := range []string{"web1 pinged", "paris to", "paris"} {
		assert.Empty(t, warningsOf(t, logOf(words)), words)
	}
}

func TestLogOfOneHostNamesOnlyItsDestinations(t *testing.T) {
	for _, sentence := range []string{"RTT %s %dms", "Reply from %s time=%dms"} {
		line := "2026-03-02T10:00:0%dZ " + sentence + "\n"
		check(t, []example{{sentence, fmt.Sprintf(line+line, 1, "q", 7, 2, "r", 9), Options{From: "p"}, star}})
	}
	assert.Contains(t, errorOf(t, "2026-03-02T10:00:01Z INFO q 7ms\n2026-03-02T10:00:02Z INFO r 9ms\n"), "--from HOST")
}

func TestTimeOfDayIsNotAnIPv6Address(t *testing.T) {
	for _, address := range []string{"10.0.0.1", "::1", "fe80::1%eth0", "2001:db8::", "fd00::", "::ffff:10.0.0.1", "2001:db8:0:1:2:3:4:5"} {
		assert.Equal(t, address, regexp.MustCompile(ipAddress).FindString("2026-03-02T10:00:01Z Antwort von "+address+" Zeit=7ms"))
	}
}
