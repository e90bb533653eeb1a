// The essay's first figure: the same attack on two clusters, of which one runs Lifeguard. It shows only who is wronged.
import { Group } from "./group.js";
import { make } from "./lab.js";
import { decode } from "./replay.js";
import { clamp, find, setText, Sketch } from "./sketch.js";
import { lasting, troublesAt } from "./verdict.js";

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
// These are simulated seconds. The attack lasts from 10 s to 70 s.
const start = 8;
export const end = 69.9;
// The first false positive takes about 25 s of attack, through which a new visitor shouldn't have to sit.
const speedUntilAlarm = 18, usualSpeed = 4.5;
const endStays = 4; // seconds of the reader's time, before the figure starts again
const width = 300, columns = 5, radius = 12;

/** @type {Map<string, Promise<any>>} by what the members run */
const replays = new Map();

/**
 * Simulates the attack, unless that has been done, and returns the trial at its start.
 * @param {string} remedy a value of the experiment's axis "lifeguard"
 */
async function runAttack(remedy) {
  const replay = replays.get(remedy) ?? recordAttack(remedy);
  replays.set(remedy, replay);
  replay.catch(() => replays.delete(remedy));
  return new Group(await replay);
}

/** @param {string} remedy */
async function recordAttack(remedy) {
  const replay = decode(await make("attack", new URLSearchParams({ remedy }), new AbortController().signal));
  replay.faultEvents = lasting(replay);
  return replay;
}

export class Opening {
  /** @type {Group[]} */ groups = [];
  isPlaying = !reducedMotion.matches;
  time = this.isPlaying ? start : end;
  #stayed = 0;
  #requests = 0;

  /** @param {HTMLElement} element */
  constructor(element) {
    this.element = element;
    this.panes = [...element.querySelectorAll(".versus > div")].map((pane) => ({ pane, sketch: new Sketch(find(pane, "svg")) }));
    this.scrub = Object.assign(find(element, ".scrub", HTMLInputElement), { min: String(start), max: String(end) });
    this.scrub.oninput = () => {
      this.isPlaying = false;
      this.seek(this.scrub.valueAsNumber);
    };
    find(element, ".play").onclick = () => {
      this.isPlaying = !this.isPlaying;
      this.seek(this.isPlaying && this.time === end ? start : this.time);
    };
  }

  async open() {
    const { element } = this, request = ++this.#requests;
    element.ariaBusy = "true";
    setText(find(element, ".problem"), "");
    try {
      const groups = await Promise.all(this.panes.map(({ pane }) => runAttack(pane.getAttribute("data-remedy") ?? "")));
      if (request !== this.#requests) return; // The reader has chosen another remedy meanwhile.
      this.groups = groups;
      this.seek(this.time);
    } catch (error) {
      if (request !== this.#requests) return;
      setText(find(element, ".clock"), "");
      setText(find(element, ".problem"), error instanceof Error ? error.message : String(error));
    }
    element.ariaBusy = "false";
  }

  /** @param {number} seconds of the reader's time */
  advance(seconds) {
    if (!this.isPlaying || !this.groups.length) return;
    const speed = this.groups[0].falsely ? usualSpeed : speedUntilAlarm;
    if (this.time < end) this.seek(this.time + speed * seconds);
    else if ((this.#stayed += seconds) > endStays) this.seek(start);
  }

  /** @param {number} time */
  seek(time) {
    if (!this.groups.length) return;
    const { element } = this, t = this.time = clamp(time, start, end);
    this.#stayed = 0;
    this.groups.forEach((group, i) => {
      const { pane, sketch } = this.panes[i];
      group.seek(t);
      drawCluster(sketch, group, t);
      setText(find(pane, ".count"), String(group.falsely));
      pane.classList.toggle("wronged", Boolean(group.falsely));
    });
    const since = t - this.groups[0].replay.faultEvents[0].at;
    this.scrub.value = String(t);
    setText(find(element, ".clock"), this.scrub.ariaValueText = since < 0 ? "Before the attack" : `${since.toFixed(0)} s of attack`);
    setText(find(element, ".play"), this.isPlaying ? "Pause" : "Play");
  }
}

/** @type {(sketch: Sketch, group: Group, t: number) => void} */
function drawCluster(sketch, group, t) {
  const edge = group.replay.sites[0].members, attacked = troublesAt(group.replay, t);
  const places = Array.from({ length: group.n }, (_, id) => id < edge
    ? [width / 2 + (id - (edge - 1) / 2) * 62, 44]
    : [width / 2 + ((id - edge) % columns - (columns - 1) / 2) * 54, 112 + Math.floor((id - edge) / columns) * 38]);
  const [flood, lines, discs] = ["flood", "lines", "discs"].map((layer) => sketch.draw(`g ${layer}`));
  places.forEach(([x, y], id) => {
    const isWronged = group.wrong(id) > 0, state = attacked.has(id) ? "overloaded" : isWronged ? "dead" : "alive";
    const server = discs.draw(`g ${id}`, { class: `server ${state}`, transform: `translate(${x},${y})` });
    server.draw("circle", { r: radius });
    if (isWronged) server.draw("path", { d: "M-4.5,-4.5 l9,9 m0,-9 l-9,9" });
    for (const side of attacked.has(id) ? [-1, 0, 1] : []) {
      const d = `M${x + 22 * side},0 L${x + 6 * side},${y - radius - 3}`;
      flood.draw(`path ${id} ${side}`, { class: "flood overloaded", d, "stroke-dashoffset": (-8 * t + 5 * side + 3 * id).toFixed(1) });
    }
    places.forEach((from, by) => {
      if (isWronged && group.found(by, id)) lines.draw(`path ${by} ${id}`, { class: "blame dead", d: `M${from} L${x},${y}`, pathLength: 1 });
    });
  });
  sketch.endFrame();
}
