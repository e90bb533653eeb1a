// Draws one suspicion timer for each member, as a bar that confirmations shorten.
/** @import { Belief, GroupRun, History } from "./runs.js" */
/** @import { Sketch } from "./sketch.js" */
import { letter, valueAt } from "./runs.js";

/**
 * @typedef {object} Suspicion
 * @property {number} by
 * @property {number} about
 * @property {number} began
 * @property {number} ended
 * @property {string} outcome the suspect's state afterward
 * @property {History<Belief>} steps its start, and each confirmation
 */

const left = 12, right = 448, top = 34, rowHeight = 45, barHeight = 14;
const shortest = 32, confirmedOnce = 91, longest = 192; // seconds, as in package essay
const resultStays = 4; // seconds for which a finished suspicion keeps its row from a newer one

const x = (/** @type {number} */ seconds) => left + Math.min(seconds / longest, 1) * (right - left);

/**
 * Lists every suspicion of a run, the oldest first.
 * @type {(run: GroupRun) => Suspicion[]}
 */
export function listSuspicions(run) {
  return run.lists.flatMap((list, by) => list.flatMap((history, about) => {
    const starts = new Set(history.filter(({ value }) => value.state === "suspect").map(({ value }) => value.began));
    return [...starts].map((began) => {
      const steps = history.filter(({ value }) => value.state === "suspect" && value.began === began);
      const next = history[history.indexOf(steps[steps.length - 1]) + 1];
      return { by, about, began, ended: next?.at ?? Infinity, outcome: next?.value.state ?? "suspect", steps };
    });
  })).sort((a, b) => a.began - b.began);
}

/**
 * Picks the suspicion for a member's row. Those that involve a crashed or overloaded member come first, because the
 * others are refuted within seconds, and would make the row flicker.
 * @type {(run: GroupRun, all: Suspicion[], id: number, t: number) => Suspicion | undefined}
 */
function chooseSuspicion(run, all, id, t) {
  const own = all.filter((s) => s.by === id && s.began <= t);
  const troubled = own.filter((s) => [s.by, s.about].some((member) => valueAt(run.members[member], s.began).condition !== "healthy"));
  const candidates = troubled.length ? troubled : own, lastEnd = Math.max(...candidates.map((s) => s.ended));
  return candidates.find((s) => t < s.ended + resultStays) ?? candidates.find((s) => s.ended === lastEnd);
}

/** @type {(sketch: Sketch, run: GroupRun, suspicions: Suspicion[], t: number) => void} */
export function drawTimers(sketch, run, suspicions, t) {
  const bottom = top + run.members.length * rowHeight;
  for (const seconds of [0, shortest, confirmedOnce, longest]) {
    const anchor = seconds === 0 ? " start" : seconds === longest ? " end" : "";
    sketch.draw(`text ${seconds}`, { class: `tick${anchor}`, x: x(seconds), y: bottom + 6 }, `${seconds} s`);
  }
  sketch.draw("text fixed", { class: "tick start", x: x(shortest) - 8, y: 14 }, "▾ Plain SWIM declares the suspect dead here");
  run.members.forEach((history, id) => {
    const isCrashed = valueAt(history, t).condition === "crashed", s = isCrashed ? undefined : chooseSuspicion(run, suspicions, id, t);
    const state = !s ? "unknown" : t < s.ended ? "suspect" : s.outcome;
    const row = sketch.draw(`g ${id}`, { class: `timer-row ${state}`, transform: `translate(0,${top + id * rowHeight})` });
    const bar = { x: left, y: 17, height: barHeight, rx: 3 };
    row.draw("rect track", { ...bar, class: "track", width: right - left });
    const text = s ? describeSuspicion(run, s, t) : `${letter(id)} ${isCrashed ? "has crashed" : "suspects nobody"}`;
    row.draw("text", { class: "start", x: left, y: 5 }, text);
    if (s) {
      const timeouts = listTimeouts(s, t);
      const waited = Math.min(t, s.ended) - s.began, timeout = Math.max(timeouts[timeouts.length - 1], waited);
      // The key names the suspicion, so that only a confirmation animates the bar's width.
      const bars = row.draw(`g ${s.about} ${s.began}`);
      bars.draw("rect timeout", { ...bar, class: "timeout", width: x(timeout) - left });
      bars.draw("rect waited", { ...bar, class: "waited", width: x(waited) - left });
    }
    row.draw(`path ${s?.about} ${s?.began}`, { class: "fixed", d: `M${x(shortest)},17 v${barHeight + 4}` });
  });
  sketch.endFrame();
}

/**
 * Lists the lengths that a suspicion's timeout has had until an instant.
 * @type {(s: Suspicion, t: number) => number[]}
 */
const listTimeouts = (s, t) => [...new Set(s.steps.filter(({ at }) => at <= t).map(({ value }) => Math.round(value.deadline - s.began)))];

/** @type {(run: GroupRun, s: Suspicion, t: number) => string} */
function describeSuspicion(run, s, t) {
  const [who, whom] = [s.by, s.about].map(letter), timeouts = listTimeouts(s, t);
  let deed = `${valueAt(run.members[s.by], t).condition === "overloaded" ? "Overloaded " : ""}${who} suspects ${whom}`;
  if (t >= s.ended && s.outcome !== "dead") deed = `${who} reads ${whom}’s refutation`;
  else if (t >= s.ended) {
    const isOwn = run.events.some((e) => e.kind === "dead" && e.at === s.ended && e.by === s.by && e.about === s.about && !e.hearsay);
    deed = isOwn ? `${who} declares ${whom} dead` : `${who} hears that ${whom} is dead`;
  }
  return `${deed}. Timeout: ${timeouts.join(" → ")} s${timeouts.length > 1 ? "" : ", unconfirmed"}`;
}
