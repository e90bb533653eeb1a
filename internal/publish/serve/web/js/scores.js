// Draws each member's health score over time, above the pings that the score spaces out.
/** @import { GroupRun } from "./runs.js" */
/** @import { Sketch } from "./sketch.js" */
import { letter, valueAt } from "./runs.js";
import { clamp } from "./sketch.js";

const left = 26, right = 396, top = 46, rowHeight = 47, perPoint = 6;
const past = 48, future = 42; // seconds; the future has room for the next ping of a member with a score of 4

/** @type {(sketch: Sketch, run: GroupRun, now: number) => void} */
export function drawScores(sketch, run, now) {
  const from = Math.max(0, now - past), to = from + past + future, bottom = top + (run.members.length - 1) * rowHeight;
  const x = (/** @type {number} */ t) => left + (clamp(t, from, to) - from) / (to - from) * (right - left);
  for (let t = Math.ceil(from / 16) * 16; t <= to; t += 16) sketch.draw(`text ${t}`, { class: "tick", x: x(t), y: bottom + 30 }, `${t} s`);
  sketch.draw("path now", { class: "now", d: `M${x(now)},${top - 34} V${bottom + 16}` });
  sketch.draw("text score", { class: "tick", x: 430, y: 12 }, "score");
  run.members.forEach((history, id) => {
    const { condition, healthScore, nextPeriod } = valueAt(history, now), isRunning = condition !== "crashed";
    const row = sketch.draw(`g ${id}`, { transform: `translate(0,${top + id * rowHeight})` });
    const steps = history.filter(({ at }) => at <= now)
      .map(({ at, value }) => `H${x(at)} V${value.condition === "crashed" ? 0 : -perPoint * value.healthScore}`);
    row.draw("path score", { class: "score overloaded", d: `M${left},0 ${steps.join(" ")} H${x(now)} V0` });
    const plan = `M${x(now)},0 V${-perPoint * healthScore} H${x(nextPeriod)} V0`;
    if (isRunning) row.draw("path plan", { class: "score overloaded", d: plan, opacity: 0.4 });
    row.draw("path lane", { class: isRunning ? "lane" : "lane crashed", d: `M${left},0 H${x(now)}` });
    row.draw("path future", { class: "future", d: `M${x(now)},0 H${right}` });
    row.draw("text name", { class: "who", x: 10 }, letter(id));
    row.draw("text score", { class: `value ${healthScore && isRunning ? "overloaded" : "unknown"}`, x: 430 }, isRunning ? String(healthScore) : "–");
    if (isRunning && nextPeriod <= to) row.draw("circle next", { class: "planned direct", cx: x(nextPeriod), r: 4 });
    run.messages.forEach((m, index) => {
      if (m.kind === "ping" && !m.helped && m.from === id && from <= m.sent && m.sent <= now) {
        row.draw(`circle ${index}`, { class: "tip direct", cx: x(m.sent), r: 4 });
      }
      if (m.kind === "nack" && !m.lost && m.to === id && from <= m.ended && m.ended <= now) {
        row.draw(`text ${index}`, { class: "note helped", x: x(m.ended), y: 13 }, "▴");
      }
    });
  });
  sketch.endFrame();
}
