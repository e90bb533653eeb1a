// The page of a group of members: what it shows and what its controls do.
import { ask, mark } from "./replay.js";
import { catalogue } from "./lab.js";
import { offerStories } from "./stories.js";
import { showAccusation } from "./accusation.js";
import { Address } from "./address.js";
import { TrialChoice } from "./trial.js";
import { Player } from "./player.js";
import { Group, kind, life, state } from "./group.js";
import { Ring, lowerBound } from "./ring.js";
import { line, marks } from "./marks.js";
import { brief, calm, lasting, latest, opening, sentence, troublesAt } from "./verdict.js";
import { Timeline } from "./timeline.js";
import { onTheme, ink } from "./theme.js";

const $ = (id) => document.getElementById(id);
const form = $("controls"), stage = $("stage");
const view = ["t", "speed", "observer", "case", "messages"];
let replay, group, address, trial, told = -1, toldAt = -1, refreshed = 0;
let wantsLifeguard = false; // what the reader or a scenario chose, although the protocol may include Lifeguard anyway

const player = new Player({ rate: 1, step: 1, draw, clock: (at) => replay ? `${at.toFixed(2)} s of ${replay.end.toFixed(0)} s` : "" });
const ring = new Ring(stage);
const timeline = new Timeline($("timeline"), (t) => player.jump(t), (k) => tell(k, true));

function draw(t, playing) {
  if (!replay) return;
  group.seek(t);
  ring.troubles = troublesAt(replay, t);
  const c = replay.cases[current(t)], holds = c && (t === toldAt || group.view(c.accuser, c.member) === state.faulty);
  ring.accuser = holds ? c.accuser : -1;
  ring.accused = holds ? c.member : -1;
  ring.draw(t, playing || player.speed <= 2 ? player.speed : 2);
  timeline.draw(t);
  const now = performance.now();
  if (playing && now - refreshed < 100) return; // words are for reading
  refreshed = now;
  words(t);
}

// current is the accusation that the page tells of: the one chosen, until time moves on.
function current(t) { return told >= 0 && t === toldAt ? told : latest(replay, t); }

function words(t) {
  let wronged = 0;
  for (let i = 0; i < group.n; i++) if (group.wrong(i)) wronged++;
  const k = current(t), kinds = new Map();
  for (const [label] of ring.troubles.values()) kinds.set(label, (kinds.get(label) ?? 0) + 1);
  const c = replay.cases[k], past = c?.declared !== undefined && t !== toldAt && t > c.declared + 1;
  const stands = c && group.view(c.accuser, c.member) === state.faulty;
  let text = c ? sentence(replay, c) : calm(group, ring.troubles);
  if (past) text = `At ${c.declared.toFixed(1)} s: ${text} This declaration ${stands ? "still" : "no longer"} stands.`;
  // When a stall ends, a member's timers fire before it reads the refutation in its inbox.
  else if (c?.declared !== undefined && t >= momentOf(c) && !stands) text += ` Member ${c.accuser} withdraws this declaration immediately.`;
  if ($("headline").textContent !== text) $("headline").textContent = text; // it is read aloud when it changes
  const verdicts = `False positives: ${group.falselyInAll ? `${group.falsely} so far, ${group.falselyInAll} in this trial` : "none in this trial"}.`;
  const among = [...[...kinds].map(([label, n]) => `${n} ${label}`), `${wronged} healthy but declared dead`];
  $("subline").innerText = `${replay.options.experiment ? `${replay.title}\n` : ""}Members now: ${group.running} running, including ${among.join(" and ")}.\n${verdicts}`;
  list($("counts"), [
    ["suspicions now", `${group.suspicions} (one for each member that suspects another)`],
    ["refutations so far", group.refutations],
    ["messages", replay.one_in > 1 ? `one in ${replay.one_in} shown` : "all shown"],
  ]);
  ticker(t);
  member();
}

// ticker tells the latest of what happened.
function ticker(t) {
  const lines = [];
  const f = replay, until = lowerBound(f.op_at, t + 1e-9);
  for (let k = until - 1; k >= 0 && k > until - 4000 && lines.length < 5 && t - f.op_at[k] < 8; k--) {
    const by = f.op_by[k], about = f.op_about[k], own = f.op_author[k] === by;
    let text;
    if (f.op_kind[k] === kind.suspected && own) text = `${by} suspects ${about}`;
    if (f.op_kind[k] === kind.faulty && own) text = `${by} declares ${f.op_healthy[k] ? "healthy " : ""}${about} dead`;
    if (f.op_kind[k] === kind.refuted) text = `${by} refutes a report ${own ? "in a peer's list" : `from ${f.op_author[k]}`}`;
    if (f.op_kind[k] === kind.excluded) text = `${by} hears that it was declared dead`;
    if (text) lines.push({ at: f.op_at[k], text, kind: f.op_kind[k] === kind.faulty && f.op_healthy[k] ? "bad" : "" });
  }
  const recent = f.faultEvents.filter((d) => d.at <= t && t - d.at < 8);
  for (const d of recent.slice(-3)) lines.push({ at: d.at, text: `${d.id} ${d.what.replace("slow", "overloaded")}`, kind: "faultEvent" });
  lines.sort((a, b) => a.at - b.at);
  $("ticker").replaceChildren(...lines.slice(-6).map((l) => {
    const p = document.createElement("p");
    p.className = l.kind;
    p.textContent = `${l.at.toFixed(2)} s · ${l.text}`;
    return p;
  }));
}

// member tells of the member pointed at or chosen.
function member() {
  const box = $("member"), i = ring.hovered >= 0 ? ring.hovered : ring.chosen;
  box.replaceChildren();
  if (i < 0) return;
  const name = document.createElement("div");
  name.className = "name";
  name.textContent = replay.places?.[i] ? `Member ${i}, ${replay.places[i].name}` : `Member ${i}`;
  const dl = document.createElement("dl");
  const sees = [0, 0, 0, 0, 0], suspects = [], faulty = [];
  for (let j = 0; j < group.n; j++) {
    if (j === i) continue;
    const v = group.view(i, j);
    sees[v]++;
    if (v === state.suspect) suspects.push(j);
    if (v === state.faulty) faulty.push(j);
  }
  const some = (l) => l.length ? l.slice(0, 12).join(", ") + (l.length > 12 ? ` and ${l.length - 12} more` : "") : "nobody";
  list(dl, [
    ["actual state", ["not started", "running", "crashed", "has stopped"][group.life[i]] + (group.stalled[i] && group.life[i] === life.running ? ", reads and sends nothing now" : group.touched[i] ? ", affected by an injected fault" : "")],
    replay.lifeguard && ["health score", `${group.health[i]}: protocol period × ${group.health[i] + 1}`],
    replay.mark_at.length && ["marked as stalled by", `${group.countMarks(i)} members`],
    ["suspected by", `${group.suspects[i]} members`],
    ["declared dead by", `${group.faulties[i]} members`],
    ["suspects", some(suspects)],
    ["declares dead", some(faulty)],
  ]);
  box.append(name, dl);
}

function list(dl, rows) {
  dl.replaceChildren();
  for (const row of rows.filter(Boolean)) {
    const dt = document.createElement("dt"), dd = document.createElement("dd");
    dt.textContent = row[0];
    dd.textContent = row[1];
    dl.append(dt, dd);
  }
}

function legend() {
  $("legend").replaceChildren(...marks(replay, ring.observer));
  $("lines").replaceChildren(
    line("accent", "ping or ack"), line("p90", "indirect probe"), line("suspect", "carries a suspicion"), line("faulty", "carries a “dead” update"), line("alive", "carries a refutation or a join"));
}

// blame names the likely culprits and sums up who accused whom.
function blame() {
  const names = (l) => l.length > 2 ? `${l.length} members` : l.join(" and ").replaceAll("member ", "");
  const known = (l) => l.length > 1 ? l.filter((name) => name !== "somebody") : l; // An unknown accuser may be one of the others.
  $("blame").textContent = replay.blame.verdict;
  $("accusers").replaceChildren(...replay.blame.rows.map((r) => {
    const tr = document.createElement("tr");
    for (const text of [names(known(r.accusers)), names(r.accused), r.accusations, r.wrong]) tr.insertCell().textContent = text;
    return tr;
  }));
  $("accusers").parentElement.hidden = !replay.blame.rows.length;
}

// cases lists the accusations; those that ended badly stand out.
function cases() {
  const which = $("which").value, items = [];
  const order = replay.cases.map((c, k) => [k, c, ...brief(c)]).sort((a, b) => a[2] - b[2]);
  for (const [k, c, at, text] of order) {
    if (which === "fp" && !c.false_positive || which === "declared" && c.declared === undefined) continue;
    const li = document.createElement("li"), b = document.createElement("button"), time = document.createElement("time");
    b.type = "button";
    b.className = c.false_positive ? "fp" : c.declared !== undefined ? "real" : c.cleared ? "cleared" : "";
    b.setAttribute("aria-pressed", k === told);
    time.textContent = `${at.toFixed(1)} s:`;
    b.append(time, ` ${text}`);
    b.onclick = () => tell(k, true);
    li.append(b);
    items.push(li);
  }
  if (!items.length) {
    const li = document.createElement("li");
    li.textContent = which === "all" ? "No member was suspected." : "Nothing matches this filter.";
    items.push(li);
  }
  $("cases").replaceChildren(...items);
}

// tell shows one accusation: its story, who accused whom, and the moment.
function tell(k, jump) {
  told = k;
  const c = replay.cases[k], box = $("account");
  const b = document.createElement("b");
  b.textContent = c.headline;
  $("steps-title").textContent = sentence(replay, c);
  $("show-steps").disabled = document.documentElement.dataset.state !== "ready"; // The address may already name another trial.
  box.replaceChildren(b, c.account.join("\n"));
  cases();
  const pressed = $("cases").querySelector("[aria-pressed=true]"); // scrolled in its list alone: the page stays
  if (pressed) $("cases").scrollTop = pressed.offsetTop - $("cases").offsetTop - 40;
  if (jump) { player.pause(); player.seek(momentOf(c)); }
  toldAt = jump ? player.at : -1;
  player.redraw();
  keep();
}

/**
 * Returns the instant at which to show an accusation. It is slightly late, because the times of changes are rounded to float32.
 * @type {(c: {began: number, declared?: number}) => number}
 */
const momentOf = (c) => (c.declared ?? c.began) + 1e-4;

function keep() {
  if (!replay || document.documentElement.dataset.state !== "ready") return;
  address.set("t", player.playing ? null : String(Math.round(player.at * 1000) / 1000));
  address.set("speed", $("speed").value === "2" ? null : $("speed").value);
  address.set("case", told < 0 ? null : String(told));
  address.set("observer", ring.observer < 0 ? null : String(ring.observer));
  address.set("messages", ring.messages === "all" ? null : ring.messages);
  address.write();
}

function run(first) {
  $("show-steps").disabled = true;
  player.pause();
  ask("cluster", address.query(), (got) => {
    mark("ready");
    show(got, first);
    if (!first) keep();
  }, clearTrial);
}

/**
 * Removes what the page says about a trial, so that it isn't taken for the result of settings that were rejected.
 * @type {() => void}
 */
function clearTrial() {
  replay = timeline.replay = null;
  for (const id of ["headline", "subline", "blame", "accusers", "cases", "member", "counts", "clock"]) $(id).replaceChildren();
  $("caveat").hidden = true;
  timeline.clear();
}

function show(got, first) {
  replay = got;
  replay.faultEvents = lasting(replay);
  group = new Group(replay);
  told = toldAt = ring.chosen = ring.hovered = ring.observer = -1;
  ring.load(replay, group);
  $("ticker").hidden = Boolean(ring.tiers); // there is no corner for it
  $("caveat").hidden = replay.options.slow < 2;
  timeline.load(replay, group);
  player.step = replay.period;
  $("account").replaceChildren();
  const observers = [...Array(replay.members).keys()].map((i) => new Option(`member ${ring.name(i)}`, i));
  $("observer").replaceChildren(new Option("everybody", ""), ...observers);
  legend();
  blame();
  cases();
  const wanted = first ? address.get("t") : null;
  if (first && address.get("speed")) $("speed").value = address.get("speed");
  if (first && address.get("messages")) $("messages").value = ring.messages = address.get("messages");
  if (first && address.get("observer")) observe(+address.get("observer"));
  const asked = first && address.get("case") ? +address.get("case") : -1;
  player.load(replay.end, wanted === "end" ? replay.end : Number(wanted) || 0);
  // Without a time in the address the page opens where something goes wrong.
  const k = replay.cases[asked] ? asked : wanted === null ? opening(replay) : -1;
  // The address rounds the time to a millisecond, which can put it just before the accusation that it is meant to show.
  if (k >= 0) tell(k, wanted === null || Math.abs(player.at - momentOf(replay.cases[k])) < 1e-3);
}

function observe(i) {
  ring.observer = i >= 0 && i < replay.members ? i : -1;
  $("observer").value = ring.observer < 0 ? "" : ring.observer;
  legend();
  player.redraw();
}

async function begin() {
  const got = await catalogue();
  trial = new TrialChoice(form, got.groups ?? []);
  for (const d of got.datasets) {
    const o = new Option(d.missing ? `${d.name} (not downloaded)` : d.name, d.name);
    o.disabled = Boolean(d.missing);
    form.elements.dataset.add(o);
  }
  offerStories($("story"), got.datasets);
  address = new Address(form, view);
  if (!["experiment", ...Object.keys(usual)].some((name) => address.get(name))) choose($("story").value); // the first
  trial.fields();
  wantsLifeguard = form.elements.lifeguard.checked;
  lockLifeguard();
  story();
  player.onpause = keep;
  await run(true);
}

// usual are the reader's own settings as the page has them: a group in which nothing happens.
const setting = (el) => el.type === "checkbox" ? String(el.checked) : el.value;
const usual = Object.fromEntries([...$("own").querySelectorAll("[name]")].map((el) => [el.name, setting(el)]));

// lockLifeguard ticks and disables Lifeguard's box while the chosen protocol includes Lifeguard.
function lockLifeguard() {
  const { lifeguard, preset } = form.elements, isIncluded = preset.value === "patient";
  lifeguard.checked = wantsLifeguard || isIncluded;
  lifeguard.disabled = preset.disabled || isIncluded;
}

// story names the story that the settings are, if they are one.
function story() {
  const is = (o) => { const wants = new URLSearchParams(o.value); return o.value && Object.keys(usual).every((name) => setting(form.elements[name]) === (wants.get(name) ?? usual[name])); };
  $("story").value = trial.chosen ? "" : [...$("story").options].find(is)?.value ?? "";
}

// choose has the settings be a story's.
function choose(story) {
  const wants = new URLSearchParams(story);
  for (const [name, otherwise] of Object.entries(usual)) {
    const el = form.elements[name], value = wants.get(name) ?? otherwise;
    if (el.type === "checkbox") el.checked = value === "true"; else el.value = value;
  }
  wantsLifeguard = form.elements.lifeguard.checked;
}

form.addEventListener("submit", (e) => { e.preventDefault(); for (const k of view) address.set(k, null); address.write(); run(false); });
form.addEventListener("change", (e) => {
  if (e.target.id === "story") {
    if (!e.target.value) return;
    trial.choose("");
    choose(e.target.value);
    lockLifeguard();
  } else {
    if (e.target.name === "lifeguard") wantsLifeguard = e.target.checked;
    if (e.target.name === "experiment") trial.choose(e.target.value); else trial.cell();
    lockLifeguard();
    story();
  }
  form.requestSubmit();
});
$("speed").addEventListener("change", keep);
$("observer").addEventListener("change", () => { if (replay) observe($("observer").value === "" ? -1 : +$("observer").value); keep(); });
$("messages").addEventListener("change", () => { ring.messages = $("messages").value; player.redraw(); keep(); });
$("show-steps").addEventListener("click", () => showAccusation($("steps"), new URLSearchParams([...address.query(), ["case", told]])));
$("which").addEventListener("change", () => replay && cases());
onTheme(() => { if (replay) { legend(); player.redraw(); } });

stage.addEventListener("pointermove", (e) => {
  if (!replay) return;
  const i = ring.hit(e.offsetX, e.offsetY);
  stage.classList.toggle("over", i >= 0);
  if (i !== ring.hovered) { ring.hovered = i; refreshed = 0; player.redraw(); }
});
stage.addEventListener("pointerleave", () => { ring.hovered = -1; player.redraw(); });
stage.addEventListener("click", (e) => {
  if (!replay) return;
  const i = ring.hit(e.offsetX, e.offsetY);
  ring.chosen = i === ring.chosen ? -1 : i;
  observe(ring.chosen);
  refreshed = 0;
  keep();
});

new ResizeObserver(() => player.redraw()).observe(stage); // the sentence above it may need another line
globalThis.live = { player, ring };
begin();
