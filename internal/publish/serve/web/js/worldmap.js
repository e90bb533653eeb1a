// The essay's last figure: the Coordinates page's map of the world, on which the reader checks one prediction.
/** @import { Name } from "./mapnames.js" */
import { Camera } from "./camera.js";
import { Colouring } from "./colouring.js";
import { make } from "./lab.js";
import { drawNames, placeNames } from "./mapnames.js";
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
  /** @type {{key: string, names: Name[]} | undefined} */ #layout;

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
      if (!this.isPlaying) this.keepChoice();
    };
    element.onchange = () => this.keepChoice();
    this.canvas.onclick = (event) => this.chooseCity(event.offsetX, event.offsetY);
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
      scene.load(replay, moment);
      Object.assign(scene, { springs: "none", labels: [], spare: 90, box: measureMap(moment, camera.home.tilt) });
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

  /**
   * Ends the route at the city whose name is at a point, or else at the nearest one.
   * @type {(x: number, y: number) => void}
   */
  chooseCity(x, y) {
    if (!this.view) return;
    const { scene } = this.view, { sx = [], sy = [] } = scene, [from, to] = this.ends;
    const named = [...from.options].find((o) => o.text === scene.replay.places[scene.findNameAt(x, y)]?.city)?.value;
    if (named === from.value) return;
    const away = (/** @type {string} */ host) => Math.hypot(sx[Number(host)] - x, sy[Number(host)] - y);
    to.value = named ?? [...from.options].map((o) => o.value).filter((host) => host !== from.value).sort((a, b) => away(a) - away(b))[0];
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
    const [from, to] = this.ends.map((select) => Number(select.value)), isChosen = this.ends[1].value !== "" && from !== to;
    // The names are laid out for the last frame, so that they don't jump about while the members move.
    const { clientWidth: width, clientHeight: height } = this.canvas, key = String([width, height, isChosen && [from, to]]);
    if (this.#layout?.key !== key) {
      moment.seek(replay.frames - 1);
      scene.project(width, height);
      this.#layout = { key, names: placeNames(scene, isChosen ? [from, to] : []) };
    }
    moment.seek(this.frame);
    const colouring = new Colouring(replay, "region", isDark());
    scene.draw(colouring);
    if (this.frame > replay.frames / 2) drawNames(scene, this.#layout.names);
    drawKey(find(element, ".regions"), colouring);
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
 * Returns the box, in milliseconds, that holds every member and its stalk in the last frame. The Coordinates page leaves
 * outliers out of its box, but here the reader can't pan to them.
 * @type {(moment: Moment, tilt: number) => {across: number, up: number, wide: number, high: number}}
 */
function measureMap(moment, tilt) {
  moment.seek(moment.replay.frames - 1);
  const heights = [...moment.heights], xs = heights.map((_, i) => moment.points[2 * i]);
  const feet = heights.map((_, i) => moment.points[2 * i + 1] * Math.cos(tilt)), tops = feet.map((y, i) => y + heights[i] * Math.sin(tilt));
  const [left, right, bottom, top] = [Math.min(...xs), Math.max(...xs), Math.min(...feet), Math.max(...tops)];
  return { across: (left + right) / 2, up: (bottom + top) / 2, wide: right - left, high: top - bottom };
}

/** @type {(key: HTMLElement, colouring: Colouring) => void} */
function drawKey(key, colouring) {
  if (key.dataset.dark === String(colouring.dark)) return;
  key.dataset.dark = String(colouring.dark);
  key.replaceChildren(...colouring.regions.map((region) => {
    const entry = document.createElement("span"), dot = Object.assign(document.createElement("i"), { textContent: "●" });
    dot.style.color = colouring.region(region);
    entry.append(dot, region);
    return entry;
  }));
}

/**
 * Draws the path whose length is the prediction: down one height, across the plane, and up the other.
 * @type {(scene: Scene, from: number, to: number) => void}
 */
function drawRoute(scene, from, to) {
  const { canvas, sx = [], sy = [], gx = [], gy = [], replay } = scene, { g, w } = paper(canvas);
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
    scene.addName(host, x, y - 7, half);
  }
}

/** @type {(moment: Moment, from: number, to: number) => string} */
function describePrediction(moment, from, to) {
  const [down, across, up] = [moment.heights[from], moment.across(from, to), moment.heights[to]].map(Math.round);
  const [a, b] = [from, to].map((host) => moment.replay.places[host].city);
  const haveMet = moment.neighbours(from).includes(to) || moment.neighbours(to).includes(from);
  return `From ${a} to ${b}, the predicted round trip is ${down + across + up} ms: ${across} on the map, plus heights of ${down} and ${up}. ` +
    `The real one takes ${Math.round(moment.measured(from, to))} ms${haveMet ? "" : ", and these two have never pinged each other"}.`;
}
