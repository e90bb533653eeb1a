// Draws the space-time diagram of a group of the essay. Each member has a lane, and time runs to the right.
/** @import { GroupRun } from "./runs.js" */
/** @import { Sketch } from "./sketch.js" */
import { endOfTravel, isGossip, letter, toneOf } from "./runs.js";
import { clamp, crossPath, interpolate } from "./sketch.js";

const left = 26, right = 446, top = 28, bottom = 240;

/** @typedef {{from: number, now: number, x: (t: number) => number, y: (member: number) => number}} Scale */

/** @type {(sketch: Sketch, run: GroupRun, now: number, periods: number) => void} */
export function drawLanes(sketch, run, now, periods) {
  const span = run.period * periods, from = Math.max(0, now - span);
  /** @type {Scale} */
  const scale = {
    from, now,
    x: (t) => left + (clamp(t, from, now) - from) / span * (right - left),
    y: (member) => top + member / (run.members.length - 1) * (bottom - top),
  };
  const axes = sketch.draw("g axes");
  for (let t = Math.ceil(from / run.period) * run.period; t <= from + span; t += run.period) {
    axes.draw(`text ${t}`, { class: "tick", x: left + (t - from) / span * (right - left), y: bottom + 30 }, `${t} s`);
  }
  axes.draw("path now", { class: "now", d: `M${scale.x(now)},${top - 14} V${bottom + 14}` });
  run.members.forEach((history, id) => {
    const y = scale.y(id), changes = history.filter((c, i) => c.value.condition !== history[i - 1]?.value.condition);
    axes.draw(`text member ${id}`, { class: "who", x: 10, y }, letter(id));
    axes.draw(`path ${id}`, { class: "future", d: `M${scale.x(now)},${y} H${right}` });
    changes.forEach(({ at, value }, i) => {
      const d = `M${scale.x(at)},${y} H${scale.x(changes[i + 1]?.at ?? now)}`;
      axes.draw(`path ${id} ${i}`, { class: `lane ${value.condition}`, d });
    });
  });
  const changes = run.events.filter((e) => ["split", "repair"].includes(e.kind));
  changes.forEach(({ at, kind }, i) => {
    const d = `M${scale.x(at)},${(top + bottom) / 2} H${scale.x(changes[i + 1]?.at ?? now)}`;
    if (kind === "split") axes.draw(`path wall ${i}`, { class: "wall", d });
  });
  drawMessages(sketch.draw("g messages"), run, scale);
  drawEvents(sketch.draw("g events"), run, scale);
  sketch.endFrame();
}

/** @type {(layer: Sketch, run: GroupRun, scale: Scale) => void} */
function drawMessages(layer, run, { from, now, x, y }) {
  const faintest = run.messages.some((m) => m.updates) ? 0.15 : 0.45;
  run.messages.forEach((m, index) => {
    const end = endOfTravel(run, m);
    if (m.sent > now || end < from) return;
    /** @param {number} t */
    const locate = (t) => [x(t), ...interpolate([y(m.from)], [y(m.to)], (clamp(t, from, now) - m.sent) / run.latency)];
    // A message that told its receiver something new has that update's colour. The others fade.
    const news = m.updates && run.events.find((e) => isGossip(e) && e.at === end && e.by === m.to);
    const tip = locate(end), line = layer.draw(`g ${index}`, { class: news ? `news ${news.kind}` : toneOf(m) });
    const opacity = news || toneOf(m) === "exchange" ? 1 : clamp(0.9 - (now - end) / run.period, faintest, 0.9).toFixed(2);
    line.draw("path", { class: "flight", d: `M${locate(m.sent)} L${tip}`, opacity });
    if (m.lost && m.ended <= Math.min(end, now)) line.draw("path loss", { class: "loss", d: crossPath(tip, 3) });
    else line.draw("circle", { class: "tip", cx: tip[0], cy: tip[1], r: 1.8, opacity });
  });
}

/** @type {(layer: Sketch, run: GroupRun, scale: Scale) => void} */
function drawEvents(layer, run, { from, now, x, y }) {
  // For each lane, where the last label above it and below it ends. A label that finds no room is left out.
  const taken = run.members.map(() => run.members.length > 5 ? [0] : [0, 0]);
  run.events.forEach((e, index) => {
    const text = {
      suspect: `suspects ${letter(e.about)}`, dead: `${letter(e.about)} dead`, alive: `${letter(e.about)} alive`,
      refute: "refutes", confirm: "confirms",
      crashed: "crashed", stalled: "stalled", overloaded: "overloaded",
    }[e.kind];
    if (!text || e.at < from || e.at > now) return;
    const isHeard = isGossip(e);
    const mark = layer.draw(`g ${index}`, { class: `event ${e.kind}${isHeard ? " heard" : ""}` });
    mark.draw("circle", { cx: x(e.at), cy: y(e.by), r: isHeard ? 3.2 : 4.2 });
    const half = 3.2 * text.length, centre = clamp(x(e.at), left + half, right + 12 - half);
    const row = taken[e.by].findIndex((end) => end + 12 < centre - half);
    if (isHeard || row < 0) return;
    taken[e.by][row] = centre + half;
    mark.draw("text", { x: centre, y: y(e.by) + (row ? 14 : -13) }, text);
  });
}
