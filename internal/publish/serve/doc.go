// Package serve serves the laboratory's live pages: the report, coordinates that
// find their places, and a group of members at work.
//
//	browser ──GET──▶ guard: loopback names only, GET only, nothing from outside
//	                   ├─ /                     pages, scripts and styles, built in
//	                   ├─ /report/              the report's folder
//	                   ├─ /source/              the code and the documents the pages speak of
//	                   ├─ /api/catalogue        what there is to choose from, JSON
//	                   └─ /api/replay/<kind>?…  a replay; encode.go has its form
//
// All that a page shows stands in its address: what it replays (a trial of a
// definition by its experiment, cell and seed, or the reader's own choices), and
// how it is looked at (the instant, a chosen node, how the picture is turned).
//
// What is replayed is always a trial, run by the simulator that runs it in experiments,
// while somebody watches who changes nothing:
//
//	                                   ┌─ coordinates.Observe ─▶ sampler ─▶ align, judge ─▶ Embedding
//	definition or choices ─▶ trial.Spec┤                         frames     undo drift and spin
//	                                   └─ the event log ───────▶ recorder ─▶ Environment.Group
//
// A replay holds what was, in milliseconds and seconds of virtual time, and leaves it to
// the page what to make of it. The same options give the same replay, byte for byte. What
// a page computes itself, the round trip that two places predict, it computes as
// [Embedding.Predicted] does.
//
// The start page is an essay with figures in which the reader causes the faults. Package essay
// runs them, and web/js/figure.js plays them, at a speed that brings each task's result within
// ten seconds (web/js/pace.js). The attack and the world map are replays. README.md's animation,
// attack.gif, shows the Membership page; `make pictures` records it in Chromium.
//
// The pages need nothing that is not built in: no other host is ever asked, and
// the browser is told to refuse any attempt. What is drawn, and how, is in
// web/js, one module a concept; there is no build step.
//
// WriteSite writes the same pages for hosts of static files, and for readers who have
// installed nothing: lab/ is the simulator for their browser.
package serve
