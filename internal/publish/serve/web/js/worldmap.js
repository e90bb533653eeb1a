// The essay's last figure: the Coordinates page's map of the world, on which the reader checks one prediction.
import { Camera } from "./camera.js";
import { findLandmarks } from "./cities.js";
import { Colouring } from "./colouring.js";
import { make } from "./lab.js";
import { Moment } from "./moment.js";
import { font, paper } from "./paper.js";
import { decode } from "./replay.js";
import { Scene } from "./scene.js";
import { clamp, find, setText } from "./sketch.js";
import { ink, isDark, onTheme } from "./theme.js";

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
// This dataset is computed, so the figure needs no download, and is the same with and without a server.
const trial = new URLSearchParams({ dataset: "synthetic-internet", space: "2D+height" });
const framesPerSecond = 28;
const home = "London";

export class WorldMap {
  /** @type {{scene: Scene, moment: Moment} | undefined} */ view;
  frame = 0;
  isPlaying = false;

  /** @param {HTMLElement} element */
  constructor(element) {
    this.element = element;
    this.canvas = find(element, "canvas", HTMLCanvasElement);
    this.scrub = find(element, ".scrub", HTMLInputElement);
    this.ends = ["from", "to"].map((name) => find(element, `[name=${name}]`, HTMLSelectElement));
    find(element, ".closer", HTMLAnchorElement).search = String(trial);
    this.scrub.oninput = () => {
      this.isPlaying = false;
      this.seek(this.scrub.valueAsNumber);
    };
    find(element, ".play").onclick = () => {
      this.isPlaying = !this.isPlaying;
      this.seek(this.frame < Number(this.scrub.max) ? this.frame : 0);
    };
    element.onchange = () => this.keepChoice();
    this.canvas.onclick = (event) => this.chooseNearest(event.offsetX, event.offsetY);
    onTheme(() => this.seek(this.frame));
    addEventListener("resize", () => this.seek(this.frame));
  }

  async open() {
    const { element, canvas } = this, address = new URLSearchParams(location.search);
    element.ariaBusy = "true";
    try {
      const replay = decode(await make("embedding", trial, new AbortController().signal));
      const camera = new Camera(canvas, undefined, undefined), moment = new Moment(replay), scene = new Scene(canvas, camera);
      camera.home = { yaw: 0, tilt: 0.95 };
      camera.reset();
      camera.zoom = 0.92; // The reader can't pan to the members at the edge.
      scene.load(replay, moment);
      scene.springs = "none";
      this.view = { scene, moment };
      /** @type {string[]} */
      const cities = replay.places.map((/** @type {{city: string}} */ place) => place.city);
      for (const select of this.ends) {
        select.append(...[...new Set(cities)].sort().map((city) => new Option(city, String(cities.indexOf(city)))));
        const wanted = [address.get(`world.${select.name}`), select.name === "from" && home].find((city) => city && cities.includes(city));
        if (wanted) select.value = String(cities.indexOf(wanted));
      }
      this.scrub.max = String(replay.frames - 1);
      const asked = address.get("world.t");
      this.isPlaying = asked === null && !reducedMotion.matches;
      this.seek(this.isPlaying ? 0 : Number(asked ?? Infinity) || 0);
    } catch (error) {
      setText(find(element, ".problem"), `The simulator could not run this: ${error instanceof Error ? error.message : error}`);
    }
    element.ariaBusy = "false";
  }

  /** @type {(x: number, y: number) => void} */
  chooseNearest(x, y) {
    if (!this.view) return;
    const { sx = [], sy = [] } = this.view.scene, [from, to] = this.ends;
    const away = (/** @type {string} */ host) => Math.hypot(sx[Number(host)] - x, sy[Number(host)] - y);
    to.value = [...from.options].map((o) => o.value).filter((host) => host !== from.value).sort((a, b) => away(a) - away(b))[0];
    this.keepChoice();
  }

  /** Shows the chosen cities, and keeps them in the address. A moving map is shared as it ends. */
  keepChoice() {
    const address = new URLSearchParams(location.search);
    for (const select of this.ends) if (select.value) address.set(`world.${select.name}`, select.selectedOptions[0].text);
    address.set("world.t", this.isPlaying ? this.scrub.max : this.frame.toFixed(0));
    history.replaceState(null, "", `?${address}#world`);
    this.seek(this.frame);
  }

  /** @param {number} seconds of the reader's time */
  advance(seconds) {
    if (this.isPlaying) this.seek(this.frame + framesPerSecond * seconds);
  }

  /** @param {number} frame */
  seek(frame) {
    if (!this.view) return;
    const { element, view: { scene, moment } } = this, { replay } = moment;
    this.frame = clamp(frame, 0, replay.frames - 1);
    this.isPlaying &&= this.frame < replay.frames - 1;
    moment.seek(this.frame);
    const [from, to] = this.ends.map((select) => Number(select.value)), isChosen = this.ends[1].value !== "" && from !== to;
    // The route's ends have labels of their own, which those of nearby cities would overlap.
    scene.project(this.canvas.clientWidth, this.canvas.clientHeight);
    const { sx = [], sy = [] } = scene;
    const isNear = (/** @type {number} */ host) => [from, to].some((end) => Math.abs(sx[host] + 35 - sx[end]) < 85 && Math.abs(sy[host] + 14 - sy[end]) < 22);
    scene.labels = findLandmarks(replay.places).filter((host) => !isChosen || !isNear(host));
    scene.draw(new Colouring(replay, "region", isDark()));
    setText(find(element, ".big b"), `Typical error: ${Math.round(100 * moment.value(replay.median))}%`);
    setText(find(element, ".big span"), this.scrub.ariaValueText = `after ${Math.round(moment.value(replay.at))} pings per member`);
    this.scrub.value = String(this.frame);
    setText(find(element, ".play"), this.isPlaying ? "Pause" : "Play");

    const task = find(element, ".task"), output = find(task, "output");
    output.ariaLive = this.isPlaying ? "off" : "polite";
    setText(output, isChosen ? describePrediction(moment, from, to) : "");
    if (!isChosen) return;
    task.classList.add("solved");
    drawRoute(scene, from, to);
  }
}

/**
 * Draws the path whose length is the prediction: down one height, across the plane, and up the other.
 * @type {(scene: Scene, from: number, to: number) => void}
 */
function drawRoute({ canvas, sx = [], sy = [], gx = [], gy = [], replay }, from, to) {
  const { g, w } = paper(canvas);
  g.lineJoin = "round";
  for (const [color, width] of Object.entries({ halo: 6, ink: 2.5 })) {
    Object.assign(g, { strokeStyle: ink(color), fillStyle: ink(color), lineWidth: width });
    g.stroke(new Path2D(`M${sx[from]},${sy[from]} L${gx[from]},${gy[from]} ${gx[to]},${gy[to]} ${sx[to]},${sy[to]}`));
    for (const host of [from, to]) {
      g.beginPath();
      g.arc(sx[host], sy[host], 3 + width / 2, 0, 2 * Math.PI);
      g.fill();
    }
  }
  Object.assign(g, { font: font(14, "600"), textAlign: "center", textBaseline: "bottom", strokeStyle: ink("halo"), lineWidth: 5 });
  for (const host of [from, to]) {
    const { city } = replay.places[host], half = g.measureText(city).width / 2;
    const x = clamp(sx[host], half, w - half), y = Math.max(sy[host] - 8, 16);
    g.strokeText(city, x, y);
    g.fillText(city, x, y);
  }
}

/** @type {(moment: Moment, from: number, to: number) => string} */
function describePrediction(moment, from, to) {
  const [down, across, up] = [moment.heights[from], moment.across(from, to), moment.heights[to]].map(Math.round);
  const [a, b] = [from, to].map((host) => moment.replay.places[host].city);
  const haveMet = moment.neighbours(from).includes(to) || moment.neighbours(to).includes(from);
  return `From ${a} to ${b}, the map predicts ${down} ms down + ${across} across + ${up} up = ${down + across + up} ms. ` +
    `The real round trip takes ${Math.round(moment.measured(from, to))} ms${haveMet ? "" : ", and these two have never pinged each other"}.`;
}
