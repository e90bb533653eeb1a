package envelope

import (
	"math"
	"strconv"
	"strings"
	"time"
)

// Stamp is a parsed timestamp, which may be incomplete. A time without a zone is stored as UTC.
type Stamp struct {
	At    time.Time
	Known Known
}

// Known says how complete a timestamp is. Higher values are more complete.
type Known uint8

// The degrees of [Known].
const (
	Untimed   Known = iota
	Ambiguous       // day and month could be swapped, as in 03/04/2026; read with the month first
	Yearless        // the year is [NoYear], and there is no zone
	HostLocal       // journalctl's "Tue 2026-05-12 11:00:01 CEST", whose abbreviation gives no offset
	Zoneless
	Complete
)

// NoYear is the year of times without one. It is a leap year.
const NoYear = 4

// cursor reads the parts of a time. After a mismatch it stays bad.
type cursor struct {
	rest string
	bad  bool
}

func (c *cursor) skip(prefix string) (found bool) {
	c.rest, found = strings.CutPrefix(c.rest, prefix)
	return found
}

// oneOf consumes and returns the next byte if it is in chars. Otherwise, it marks the parse as failed.
func (c *cursor) oneOf(chars string) byte {
	if c.rest == "" || strings.IndexByte(chars, c.rest[0]) < 0 {
		c.bad = true
		return 0
	}
	char := c.rest[0]
	c.rest = c.rest[1:]
	return char
}

// number consumes up to most digits and returns their value. It marks the parse as failed if there are fewer than
// fewest.
func (c *cursor) number(fewest, most int) (value int) {
	n := min(digits(c.rest), most)
	for _, digit := range []byte(c.rest[:n]) {
		value = 10*value + int(digit-'0')
	}
	c.rest, c.bad = c.rest[n:], c.bad || n < fewest
	return value
}

// abbreviation consumes a three-letter name from names and returns its position, such as 2 for "Feb" in months. It
// returns 0 if none matches.
func (c *cursor) abbreviation(names string) int {
	if len(c.rest) < 4 || c.rest[0] < 'A' || c.rest[0] > 'Z' {
		return 0
	}
	at := strings.Index(names, c.rest[:3])
	if at < 0 {
		return 0
	}
	c.rest = c.rest[3:]
	return at/3 + 1
}

const (
	months   = "JanFebMarAprMayJunJulAugSepOctNovDec"
	weekdays = "MonTueWedThuFriSatSun"
)

// digits returns the number of decimal digits at the start of s.
func digits(s string) (n int) {
	for n < len(s) && s[n] >= '0' && s[n] <= '9' {
		n++
	}
	return n
}

// cutStamp reads the date and time that text begins with. Without one the stamp is Untimed.
func cutStamp(text string) (s Stamp, rest string) {
	c := cursor{rest: text}
	weekday := c.abbreviation(weekdays) > 0
	if weekday {
		c.skip(",")
		c.oneOf(" ")
	}
	byJournal := weekday && digits(c.rest) == 4
	year, month, day, known := c.date()
	if c.bad {
		return Stamp{}, text
	}
	s = c.clock(year, month, day, known)
	if weekday && s.Known == Yearless && c.skip(" ") && digits(c.rest) == 4 { // as date(1) and C write it
		s = Stamp{s.At.AddDate(c.number(4, 4)-NoYear, 0, 0), Zoneless}
	}
	if byJournal && s.Known == Zoneless {
		s.Known = HostLocal
	}
	if c.bad {
		return Stamp{}, text
	}
	return s, c.rest
}

// date consumes a timestamp's date and the separator after it. known says whether the year is missing, or the day and
// month could be swapped.
func (c *cursor) date() (year, month, day int, known Known) {
	known = Zoneless
	switch n := digits(c.rest); n {
	case 4: // 2026-12-25
		year = c.number(4, 4)
		c.oneOf("-/.")
		month = c.number(1, 2)
		c.oneOf("-/.")
		day = c.number(1, 2)
	case 1, 2: // 25/Dec/2026, 25.12.2026, 12/25/2026
		day = c.number(1, 2)
		separator := c.oneOf("-/. ")
		if month = c.abbreviation(months); month == 0 {
			if month = c.number(1, 2); separator != '.' && day <= 12 {
				if day, month = month, day; day <= 12 && day != month {
					known = Ambiguous
				}
			}
		}
		c.oneOf("-/. ")
		year = c.number(4, 4)
	case 0: // Dec 25, and Kibana's Dec 25, 2026 @
		if month = c.abbreviation(months); month == 0 {
			c.bad = true
			return
		}
		c.oneOf(" ")
		c.skip(" ")
		day, year, known = c.number(1, 2), NoYear, Yearless
		if c.skip(","); len(c.rest) > 0 && digits(c.rest[1:]) == 4 {
			c.oneOf(" ")
			year, known = c.number(4, 4), Zoneless
			c.skip(" @")
		}
	default:
		c.bad = true
	}
	c.skip(",")
	c.oneOf("T :_")
	c.bad = c.bad || known != Yearless && (year < 1970 || year > 2200)
	return year, month, day, known
}

// clock consumes a time of day, such as "13:04:05.123+01:00", and combines it with the given date.
func (c *cursor) clock(year, month, day int, known Known) Stamp {
	hour := c.number(1, 2)
	c.oneOf(":")
	minute := c.number(2, 2)
	c.oneOf(":")
	second, nanos := c.number(2, 2), 0
	if len(c.rest) > 1 && (c.rest[0] == '.' || c.rest[0] == ',') && digits(c.rest[1:]) > 0 {
		c.rest = c.rest[1:]
		n := min(digits(c.rest), 9)
		nanos = c.number(1, 9) * int(math.Pow10(9-n))
		c.rest = c.rest[digits(c.rest):]
	}
	if c.skipWord(" PM") {
		hour = hour%12 + 12
	} else if c.skipWord(" AM") {
		hour %= 12
	}
	zone := time.UTC
	if offset, ok := c.zone(); ok && known == Zoneless {
		if known = Complete; offset != 0 {
			zone = time.FixedZone("", offset)
		}
	}
	c.bad = c.bad || month < 1 || month > 12 || day < 1 || day > 31 || hour > 23 || minute > 59 || second > 60
	if c.bad {
		return Stamp{}
	}
	return Stamp{time.Date(year, time.Month(month), day, hour, minute, second, nanos, zone), known}
}

// skipWord consumes word and returns true if it comes next and isn't just the start of a longer word.
func (c *cursor) skipWord(word string) bool {
	rest, found := strings.CutPrefix(c.rest, word)
	if found = found && (rest == "" || !isNameByte(rest[0])); found {
		c.rest = rest
	}
	return found
}

// zone reads an offset in seconds. It skips abbreviations such as CST, which stand for several zones.
func (c *cursor) zone() (offset int, ok bool) {
	if c.skip("Z") {
		return 0, true
	}
	signed := strings.TrimPrefix(c.rest, " ")
	hasSign := strings.HasPrefix(signed, "+") || strings.HasPrefix(signed, "-") // "+01:00", "-0500"
	if hasSign && (digits(signed[1:]) == 2 || digits(signed[1:]) == 4) {
		c.rest, ok = signed[1:], true
		offset = 3600 * c.number(2, 2)
		if len(c.rest) > 1 && digits(c.rest[1:]) == 2 {
			c.skip(":")
		}
		if offset += 60 * c.number(0, 2); signed[0] == '-' {
			offset = -offset
		}
	}
	if c.skipWord(" UTC") || c.skipWord(" GMT") {
		return offset, true
	}
	if len(c.rest) > 3 && c.rest[0] == ' ' {
		word, _, _ := strings.Cut(c.rest[1:min(len(c.rest), 7)], " ")
		if isZoneName(word) {
			c.rest = c.rest[1+len(word):]
		}
	}
	return offset, ok
}

// isZoneName recognizes the abbreviations of the time zone database, nearly all of which end in T.
func isZoneName(word string) bool {
	switch word {
	case "MSK", "WIB", "WITA", "ChST":
		return true
	}
	return (len(word) == 3 || len(word) == 4) && word[len(word)-1] == 'T' && word == strings.ToUpper(word)
}

// epoch reads seconds, milliseconds, microseconds or nanoseconds since 1970. Their number of
// digits tells them apart, for times from 2001 to 2128.
func epoch(text string) Stamp {
	if digits(text) == 0 {
		return Stamp{}
	}
	value, err := strconv.ParseFloat(text, 64)
	for unit := 1.0; err == nil && unit <= 1e9; unit *= 1e3 {
		if seconds := value / unit; seconds >= 1e9 && seconds < 5e9 {
			return Stamp{time.UnixMicro(int64(math.Round(seconds * 1e6))).UTC(), Complete}
		}
	}
	return Stamp{}
}

// findStamp returns the first date and time that stands anywhere near the start of text.
func findStamp(text string) Stamp {
	for i := 1; i < min(len(text), 200); i++ {
		if (text[i] == '2' || text[i] == '1') && !isNameByte(text[i-1]) {
			if s, _ := cutStamp(text[i:]); s.Known != Untimed {
				return s
			}
		}
	}
	return Stamp{}
}

// addStamp handles a line with several timestamps, such as syslog's followed by the agent's own (inner). It keeps the
// inner one in rec, unless the outer one is more complete, for example because it has a time zone.
func (rec *Record) addStamp(inner Stamp) {
	if inner.Known == Untimed {
		return
	}
	rec.Relayed = rec.Relayed || rec.Known != Untimed
	if rec.Known == Yearless && inner.Known >= Zoneless {
		for years := -1; years <= 1; years++ { // At New Year, the two can be in different years.
			rec.noteSyslogZone(rec.At.AddDate(inner.At.Year()+years-NoYear, 0, 0).Sub(inner.At))
		}
	} else if rec.Known == HostLocal && inner.Known >= Zoneless {
		rec.noteSyslogZone(rec.At.Sub(inner.At))
	}
	if inner.Known >= rec.Known {
		rec.Stamp = inner
	} else if rec.Known == Complete && inner.Known == Zoneless {
		// Keep the collector's zone, but subtract its delivery delay.
		ahead := rec.At.Sub(inner.At)
		zone := ahead.Round(15 * time.Minute)
		if late := ahead - zone; late > 2*time.Second && late < 5*time.Minute {
			rec.At = rec.At.Add(-late)
		}
	}
}

// noteSyslogZone records how far syslog's local time is ahead of the message's own, if a time zone can explain that.
func (rec *Record) noteSyslogZone(ahead time.Duration) {
	const step = 15 * time.Minute
	if ahead = ahead.Round(step); ahead.Abs() <= 14*time.Hour {
		rec.SyslogZone = int8(ahead / step)
	}
}
