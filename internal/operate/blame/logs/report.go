package logs

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/swimlab/swimlab/internal/operate/blame"
	"github.com/swimlab/swimlab/internal/text/number"
)

// Report diagnoses the logs that have been read. Its Story follows the member named by about, or the worst culprit
// if about is empty.
func (r *Reader) Report(about string) (blame.Report, error) {
	if err := r.checkUsable(); err != nil {
		return blame.Report{}, err
	}
	writers, names, notes, err := r.findWriters()
	if err != nil {
		return blame.Report{}, err
	}
	if err := checkJoins(writers); err != nil {
		return blame.Report{}, err
	}
	names.peers = r.peers
	nameless := nameAfterFiles(writers, &about)
	n := narrate(writers, names)
	if about = names.hostCalled(names.member(clean(about))); !names.members[about] && isDockerID(names.hosts[about]) {
		about = names.hosts[about] // People know a container's address better than its ID.
	}
	if about != "" && !slices.ContainsFunc(n.events, func(e blame.Event) bool { return e.Subject == about || e.Observer == about || e.Source == about }) {
		return blame.Report{}, r.errorf("the logs don't mention a member named %q; check the spelling", about)
	}
	seen := trouble{accused: map[string]bool{}, accusers: map[string]bool{}, retried: map[string]bool{}}
	seen.missedBy, seen.writers = map[[2]string]bool{}, writers
	for i, e := range n.events {
		n.events[i].Filtered = !r.unfiltered
		seen.rejoinTried = seen.rejoinTried || e.Kind == blame.RejoinTried
		if e.Kind == blame.Accused || e.Kind == blame.Failed {
			seen.missedBy[[2]string{e.Subject, e.Source}] = true
			seen.accused[e.Subject], seen.accusers[e.Source] = true, true
		} else if e.Kind == blame.Refuted || e.Kind == blame.RefutedDeath { // which is all that logs at level WARN show of a suspicion
			seen.accused[e.Subject] = true
		} else if e.Kind == blame.Retried {
			seen.retried[e.Subject] = true
		}
	}
	r.dropHeadings()
	n.explainTimeouts(writers)
	n.explainFailedPings(writers)
	replacements, misdirected := n.findReplacements(r.all), r.misdirected(names)
	for _, f := range replacements {
		delete(misdirected, f.Members[0]) // its successor is expected to receive its pings
	}
	known := slices.Concat(r.coverage.faults(n.events), keyFaults(r.all, n), r.tallies.faults(names, seen), n.addressFaults(seen.accused, misdirected, r.unconnectable(names)), n.stallFaults())
	known = append(known, n.findOtherAddresses(known)...)
	known = append(known, slices.DeleteFunc(replacements, func(f blame.Fault) bool { return n.sharing[f.Members[0]] })...)
	known = append(known, n.findHostsWithOneAddress(r.joinTargets, known)...)
	report := blame.Judge(n.events, about, known...)
	dropFiles(&report, nameless)
	for _, name := range report.Culprits {
		if !names.members[name] && name != clean(r.Name) && !slices.ContainsFunc(writers, func(w *writer) bool { return w.name == name && w.labels[0] != "" }) {
			report.Verdict += fmt.Sprintf("\nThe name %s comes from the file name, and doesn't appear in the logs.", name)
		}
	}
	report.Notes = slices.Concat(report.Notes, notes, r.notes(writers))
	return report, nil
}

// errorf returns an error that starts with the names of the log files that were read.
func (r *Reader) errorf(format string, args ...any) error {
	files := []string{shown("")}
	if len(r.files) > 1 || len(r.files) == 1 && r.files[0] != "" {
		files = r.files
	}
	return fmt.Errorf("%s: %s", blame.List(files), fmt.Sprintf(format, args...))
}

// checkUsable returns an error if the logs give nothing to diagnose: they have neither gossip errors nor membership
// messages with timestamps.
func (r *Reader) checkUsable() error {
	_, errors, _ := r.unknownErrors(true)
	switch {
	case errors > 0:
	case r.understood == 0:
		return r.errorf("read %s, but found no membership messages; use a log that includes the time of the incident, at level INFO or more verbose (Alertmanager needs --log.level=debug)", number.Counted(r.lines, "line"))
	case r.untimed == r.matched:
		return r.errorf("found %s about members, but no timestamps; export the log with its timestamps", number.Counted(r.understood, "line"))
	}
	return nil
}

// checkJoins returns an error if the logs were evidently filtered for failures, as with "grep -i fail": none has a join,
// although an agent removes a member from its list twice. Every member that came back would seem to be still out.
func checkJoins(writers []*writer) (err error) {
	for _, w := range writers {
		failed := map[member]entry{}
		for _, e := range w.entries {
			if e.kind == blame.Returned {
				return nil
			}
			if e.kind != blame.Failed || e.line.own || e.line.again {
				continue
			}
			who := member{e.pool(), e.name}
			if was, is := failed[who]; is && err == nil && was.line == e.line && e.at-was.at > 3*second {
				err = fmt.Errorf("%s: line %d marks %s dead again, but no line shows a join, so the log seems to be filtered; pass unfiltered logs", shown(e.from.file), e.number, e.name)
			}
			failed[who] = e
		}
	}
	return err
}

// nameAfterFiles gives each agent whose member name is unknown the placeholder "the writer of FILE", and returns the
// placeholders. It updates *about, the member that the user asked about, if that is one of these agents.
func nameAfterFiles(writers []*writer, about *string) map[string]bool {
	renamed, nameless := map[string]string{}, map[string]bool{}
	for _, w := range writers {
		if !w.named {
			renamed[w.name] = cmp.Or(renamed[w.name], w.called()) // a log's rotated files have one writer
			w.name = renamed[w.name]
			nameless[w.name] = true
		}
	}
	*about = cmp.Or(renamed[*about], *about)
	return nameless
}

// dropFiles removes the placeholders in nameless, such as "the writer of a.log", from a report's lists of members. If
// any was listed, it tells the user how to supply the real name.
func dropFiles(report *blame.Report, nameless map[string]bool) {
	faulty := map[string]bool{}
	drop := func(members []string) []string {
		return slices.DeleteFunc(slices.Clone(members), func(name string) bool {
			if nameless[name] {
				faulty[name] = true
			}
			return nameless[name]
		})
	}
	report.Culprits = drop(report.Culprits)
	for i, f := range report.Faults {
		report.Faults[i].Members = drop(f.Members)
	}
	if len(faulty) > 0 {
		report.Verdict += fmt.Sprintf("\nThe logs don't show the name of %s. Set it with --name, or add the logs of other members.", listOf(faulty, ""))
	}
}
