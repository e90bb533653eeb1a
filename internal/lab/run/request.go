package run

import (
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/text/shellword"
)

// Request is what one command asks of its experiments. Each [Plan] carries the request that it was made for, so nothing
// after planning needs another. The methods below are all that its flags change about where trials come from.
type Request struct {
	Profile   define.Profile
	Overrides []define.Override
	// World, unless empty, is where experiments run, instead of the first world that each lists.
	World string
	// MemberProgram applies to experiments whose members are a user's program.
	MemberProgram MemberProgram
	// NoReference computes every trial here, as the profile full does anyway.
	NoReference bool
	// Accepts lets the lockfile take new experiments and outcomes, and makes an extends key without a version mean the
	// current version.
	Accepts bool
	// Share is the part of the missing trials that runs here.
	Share Share
	// SkipsPictures keeps [Runner.Run] from replaying the trials that pictures show.
	SkipsPictures bool

	// Rerecord is the first half of --rerecord. Such a plan reads no recording, so one that no longer fits is no error.
	// [Runner.Record] then runs all of the trials that can't be repeated, and no others, in a store of their own from which
	// an interrupted command resumes. It replaces each recording as a whole, so it refuses --set and the smoke profile.
	Rerecord bool
	// HasRecorded is the second half, which is an ordinary run that reads the new recordings.
	HasRecorded bool
	// KeepsRecordings reads a world's recording even if [Request.MeasuresAgain] would otherwise be true.
	KeepsRecordings bool

	fits    []define.Override // those of Overrides that [Runner.fitted] added
	unsplit []string          // see [sweep.Request.Unsplit]
}

// Standard asks for the experiments as they are written, which is what paper/ is made of.
var Standard = Request{Profile: define.Standard}

// Changed says that the user changed the experiments for this call, with --set, --world or --member-program.
func (r Request) Changed() bool {
	return len(r.Overrides) > 0 || r.World != "" || r.MemberProgram.Override != ""
}

// Publishes says that this call gives the results that paper/ is made of.
func (r Request) Publishes() bool {
	return r.Profile == define.Standard && !r.Changed() && !r.NoReference
}

// MeasuresAgain reports whether this is a spot check, in which trials of the named world run even if they are recorded.
func (r Request) MeasuresAgain() bool {
	usesRecordings := r.Rerecord || r.HasRecorded || r.KeepsRecordings
	return r.World != "" && !usesRecordings && (r.Profile == define.Smoke || r.NoReference)
}

func (r Request) readsRecordings() bool { return !r.Rerecord && !r.MeasuresAgain() }

// ReadsReference reports whether a definition's stored results are used. A smoke run does so only for an extension, so
// that trying one out mostly computes just its new configurations.
func (r Request) ReadsReference(d *define.Definition) bool {
	return d.ReadsReference() && !r.NoReference && (r.Profile == define.Standard || r.Profile == define.Smoke && d.Base() != nil)
}

// MayRun reports whether a configuration's trials may run. Naming a world is consent to run those that can't be repeated.
func (r Request) MayRun(c Cell) bool {
	if c.Source == Unrecorded {
		return r.Rerecord || r.World != ""
	}
	return c.repeatable() && !r.Rerecord
}

// mayCheck reports whether to have the world validate a configuration. Validation can start an external program, so it is
// limited to configurations that are repeatable or allowed to run.
func (r Request) mayCheck(c Cell) bool { return c.repeatable() || r.MayRun(c) }

// keysUnrecordedByCode reports whether a change to the measured code invalidates trials that can't be repeated. It does
// if they are only cached. Those of a new recording keep their keys, and resume from a directory for each code.
func (r Request) keysUnrecordedByCode() bool { return !r.Rerecord }

// keepsParameters says that trials have the parameters that the definition gives them.
func (r Request) keepsParameters() bool {
	return r.World == "" && !slices.ContainsFunc(r.Overrides, func(o define.Override) bool { return o.Key != "trials" })
}

// identity is equal for requests that give the same plans.
func (r Request) identity() string {
	return fmt.Sprintln(r.Profile, r.Overrides, r.World, r.NoReference, r.Rerecord, r.MeasuresAgain()) + r.MemberProgram.Override
}

// MemoName returns the name of one kind of memo for an experiment. Changed experiments and --no-reference use separate
// names, so that they don't overwrite the usual memo.
func (r Request) MemoName(kind, address string) string {
	name := kind + "/" + strings.ReplaceAll(address, "/", "-") + "." + string(r.Profile)
	if r.Changed() {
		name += ".changed"
	} else if r.NoReference {
		name += ".computed"
	}
	return name
}

// SetFlags returns the user's overrides as the flags that ask for them.
func (r Request) SetFlags() (flags []string) {
	for _, o := range r.Overrides {
		if !slices.Contains(r.fits, o) {
			flags = append(flags, "--set "+shellword.Quote(o.Key+"="+o.Value))
		}
	}
	return flags
}

// DescribeChanges returns the flags that make [Request.Changed] true.
func (r Request) DescribeChanges() string {
	flags := r.SetFlags()
	if command := r.MemberProgram.Override; command != "" {
		flags = append(flags, fmt.Sprintf("--member-program %q", command))
	}
	if r.World != "" {
		flags = append(flags, "--world "+r.World)
	}
	return strings.Join(flags, " ")
}
