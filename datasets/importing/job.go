package importing

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/text/input"
)

// job is what all stages of one import share: options, limits, and what the user will be told.
type job struct {
	ctx    context.Context
	o      Options
	limits input.Limits
	file   string // the name of the current file

	encodingError error // set if the current file isn't valid text
	question      error // the first ambiguity that the user must settle (see ask)

	// err is set if the import is canceled or exceeds a limit. It stops all loops, and takes priority over other errors.
	err          error
	cells, steps int
	headings     map[string]*heading
	aliases      map[string]string  // host names by address, if a tool printed both
	kinds        map[string]string  // the first value of each column such as protocol
	cutNames     map[[2]string]bool // each source with each name that mtr truncated

	account
	doubted   []string // names in the current file that were skipped, but could be nodes (see names.go)
	unsure    []string // names in the current file that --node or --not-node must settle
	settled   []string // names that would be doubted without --not-node
	lastDoubt string   // the most recent hint about doubted names, for appending to an error

	appliedFlags   map[string]bool  // by name, the flags that some file has used
	overruledFlags map[string]error // why a file could not use a flag

	said            map[string]bool
	notes, warnings []string
	leftOut         []LeftOut
}

func newJob(ctx context.Context, o Options) *job {
	usual := DefaultLimits()
	o.Limits.Cells = cmp.Or(o.Limits.Cells, usual.Cells)
	return &job{ctx: ctx, o: o, account: account{unusedAt: map[string]int{}},
		appliedFlags: map[string]bool{}, overruledFlags: map[string]error{}, kinds: map[string]string{},
		headings: map[string]*heading{}, aliases: map[string]string{}, cutNames: map[[2]string]bool{}, said: map[string]bool{}, limits: input.Limits{
			Size:     input.Bytes(cmp.Or(o.Limits.Size, usual.Size)),
			Unpacked: input.Bytes(cmp.Or(o.Limits.Unpacked, usual.Unpacked)),
			Nesting:  cmp.Or(o.Limits.Nesting, usual.Nesting),
		}}
}

// step reports whether a long loop should continue. Every 64th call checks for cancellation and shows progress, such as "row 640".
func (j *job) step(doing string, done int) bool {
	if j.steps++; j.steps%64 == 0 && j.err == nil {
		j.err = j.ctx.Err()
		j.tell("reading %s: %s %d", j.file, doing, done)
	}
	return j.err == nil
}

// tell sends a progress message to Options.Progress, if that is set.
func (j *job) tell(format string, args ...any) {
	if j.o.Progress != nil {
		j.o.Progress(fmt.Sprintf(format, args...))
	}
}

// fits reports whether this many more cells stay within --max-cells. If they don't, it sets j.err.
func (j *job) fits(cells int) bool {
	if j.err == nil && cells > j.o.Limits.Cells-j.cells {
		j.err = &input.LimitError{File: j.file, What: fmt.Sprintf("the input has more than %d cells", j.o.Limits.Cells), Flag: "--max-cells"}
	}
	return j.err == nil
}

// place formats a location in the current file, such as "pairs.csv:7". For line 0, it returns only the file name.
func (j *job) place(line int) string {
	if line > 0 {
		return fmt.Sprintf("%s:%d", j.file, line)
	}
	return j.file
}

// errorf returns an error that starts with the current file's name and, unless it's 0, the line number.
func (j *job) errorf(line int, format string, args ...any) error {
	return fmt.Errorf("%s: %s", j.place(line), printable(fmt.Sprintf(format, args...)))
}

// note adds a message about how the input was read to the import's summary, once.
func (j *job) note(format string, args ...any) { j.say(&j.notes, format, args) }

// ask fails the import, because the input has several readings. The message must name the flag for each. Reading goes on,
// because an error says more, and because a table that turns out to hold no RTTs raises no question.
func (j *job) ask(format string, args ...any) {
	j.question = cmp.Or(j.question, j.errorf(0, format, args...))
}

// warn adds a warning to the import's summary, once. It is for what no flag could read differently. Otherwise, use ask.
func (j *job) warn(format string, args ...any) { j.say(&j.warnings, format, args) }

// say appends a message to the notes or the warnings, unless it's a duplicate.
func (j *job) say(to *[]string, format string, args []any) {
	if text := fmt.Sprintf(format, args...); !j.said[text] {
		j.said[text], *to = true, append(*to, text)
	}
}

// The reasons for which a line is left out.
const (
	isRemark      = "of remarks"
	isUnknown     = "not understood"
	hasNoTime     = "without a time"
	hasFailed     = "of failed probes, which count as loss"
	isToItself    = "from a node to itself"
	isOtherMatter = "about something else"
)

// leave counts a skipped line under its reason, for the import's summary.
func (j *job) leave(reason string, line int) {
	at := slices.IndexFunc(j.leftOut, func(l LeftOut) bool { return l.Reason == reason })
	if at < 0 {
		at, j.leftOut = len(j.leftOut), append(j.leftOut, LeftOut{Reason: reason, First: j.place(line)})
	}
	j.leftOut[at].Lines++
}

// checkChoice returns an error if a flag is set to anything but one of the space-separated words.
func checkChoice(flag, value, words string) error {
	if choices := strings.Fields(words); value != "" && !slices.Contains(choices, value) {
		last := len(choices) - 1
		return fmt.Errorf("--%s %s is not valid; expected %s or %s", flag, short(value), strings.Join(choices[:last], ", "), choices[last])
	}
	return nil
}
