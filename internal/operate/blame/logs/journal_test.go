package logs_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/operate/blame/logs"
)

// journals writes an incident as journalctl prints Consul's logs on hosts in a time zone. Consul's banner has only the
// journal's local time. Its other lines also have its own timestamp, in the given layout.
func journals(all []said, zone *time.Location, layout string) map[string]string {
	return journalsWithStamp(all, zone, time.Stamp, func(at time.Time) string { return at.Format(layout) })
}

// journalsWithStamp is journals, with a layout for the journal's own timestamp.
func journalsWithStamp(all []said, zone *time.Location, layout string, agentStamp func(time.Time) string) map[string]string {
	files := map[string]string{}
	for _, s := range all {
		at := s.at.AddDate(0, 5, 0).In(zone) // away from New Year, because a journal has no years
		text := agentStamp(at) + " [INFO]  " + s.message
		if strings.Contains(s.message, "Serf agent starting") {
			text = "==> Starting Consul agent..."
		}
		files[s.by+".log"] += fmt.Sprintf("%s %s consul[700]: %s\n", at.Format(layout), s.by, text)
	}
	return files
}

func TestTheDiagnosisDoesNotDependOnTheJournalsTimeZone(t *testing.T) {
	const withZone, withoutZone = "2006-01-02T15:04:05.000Z0700", "2006/01/02 15:04:05"
	for name, faults := range recorded {
		all := recording(t, name)
		for _, hours := range []float64{0, -8, -3.5, 1, 5.75, 14} {
			zone := time.FixedZone("", int(hours*3600))
			got, err := report(journals(all, zone, withZone))
			require.NoError(t, err, name)
			assert.Equal(t, faults, kinds(got), "%s at UTC%+g: %s", name, hours, got.Verdict)
		}

		// An old Consul prints no zone, so its banner must not take the zone of a newer program in the same journal.
		zone := time.FixedZone("", -4*3600)
		files, last := journals(all, zone, withoutZone), all[len(all)-1].at.AddDate(0, 5, 0).In(zone)
		for file := range files {
			files[file] += fmt.Sprintf("%s %s nomad[9]: %s [DEBUG] nomad: memberlist: Stream connection from=10.9.0.1:4648\n",
				last.Format(time.Stamp), strings.TrimSuffix(file, ".log"), last.Format(withZone))
		}
		got, err := report(files)
		require.NoError(t, err, name)
		assert.NotContains(t, strings.Join(kinds(got), " "), "outage", "%s, beside Nomad: %s", name, got.Verdict)
	}
}

// journalctl's short-full and with-unit formats abbreviate the time zone, which doesn't give its offset.
func TestTheDiagnosisDoesNotDependOnAnAbbreviatedTimeZone(t *testing.T) {
	const shortFull = "Mon 2006-01-02 15:04:05 MST"
	agentStamps := map[string]func(time.Time) string{
		"with a zone":         func(at time.Time) string { return at.Format(time.RFC3339) },
		"local, without zone": func(at time.Time) string { return at.Format(time.DateTime) },
		"UTC, without zone":   func(at time.Time) string { return at.UTC().Format(time.DateTime) },
	}
	for name, faults := range recorded {
		all := recording(t, name)
		for abbreviation, hours := range map[string]float64{"UTC": 0, "CEST": 2, "PDT": -7, "MSK": 3, "IST": 5.5, "-03": -3} {
			for form, stamp := range agentStamps {
				files := journalsWithStamp(all, time.FixedZone(abbreviation, int(hours*3600)), shortFull, stamp)
				if hours < 0 { // with-unit
					for file, text := range files {
						files[file] = strings.ReplaceAll(text, " consul[", " consul.service[")
					}
				}
				got, err := report(files)
				require.NoError(t, err, name)
				assert.Equal(t, faults, kinds(got), "%s in %s, %s: %s", name, abbreviation, form, got.Verdict)
			}
		}
	}
}

func TestNameAppliesOnlyToTheLogsOfOneMember(t *testing.T) {
	const joins = "2026/05/12 13:00:00 [INFO] serf: EventMemberJoin: web-1 10.0.0.1\n2026/05/12 13:00:20 [INFO] serf: EventMemberJoin: web-2 10.0.0.2\n"
	for files, wantError := range map[[2]string]bool{{"web-1.log", "web-2.log"}: true, {"web.log", "web-1.log"}: false, {"consul.log", "consul.log.1"}: false} {
		reader := logs.Reader{Name: "web-4"}
		for _, file := range files {
			require.NoError(t, reader.Read("logs/"+file, strings.NewReader(joins)))
		}
		if _, err := reader.Report(""); wantError {
			assert.ErrorContains(t, err, "use --member", files)
		} else {
			assert.NoError(t, err, files)
		}
	}
}
