// The page of an embedding: what it shows and what its controls do.
import { ask, frameOf, mark } from "./replay.js";
import { catalogue } from "./lab.js";
import { offerStories } from "./stories.js";
import { Address } from "./address.js";
import { Player, elsewhere } from "./player.js";
import { Camera } from "./camera.js";
import { Moment } from "./moment.js";
import { Scene } from "./scene.js";
import { Colouring } from "./colouring.js";
import { ErrorChart } from "./chart.js";
import { TrialChoice } from "./trial.js";
import { describe } from "./node.js";
import { isDark, onTheme } from "./theme.js";

const $ = (id) => document.getElementById(id);
const form = $("controls"), stage = $("stage");
const percent = (x) => `${(x * 100).toFixed(x < 0.1 ? 1 : 0)}%`;
const view = ["colour", "springs", "turning", "t", "node", "yaw", "tilt", "zoom", "pan_x", "pan_y", "speed"];
let replay, moment, colouring, address, trial, described, turned;
let turns = true; // a globe by itself, unless the reader has stopped it

const player = new Player({
  rate: 11, // frames a second
  step: 1,
  draw,
  clock: (at) => {
    if (!replay) return "";
    const now = replay.at[Math.min(Math.round(at), replay.frames - 1)];
    return `${now < 10 ? now.toFixed(2) : now.toFixed(0)} ${replay.clock.replace(" a node", " per node")}`;
  },
});
const camera = new Camera(stage, () => player.redraw(), keep);
const scene = new Scene(stage, camera);
const chart = new ErrorChart($("chart"), (at) => player.jump(at));

function draw(at, playing) {
  if (!replay) return;
  moment.seek(at);
  turn();
  scene.draw(colouring);
  chart.draw(at);
  const median = moment.value(replay.median), p90 = moment.value(replay.p90);
  $("headline").textContent = Number.isNaN(median) ? "no nodes have joined yet" : `median error ${percent(median)}`;
  $("subline").textContent = `${Number.isNaN(p90) ? "" : `p90 ${percent(p90)} · `}${replay.network} · ${replay.space}`;
  $("event").textContent = latest(at);
  // Tables are for reading: while all moves, ten times a second is enough.
  const who = scene.hovered >= 0 ? scene.hovered : scene.chosen, now = performance.now();
  if (!playing || described === undefined || now - described > 100) {
    describe($("node"), replay, moment, who);
    described = now;
  }
}

// turn turns the globe a little further, once a frame, unless a hand holds it.
function turn() {
  const now = performance.now(), passed = Math.min((now - (turned ?? now)) / 1000, 0.1);
  turned = undefined;
  if (!replay.radius || !form.elements.turning.checked) return;
  if (!camera.held) camera.turn(-0.2 * passed, 0);
  turned = now;
  player.redraw();
}

// latest tells what of the trial's events has happened last.
function latest(at) {
  const k = Math.min(Math.floor(at), replay.frames - 1), past = replay.events.filter((e) => frameOf(replay, e.at) <= k), e = past[past.length - 1];
  return e ? `at ${count(e.at)}: ${e.what}` : "";
}

const count = (at) => replay.clock === "s" ? `${at} s` : `${at} ${replay.clock.replace(" a node", " per node")}`;

// events lists what happens, to jump to.
function events() {
  $("events").replaceChildren(...replay.events.map((e) => {
    const li = document.createElement("li"), b = document.createElement("button"), time = document.createElement("time");
    b.type = "button";
    time.textContent = count(e.at);
    b.append(time, ` ${e.what}`);
    b.onclick = () => player.jump(frameOf(replay, e.at));
    li.append(b);
    return li;
  }));
  $("happens").hidden = !replay.events.length;
}

function recolour() {
  if (!replay) return;
  colouring = new Colouring(replay, form.elements.colour.value, isDark());
  colouring.legend($("legend"));
  scene.springs = form.elements.springs.value;
  player.redraw();
}

function choose(i) {
  scene.chosen = i;
  $("not-found").textContent = "";
  address.set("node", i < 0 ? null : replay.places[i].name);
  keep();
  player.redraw();
}

// keep puts into the address what is shown now.
function keep() {
  if (!replay || document.documentElement.dataset.state !== "ready") return;
  address.set("t", player.playing ? null : player.at >= player.end ? "end" : String(Math.round(player.at * 100) / 100));
  address.set("speed", $("speed").value === "1" ? null : $("speed").value);
  for (const [key, value] of Object.entries(camera.state())) address.set(key, key === "yaw" && replay.radius && form.elements.turning.checked ? null : value);
  address.write();
}

function run(first) {
  player.pause();
  ask("embedding", address.query(), (got) => {
    show(got, first);
    mark("ready");
    if (!first) keep();
  }, () => {
    replay = chart.replay = null;
    scene.clear();
    chart.clear();
    player.load(0, 0);
    $("judged").textContent = "all pairs";
    for (const id of ["headline", "title", "subline", "event", "note"]) $(id).textContent = "";
    for (const id of ["legend", "events", "node", "names"]) $(id).replaceChildren();
    $("happens").hidden = true;
    return trial.chosen?.cannot && `You can replay ${trial.experiments.filter((e) => !e.cannot).map((e) => e.id).join(", ")}.`;
  });
}

function show(got, first) {
  replay = got;
  moment = new Moment(replay);
  const flat = replay.dimensions < 3;
  camera.home = replay.radius ? facing() : flat ? { yaw: 0, tilt: replay.has_height ? 0.95 : 0 } : { yaw: 0.35, tilt: 0.5 };
  camera.tilts = replay.radius ? [0.05, Math.PI - 0.05] : [0, 1.5];
  camera.reset();
  form.querySelector(".globe").hidden = !replay.radius;
  form.elements.turning.disabled = !replay.radius;
  scene.load(replay, moment);
  chart.load(replay);
  described = undefined;
  recolour();
  events();
  $("judged").textContent = replay.judged;
  $("title").textContent = replay.title ?? "";
  $("not-found").textContent = "";
  $("names").replaceChildren(...replay.places.map((p) => new Option(p.name)));
  const notes = [];
  const shown = replay.shares.slice(0, 3).reduce((a, b) => a + b, 0);
  if (replay.dimensions > 3) notes.push(`The picture shows three principal components (${percent(shown)} of the variance). The errors use all ${replay.dimensions} dimensions.`);
  if (replay.radius) notes.push(`The sphere's radius is ${+replay.radius.toFixed(3)} ms. Springs follow great circles, and are dimmed on the far side.`);
  if (replay.oriented) notes.push("This is not a geographic map. Distance shows predicted round-trip time, and direction has no meaning.");
  if (replay.refused) notes.push(`${replay.refused} RTTs over 10 s were ignored.`);
  $("note").textContent = notes.join(" ");
  const wanted = first ? address.get("t") : null;
  const node = first && replay.places.findIndex((p) => p.name === address.get("node"));
  player.load(replay.frames - 1, wanted === "end" ? replay.frames - 1 : Number(wanted) || 0);
  if (first && node >= 0) scene.chosen = node;
  if (first) camera.restore((key) => address.get(key));
  if (first && address.get("speed")) $("speed").value = address.get("speed");
  const still = matchMedia("(prefers-reduced-motion: reduce)").matches || wanted !== null;
  if (still) return;
  if (replay.radius) form.elements.turning.checked = turns;
  player.play();
}

// facing is the view of the side of the globe that nodes stand on in the end.
function facing(nodes = replay.places.keys()) {
  const last = (replay.frames - 1) * replay.places.length, sum = [0, 0, 0];
  for (const i of nodes) for (let k = 0; k < 3; k++) sum[k] += replay.coordinates[(last + i) * 3 + k];
  const north = Math.atan2(sum[2], Math.hypot(sum[0], sum[1]));
  return { yaw: -Math.PI / 2 - Math.atan2(sum[1], sum[0]), tilt: Math.min(Math.max(Math.PI / 2 - north, 0.6), 2.5) };
}

async function begin() {
  const list = await catalogue();
  const dataset = form.elements.dataset, space = form.elements.space;
  for (const d of list.datasets) {
    const o = new Option(d.title ? `${d.name} — ${d.title}` : d.name, d.name);
    o.disabled = Boolean(d.missing);
    if (d.missing) { o.text = `${d.name} (not downloaded)`; o.title = d.missing; }
    dataset.add(o);
  }
  offerStories($("story"), list.datasets);
  for (const s of list.spaces) space.add(new Option(s));
  dataset.value = list.default_dataset;
  space.value = "2D+height";
  trial = new TrialChoice(form, list.embeddings ?? []);
  cannot(list.embeddings ?? []);
  address = new Address(form, view);
  trial.fields();
  steps();
  showStory();
  player.onpause = keep;
  await run(true);
}

// cannot says of which definitions no replay can be made, and why.
function cannot(experiments) {
  const list = experiments.filter((e) => e.cannot);
  $("cannot").hidden = !list.length;
  $("cannot").querySelector("ul").replaceChildren(...list.map((e) => {
    const li = document.createElement("li");
    li.textContent = `${e.id}: ${e.cannot}.`;
    return li;
  }));
}

// steps shows the parameters alone that the chosen time step and space have.
function steps() {
  const chosen = Boolean(form.elements.experiment.value);
  const only = (name, label, is) => { form.querySelector(label).hidden = !is; form.elements[name].disabled = chosen || !is; };
  only("cc", ".adaptive", form.elements.time_step.value !== "constant");
  only("delta", ".constant", form.elements.time_step.value === "constant");
  only("radius", ".sphere", form.elements.space.value.startsWith("sphere"));
}

form.addEventListener("submit", (e) => { e.preventDefault(); for (const key of view) address.set(key, null); address.write(); run(false); });
form.addEventListener("change", (e) => {
  const { name, id } = e.target;
  if (["colour", "springs"].includes(name)) { recolour(); keep(); return; }
  if (name === "turning") { turns = e.target.checked; player.redraw(); keep(); return; }
  if (id === "story") {
    if (!e.target.value) return;
    tell(new URLSearchParams(e.target.value));
  } else {
    if (name === "experiment") trial.choose(e.target.value); else trial.cell();
  }
  steps();
  showStory();
  form.requestSubmit();
});
$("speed").addEventListener("change", keep);

// tell sets the controls to what a story is of.
function tell(story) {
  trial.choose(story.get("experiment") ?? "", story.get("cell") ?? "");
  for (const el of listOwnSettings()) el.value = story.get(el.name) ?? el.defaultValue ?? el.value;
}

/** @type {() => (HTMLInputElement | HTMLSelectElement)[]} the settings that apply unless an experiment is chosen */
const listOwnSettings = () => trial.chosen ? [] : [...$("own").querySelectorAll("[name]")];

/** Selects the scenario that the settings amount to, if there is one. */
function showStory() {
  $("story").value = [...$("story").options].find(({ value }) => {
    const story = new URLSearchParams(value);
    return value && trial.isChosen(story.get("experiment") ?? "", story.get("cell") ?? "") &&
      listOwnSettings().every((el) => el.disabled || el.value === (story.get(el.name) ?? el.defaultValue));
  })?.value ?? "";
}

addEventListener("keydown", (e) => {
  if (e.key !== "r" || e.ctrlKey || e.metaKey || e.altKey || !replay?.radius || elsewhere(e)) return;
  form.elements.turning.checked = turns = !form.elements.turning.checked;
  player.redraw();
  keep();
});
onTheme(() => { recolour(); keep(); });

stage.addEventListener("pointermove", (e) => {
  if (!replay || e.buttons) return;
  const i = scene.hit(e.offsetX, e.offsetY);
  stage.classList.toggle("over", i >= 0);
  if (i !== scene.hovered) { scene.hovered = i; described = undefined; player.redraw(); }
});
stage.addEventListener("pointerleave", () => { scene.hovered = -1; player.redraw(); });
stage.addEventListener("click", (e) => {
  if (!replay || camera.dragged) return;
  const i = scene.hit(e.offsetX, e.offsetY);
  choose(i === scene.chosen ? -1 : i);
});
$("find").addEventListener("change", () => {
  if (!replay) return;
  const wanted = $("find").value.trim();
  const find = (key) => replay.places.findIndex((p) => p[key] && p[key].localeCompare(wanted, "en", { sensitivity: "base" }) === 0);
  const i = find("name") >= 0 ? find("name") : find("city"); // The map labels nodes with their cities.
  if (i < 0) {
    $("not-found").textContent = wanted && `No node or city is named “${wanted}”. Choose a name from the list.`;
    return;
  }
  if (replay.radius) Object.assign(camera, facing([i]));
  choose(i);
});

new ResizeObserver(() => player.redraw()).observe(stage); // The texts above and below it may need another line.

// For measurements from outside: how long frames took, and the drawing of the last.
globalThis.live = { player, scene, camera, get moment() { return moment; } };
begin();
