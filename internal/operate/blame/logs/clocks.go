package logs

import (
	"fmt"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/operate/blame/envelope"
)

// Units of entry.at.
const (
	second = int64(time.Second / time.Microsecond)
	minute = 60 * second
	hour   = 60 * minute
	day    = 24 * hour
)

var (
	noYear  = time.Date(envelope.NoYear, 1, 1, 0, 0, 0, 0, time.UTC).UnixMicro()
	leapDay = 31 + 28 // of the year, from 0
)

// dayOf is the day of the year of a time without a year, or -1 for any other time.
func dayOf(at int64) int {
	if at < noYear || at >= noYear+366*day {
		return -1
	}
	return int((at - noYear) / day)
}

// calendar returns a function that gives an entry's time, inferring the year if the timestamp has none, as in
// syslog. It picks the year nearest to the latest dated entry. If no entry has a year, it assumes that the logs
// begin after the longest gap in the calendar.
func calendar(entries []entry) func(*entry) int64 {
	var used [366]bool
	dated := int64(0)
	for i := range entries {
		if d := dayOf(entries[i].at); d >= 0 {
			used[d] = true
		} else {
			dated = max(dated, entries[i].at)
		}
	}
	first, longest, run := 0, 0, 0
	for d := range 2 * len(used) {
		if !used[d%len(used)] {
			run++
			continue
		}
		if run > longest {
			first, longest = d%len(used), run
		}
		run = 0
	}
	year := envelope.NoYear + 1
	if used[leapDay] && leapDay >= first {
		year = envelope.NoYear
	} else if used[leapDay] {
		year = envelope.NoYear - 1
	}
	var shifts [366]int64
	for d := range shifts {
		date := time.UnixMicro(noYear + int64(d)*day).UTC()
		in := func(year int) int64 { return date.AddDate(year-envelope.NoYear, 0, 0).UnixMicro() }
		at := in(year)
		if d < first {
			at = in(year + 1)
		}
		if dated != 0 {
			at = in(time.UnixMicro(dated).Year() - 1)
			for _, next := range []int64{in(time.UnixMicro(dated).Year()), in(time.UnixMicro(dated).Year() + 1)} {
				if abs(next-dated) < abs(at-dated) {
					at = next
				}
			}
		}
		shifts[d] = at - date.UnixMicro()
	}
	return func(e *entry) int64 {
		if d := dayOf(e.at); d >= 0 {
			return e.at + shifts[d]
		}
		return e.at
	}
}

func abs(n int64) int64 { return max(n, -n) }

// checkDates rejects ambiguous dates such as 03/04/2026 if the logs span several days, because the lines can't be
// ordered.
func checkDates(entries []entry) error {
	at := slices.IndexFunc(entries, func(e entry) bool { return e.known == envelope.Ambiguous })
	if at < 0 {
		return nil
	}
	e := entries[at]
	if slices.ContainsFunc(entries, func(other entry) bool { return other.known != envelope.Untimed && other.at/day != e.at/day }) {
		date := time.UnixMicro(e.at).UTC()
		return fmt.Errorf("%s: the date on line %d could be %s or %d %s, and the logs span several days; export them with year-first dates (YYYY-MM-DD)",
			shown(e.from.file), e.number, date.Format("2 January"), date.Month(), time.Month(date.Day()))
	}
	return nil
}

// adoptZone corrects the lines that have only syslog's local time, such as Consul's banner. They get the zone of the
// next line that also has the agent's own timestamp, or else of the last such line.
func adoptZone(entries []entry) {
	var model entry
	for _, e := range entries {
		if e.known >= envelope.Zoneless {
			model = e
		}
	}
	for i := range slices.Backward(entries) {
		e := &entries[i]
		switch isLocal := e.known == envelope.Yearless || e.known == envelope.HostLocal; {
		case e.known >= envelope.Zoneless:
			model = *e
		case isLocal && model.syslogZone != 0:
			e.at, e.known = e.at-int64(model.syslogZone)*zoneStep, model.known
		}
	}
}

// orient reverses one log's entries if they are mostly newest first, and reports whether they are now roughly in
// chronological order. A line without a timestamp, such as a banner, gets the time of the next line.
func orient(entries []entry) (ordered bool) {
	forward, backward, last := 0, 0, -1
	for i, e := range entries {
		if e.known == envelope.Untimed {
			continue
		}
		if last >= 0 && e.at > entries[last].at {
			forward++
		} else if last >= 0 && e.at < entries[last].at {
			backward++
		}
		last = i
	}
	if backward > forward {
		slices.Reverse(entries)
		forward, backward = backward, forward
	}
	if backward == 1 {
		endSummerTime(entries)
	}
	if last < 0 {
		return true
	}
	var next *entry
	for i := range entries {
		if entries[i].known != envelope.Untimed {
			next = &entries[i]
		}
	}
	for i := len(entries) - 1; i >= 0; i-- {
		if e := &entries[i]; e.known != envelope.Untimed {
			next = e
		} else if e.tally == nil {
			e.at, e.known = next.at, next.known
		}
	}
	return backward <= 1 || 4*backward <= forward
}

// endSummerTime detects the end of daylight saving time in timestamps without a zone, and adds an hour to the later
// entries to keep them in order.
func endSummerTime(entries []entry) {
	for i := 1; i < len(entries); i++ {
		before, e := entries[i-1], entries[i]
		if before.at-e.at < hour/2 || before.at-e.at > hour || e.known < envelope.Yearless || e.known == envelope.Complete {
			continue
		}
		at := time.UnixMicro(e.at).UTC()
		autumn := at.Month() == time.October || at.Month() == time.November || at.Month() == time.April
		repeatsHour := at.Hour() <= 3 && at.Hour() == time.UnixMicro(before.at).UTC().Hour() // "Oct 25 02:59:50", then "Oct 25 02:00:06"
		if autumn && repeatsHour && (e.known == envelope.Yearless || at.Weekday() == time.Sunday) {
			for j := range entries[i:] {
				entries[i+j].at += hour
			}
		}
		return
	}
}
