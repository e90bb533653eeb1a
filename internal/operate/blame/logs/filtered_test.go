package logs_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/operate/blame"
)

// keepLines returns the logs with only the lines that keep selects from each.
func keepLines(files map[string]string, keep func(lines []string) []string) map[string]string {
	kept := map[string]string{}
	for name, text := range files {
		kept[name] = strings.Join(keep(slices.Collect(strings.Lines(text))), "")
	}
	return kept
}

func grep(files map[string]string, pattern string) map[string]string {
	matches := regexp.MustCompile(pattern).MatchString
	return keepLines(files, func(lines []string) []string {
		return slices.DeleteFunc(lines, func(line string) bool { return !matches(line) })
	})
}

func TestOnlyJoinsShowThatACutLasts(t *testing.T) {
	for name, state := range map[string]blame.State{
		"cut-one": blame.StillOut, "cut-several": blame.StillOut, "healed-one": blame.Back, "healed-several": blame.Back,
	} {
		files := forms[0].files(recording(t, name))
		assert.Equal(t, state, read(t, files, "").Faults[0].State, name)

		for _, pattern := range []string{"memberlist", "(?i)fail"} {
			filtered := read(t, grep(files, pattern), "")
			require.Equal(t, recorded[name], kinds(filtered), "%s, %s", name, pattern)
			assert.NotEqual(t, blame.StillOut, filtered.Faults[0].State, "%s, %s", name, pattern)
		}
	}
}

func TestOnlyStartsOrJoinsShowThatACrashLasts(t *testing.T) {
	files := forms[0].files(recording(t, "crash-beside-slow"))
	for pattern, state := range map[string]blame.State{"": blame.StillOut, "memberlist": ""} {
		faults := read(t, grep(files, pattern), "").Faults
		at := slices.IndexFunc(faults, func(f blame.Fault) bool { return f.Kind == blame.Dead })
		require.GreaterOrEqual(t, at, 0, pattern)
		assert.Equal(t, state, faults[at].State, pattern)
	}
}

func TestFailuresAloneDoNotShowThatAMemberIsStillDown(t *testing.T) {
	const lost = "2030/05/06 09:00:00 [INFO] memberlist: Suspect c has failed, no acks received\n" +
		"2030/05/06 09:00:04 [INFO] memberlist: Marking c as failed, suspect timeout reached (1 peer confirmations)\n" +
		"2030/05/06 09:00:04 [INFO] serf: EventMemberFailed: c 10.0.0.3\n"
	const before = "2030/05/06 08:00:00 [WARN] memberlist: Was able to connect to a but other probes failed, network may be misconfigured\n"
	for after, state := range map[string]blame.State{"": "", "2030/05/06 09:00:30 [INFO] serf: attempting reconnect to c 10.0.0.3:7946\n": blame.StillOut} {
		f := read(t, map[string]string{"a.log": lost + after, "b.log": lost, "c.log": before}, "").Faults[0]
		assert.Equal(t, blame.Dead, f.Kind, after)
		assert.Equal(t, state, f.State, after)
	}
}

func TestFailuresAloneDoNotAccuseTheNetwork(t *testing.T) {
	r := read(t, grep(forms[0].files(recording(t, "slow")), "(?i)fail"), "")
	assert.Contains(t, r.Verdict, "Not enough evidence")
	assert.Contains(t, r.Verdict, "Pass unfiltered logs")
}

func TestLogsThatLostTheirJoinsAreRejected(t *testing.T) {
	_, err := report(grep(forms[0].files(recording(t, "crash-beside-slow")), "(?i)fail"))
	require.ErrorContains(t, err, "seems to be filtered; pass unfiltered logs")
	assert.Equal(t, recorded["cut-one"], kinds(read(t, grep(forms[0].files(recording(t, "cut-one")), "(?i)fail"), "")))
}

// vaguer has the kinds of fault that are true of a member with another kind, and only say less.
var vaguer = map[blame.FaultKind][]blame.FaultKind{
	blame.Cut:            {blame.Unreachable},
	blame.Dead:           {blame.Unreachable},
	blame.Slow:           {blame.Flapping},
	blame.CrashLoop:      {blame.Flapping, blame.Restart},
	blame.RollingRestart: {blame.Restart},
}

func TestPartialLogsSayNothingFalse(t *testing.T) {
	for name := range recorded {
		files := forms[0].files(recording(t, name))
		parts := map[string]map[string]string{
			"first halves": keepLines(files, func(lines []string) []string { return lines[:len(lines)/2] }),
			"last halves":  keepLines(files, func(lines []string) []string { return lines[len(lines)/2:] }),
			"tail":         keepLines(files, func(lines []string) []string { return lines[max(0, len(lines)-10):] }),
		}
		for _, pattern := range []string{"memberlist", "serf", "EventMember", "(?i)suspect", "Refuting|Push/Pull|Failed fallback"} {
			parts["grep "+pattern] = grep(files, pattern)
		}
		for file := range files {
			parts["without "+file] = maps.Clone(files)
			delete(parts["without "+file], file)
		}
		isTrue, states := map[string]bool{}, map[string]blame.State{}
		for _, f := range read(t, files, "").Faults {
			for _, member := range f.Members {
				states[member] = f.State
				for _, kind := range append(vaguer[f.Kind], f.Kind) {
					isTrue[fmt.Sprint(kind, " ", member)] = true
				}
			}
		}
		for part, logs := range parts {
			r, err := report(logs)
			if err != nil {
				require.ErrorContains(t, err, "found no membership messages", "%s, %s", name, part)
			}
			for _, f := range r.Faults {
				for _, member := range f.Members {
					assert.True(t, isTrue[fmt.Sprint(f.Kind, " ", member)], "%s, %s: %s", name, part, f.Evidence)
					if f.State != "" && part != "first halves" { // Those end before the incident does.
						assert.Equal(t, states[member], f.State, "%s, %s: %s", name, part, f.Evidence)
					}
				}
			}
		}
	}
}
