package blame

import (
	"fmt"
	"regexp"
	"strings"
	"time"
)

var (
	instants = regexp.MustCompile(`(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d:\d\d:\d\d)(?:[.,](\d+))?(Z|[+-]\d\d:?\d\d)?`)
	yearless = regexp.MustCompile(`^(?:<\d+>)?([A-Z][a-z]{2} [ \d]\d [\d:]{8}) `) // syslog
)

// noYear stands for the year of times without one. It is a leap year.
const noYear = 4

// instant is when a line was written. An agent's own time may lack its zone, and is then
// taken for UTC; a collector's has one, and goes first.
func instant(text string) (time.Time, bool) {
	var best []string
	for _, m := range instants.FindAllStringSubmatch(text, -1) {
		if best == nil || best[6] == "" {
			best = m
		}
	}
	if best == nil {
		m := yearless.FindStringSubmatch(text)
		if m == nil {
			return time.Time{}, false
		}
		at, err := time.Parse(time.Stamp, m[1])
		return at.AddDate(noYear, 0, 0), err == nil
	}
	zone := strings.Replace(best[6], ":", "", 1)
	if zone == "" {
		zone = "Z"
	}
	fraction := "." + best[5] + "0"
	at, err := time.Parse("2006-01-02 15:04:05.999999999Z0700", fmt.Sprintf("%s-%s-%s %s%s%s", best[1], best[2], best[3], best[4], fraction, zone))
	return at, err == nil
}

// datesOf gives times without a year that of the others.
func datesOf(events []Event) {
	year := noYear
	for _, e := range events {
		year = max(year, e.At.Year())
	}
	for i, e := range events {
		if e.At.Year() == noYear {
			events[i].At = e.At.AddDate(year-noYear, 0, 0)
		}
	}
}
