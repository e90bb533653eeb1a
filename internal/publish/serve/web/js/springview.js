// Shows Vivaldi in the essay: members on a map with springs between them, and the map's error over time.
/** @import { SpringRun } from "./runs.js" */
/** @import { Figure } from "./figure.js" */
/** @import { Sketch } from "./sketch.js" */
import { letter, listLinks } from "./runs.js";
import { asButton, clamp, distance, find, interpolate, setLines, setText } from "./sketch.js";

const reach = 195; // how far from the picture's centre a member may be drawn
const usualZoom = 2.25; // units of the picture for each millisecond
const shortestDrag = 4; // pixels; anything less is a click, which moves nobody
const relaxedWithin = 0.03; // the relative error up to which a spring is drawn at rest
/** @type {Record<string, number[]>} */
const arrowKeys = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

export class SpringView {
  /** @type {{id: number, from: number[], place?: number[]} | undefined} */ dragged;
  /** @type {number[][]} */ places = [];
  /** @type {number[][]} where the frame being drawn has labels */ labeled = [];
  camera = [0, 0, usualZoom];

  /**
   * @param {Figure} figure
   * @param {SpringRun} run
   */
  constructor(figure, run) {
    this.figure = figure;
    this.run = run;
    this.stops = run.frames.map((frame) => frame.at + 0.9 * run.interval);
    let camera = this.camera;
    this.cameras = run.frames.map((frame) => camera = followMembers(camera, frame.places));
    this.svg = find(figure.element, ".scene", SVGSVGElement);
    this.listenForMoves();
  }

  /** Replaces the handlers of the view of the previous run. */
  listenForMoves() {
    const { svg, figure } = this;
    /** @param {Event} event */
    const findMember = ({ target }) => Number(/** @type {Element} */ (target).closest(".member")?.getAttribute("data-id") ?? -1);
    /** @type {(id: number, place: number[]) => Promise<void>} */
    const move = (id, place) => figure.act(`move:${id}:${place.map(Math.round).join(":")}`);
    svg.ontouchstart = (event) => { if (findMember(event) >= 0) event.preventDefault(); }; // A drag must not scroll the page.
    svg.onpointerdown = (event) => {
      const id = findMember(event);
      if (id < 0) return;
      svg.setPointerCapture(event.pointerId);
      this.dragged = { id, from: [event.clientX, event.clientY] };
      figure.holds.add("drag");
    };
    svg.onpointermove = (event) => {
      if (!this.dragged) return;
      if (!this.dragged.place && distance(this.dragged.from, [event.clientX, event.clientY]) < shortestDrag) return;
      const { x, y } = new DOMPoint(event.clientX, event.clientY).matrixTransform(svg.getScreenCTM()?.inverse());
      this.dragged.place = [x, y].map((v, axis) => clamp(v, -reach, reach) / this.camera[2] + this.camera[axis]);
      figure.draw();
    };
    svg.onlostpointercapture = async () => {
      figure.holds.delete("drag");
      if (this.dragged?.place) await move(this.dragged.id, this.dragged.place);
      this.dragged = undefined;
    };
    svg.onkeydown = (event) => {
      const id = findMember(event), direction = arrowKeys[event.key];
      if (id < 0 || !direction) return;
      event.preventDefault();
      move(id, this.places[id].map((x, axis) => x + 30 * direction[axis]));
    };
  }

  /** @param {number} t */
  draw(t) {
    const { run, figure } = this, index = run.frames.findLastIndex((f) => f.at <= t), before = Math.max(index - 1, 0);
    const frame = run.frames[index], isMeasuring = frame.verb === "measure";
    const eased = isMeasuring ? 1 - (1 - clamp((t - frame.at) / (0.9 * run.interval), 0, 1)) ** 2 : 1;
    this.places = frame.places.map((place, id) => interpolate(run.frames[before].places[id], place, eased));
    this.camera = interpolate(this.cameras[before], this.cameras[index], eased);
    if (this.dragged?.place) this.places[this.dragged.id] = this.dragged.place;
    const points = this.places.map((place) => place.map((x, axis) => (x - this.camera[axis]) * this.camera[2]));

    this.labeled = [];
    for (const [a, b] of listLinks(points.length)) this.drawSpring(figure.scene, a, b, points, run.rtts[frame.network][a][b]);
    points.forEach((point, id) => {
      const member = figure.scene.draw(`g ${id}`, {
        class: "member movable", transform: `translate(${point})`, "data-id": id,
        tabindex: 0, role: "application", "aria-label": `member ${letter(id)}; the arrow keys move it`,
      });
      member.draw("circle", { class: "disc", r: 19 });
      member.draw("text", { class: "id" }, letter(id));
    });
    figure.scene.endFrame();
    this.drawErrors(figure.history, t);
    setText(find(figure.element, ".caption"), `The map is off by ${Math.round(100 * frame.error)}%`);
    // While the figure plays, the log keeps to a pace at which it can be read.
    const told = figure.isAnimated ? run.frames.findLastIndex((f) => f.at <= Math.floor(t)) : index;
    setLines(find(figure.element, ".log"), [...Array(told + 1).keys()].slice(-5).map((i) => this.describeFrame(i)));
  }

  /** @type {(scene: Sketch, a: number, b: number, points: number[][], rtt: number) => void} */
  drawSpring(scene, a, b, points, rtt) {
    const length = distance(this.places[a], this.places[b]), isLong = rtt > this.run.rtts[0][a][b];
    const verb = isLong ? "restore" : "lengthen";
    const spring = scene.draw("g springs").draw(`g ${a} ${b}`, {
      class: `spring ${nameStrain(length, rtt)}${isLong ? " long" : ""}`,
      ...asButton(`${verb} the link between ${letter(a)} and ${letter(b)}`, `${verb}:${a}:${b}`),
    });
    spring.draw("path reach", { class: "reach", d: `M${points[a]} L${points[b]}` });
    spring.draw("path coil", { class: "coil", d: coilPath(points[a], points[b], Math.round(rtt / 9), points.length > 2 ? 3.5 : 9) });
    const labels = scene.draw("g labels").draw(`g ${a} ${b}`, { class: `lengths ${nameStrain(length, rtt)}` });
    if (points.length > 2) {
      // Springs that cross near their middles would print one label over the other, so the later label slides along its spring.
      const spots = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8].map((share) => interpolate(points[a], points[b], share));
      const isFree = (/** @type {number[]} */ at) => this.labeled.every((p) => Math.abs(p[0] - at[0]) > 50 || Math.abs(p[1] - at[1]) > 19);
      const [x, y] = spots.find(isFree) ?? spots[0];
      this.labeled.push([x, y]);
      labels.draw("text", { x, y }, `${Math.round(rtt)} ms`);
      return;
    }
    // A single spring has room for two rulers.
    Object.entries({ "measured RTT": rtt, "distance on the map": length }).forEach(([name, ms], row) => {
      const ruler = labels.draw(`g ${row}`, { class: row ? "ruler" : "ruler relaxed", transform: `translate(0,${130 + 18 * row})` });
      const half = ms * this.camera[2] / 2;
      ruler.draw("path", { d: `M${-half},-5 v10 m0,-5 H${half} m0,-5 v10` });
      ruler.draw("text", { y: row ? 19 : -19 }, `${name}: ${Math.round(ms)} ms`);
    });
  }

  /** @type {(sketch: Sketch, t: number) => void} */
  drawErrors(sketch, t) {
    const span = 40, from = Math.max(0, t - span), frames = this.run.frames.filter((f) => from <= f.at && f.at <= t);
    const highest = Math.max(0.5, ...frames.map((f) => f.error));
    const x = (/** @type {number} */ at) => 50 + (at - from) / span * 390;
    const y = (/** @type {number} */ error) => 245 - 220 * error / highest;
    const step = 2 ** Math.floor(Math.log2(highest / 2));
    for (let error = 0; error <= highest; error += step) {
      sketch.draw(`path ${error}`, { class: "future", d: `M50,${y(error)} H440` });
      sketch.draw(`text error ${error}`, { class: "tick", x: 22, y: y(error) }, `${100 * error}%`);
    }
    for (let at = Math.ceil(from / 10) * 10; at <= from + span; at += 10) {
      sketch.draw(`text ${at}`, { class: "tick", x: x(at), y: 270 }, `${at} s`);
    }
    const steps = frames.map((f) => `H${x(f.at)} V${y(f.error)}`).join(" ");
    sketch.draw("path curve", { class: "curve", d: `M${x(from)},${y(frames[0].error)} ${steps} H${x(t)}` });
    sketch.endFrame();
  }

  /** @param {number} index */
  describeFrame(index) {
    const { frames, rtts } = this.run, { at, verb, by, peer, network } = frames[index], { places } = frames[Math.max(index - 1, 0)];
    const rtt = rtts[network][by][peer], length = distance(places[by], places[peer]), strain = nameStrain(length, rtt);
    const step = { stretched: "steps closer", squeezed: "steps away", relaxed: "barely moves" }[strain];
    const text = {
      start: "The members start in the wrong places",
      measure: `${letter(by)} expects ${Math.round(length)} ms to ${letter(peer)}, measures ${Math.round(rtt)}, and ${step}`,
      move: `You move ${letter(by)}`,
    }[verb] ?? `You ${verb} the link between ${letter(by)} and ${letter(peer)}`;
    return [`${at.toFixed(0)} s\t${text}.`, verb === "measure" ? strain : ""];
  }
}

/** @type {(length: number, rtt: number) => "relaxed" | "stretched" | "squeezed"} */
function nameStrain(length, rtt) {
  if (Math.abs(length / rtt - 1) < relaxedWithin) return "relaxed";
  return length > rtt ? "stretched" : "squeezed";
}

/**
 * Moves a camera, which is [x, y, zoom], just enough to keep all members in the picture.
 * @type {(camera: number[], places: number[][]) => number[]}
 */
function followMembers(camera, places) {
  const ranges = [0, 1].map((axis) => [Math.min(...places.map((p) => p[axis])), Math.max(...places.map((p) => p[axis]))]);
  const zoom = Math.min(usualZoom, camera[2] * 1.003, ...ranges.map(([low, high]) => 2 * reach / (high - low)));
  return [...ranges.map(([low, high], axis) => clamp(camera[axis], high - reach / zoom, low + reach / zoom)), zoom];
}

/** @type {(from: number[], to: number[], turns: number, width: number) => string} */
function coilPath(from, to, turns, width) {
  const length = distance(from, to) || 1, lead = Math.min(30 / length, 0.4), steps = 8 * turns;
  const points = Array.from({ length: steps + 1 }, (_, step) => {
    const [x, y] = interpolate(from, to, lead + (1 - 2 * lead) * step / steps), swing = width * Math.sin(step * Math.PI / 4) / length;
    return [x + swing * (from[1] - to[1]), y + swing * (to[0] - from[0])].map((v) => v.toFixed(1));
  });
  return `M${from} L${points.join(" ")} ${to}`;
}
