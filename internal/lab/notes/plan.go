package notes

import (
	"fmt"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/worlds/settings"
)

// describeLeftOut names the inherited figures and the metrics that some configurations can't have.
func describeLeftOut(_ *run.Runner, p *run.Plan) []Note {
	return at(Routine, slices.Concat(p.Definition.LeftOut(), p.Unmeasured())...)
}

func describeUnknownCode(_ *run.Runner, p *run.Plan) []Note { return at(Doubt, p.UnknownCode()...) }

func describeLastingSplit(_ *run.Runner, p *run.Plan) []Note {
	choosesReconnects := func(c run.Cell) bool { return c.Setup().Sets("system.reconnect_interval") }
	if !slices.ContainsFunc(p.Cells, staysSplit) || slices.ContainsFunc(p.Cells, choosesReconnects) {
		return nil
	}
	return []Note{{
		Fact:   "A long partition never heals in this experiment because, as in plain memberlist, members don't reconnect to dead members.",
		Advice: "To reconnect as Serf and Consul do, use --set system.reconnect_interval=30s.",
	}}
}

// staysSplit reports whether a partition ends in a cluster that only reconnects could heal. With the paper's precedence,
// even those can't.
func staysSplit(c run.Cell) bool {
	setup := c.Setup()
	if !slices.ContainsFunc(setup.Faults(), func(e settings.Event) bool { return setup.Sets(e.Key + ".partition.for") }) {
		return false
	}
	system := setup.Scenario().System
	return system.Precedence == "deployed" && system.ReconnectInterval == 0
}

func describeSkippedControls(_ *run.Runner, p *run.Plan) []Note {
	if d := p.Definition; d.Superseded() && len(d.Controls) > 0 {
		return at(Routine, fmt.Sprintf("This is an old version, so its controls are skipped. Those of the current version run with `repro run %s`.", d.ID))
	}
	return nil
}

// describeSkippedWork names the pictures that weren't drawn, and the trials that weren't recomputed or had to be smaller.
func describeSkippedWork(_ *run.Runner, p *run.Plan) []Note {
	return at(Routine, append(p.SkippedPictures(), p.NotRecomputed(), p.Fits())...)
}

func describeOwnCode(runner *run.Runner, p *run.Plan) []Note {
	notes := at(Doubt, WarnOfHiddenData(runner, p)...)
	if i := slices.IndexFunc(p.Cells, func(c run.Cell) bool { return added.Hidden(c.Spec) != "" }); i >= 0 {
		notes = append(notes, Note{Fact: "This run uses your program's " + added.Hidden(p.Cells[i].Spec) + ", which overrides the built-in one with the same name."})
	}
	return notes
}

// WarnOfHiddenData returns a warning if a plan runs user code that embeds files which its fingerprint doesn't cover.
func WarnOfHiddenData(runner *run.Runner, plans ...*run.Plan) []string {
	if runner.CodeWarning == "" || !slices.ContainsFunc(plans, (*run.Plan).RunsOwnCode) {
		return nil
	}
	return []string{runner.CodeWarning}
}

func describeInstantDelivery(_ *run.Runner, p *run.Plan) []Note {
	if slices.ContainsFunc(p.Cells, func(c run.Cell) bool { return c.Setup().DeliversInstantly() }) {
		return at(Routine, "Messages are delivered instantly, because neither network.latency nor network.dataset is set.")
	}
	return nil
}
