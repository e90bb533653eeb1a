// Text to explore: the reader changes a number in a paragraph, the simulator runs, and the
// paragraph and the picture below it show the result.
import { decode, mark } from "./replay.js";
import { catalogue, make } from "./lab.js";
import { Group, kind, stateAfter, state } from "./group.js";
import { Ring } from "./ring.js";
import { line, marks } from "./marks.js";
import { lasting, opening, troublesAt } from "./verdict.js";
import { Moment } from "./moment.js";
import { Scene } from "./scene.js";
import { Camera } from "./camera.js";
import { Colouring } from "./colouring.js";
import { isDark, onTheme } from "./theme.js";

const times = (n) => n === 1 ? "once" : n === 2 ? "twice" : `${n} times`;
const seconds = (s) => `${s.toFixed(1)} s`;

// Members is the picture of a group, and what the text says of it.
class Members {
  rate = 4;

  constructor(canvas) {
    this.ring = new Ring(canvas);
    this.ring.messages = "updates";
    this.ring.accusers = true;
  }

  // load takes a replay, and returns the instant to open at: halfway to its worst.
  load(replay) {
    this.replay = replay;
    replay.faultEvents = lasting(replay);
    this.group = new Group(replay);
    this.ring.load(replay, this.group);
    const wrong = this.group.curveFalse, worst = Math.max(...wrong), c = replay.cases[opening(replay)];
    if (worst) return (wrong.findIndex((n) => n >= worst / 2) + 1) / wrong.length * replay.end;
    return c ? c.declared ?? c.began : replay.end;
  }

  draw(t) {
    this.group.seek(t);
    this.ring.troubles = troublesAt(this.replay, t);
    this.ring.draw(t, this.rate);
  }

  clock(t) { return seconds(t); }

  legend() {
    const wrong = Math.max(...this.group.curveFalse) > 0;
    return [...marks(this.replay), line("suspect", "thin line: a message that spreads a suspicion (yellow) or a verdict (red)"), ...wrong ? [line("faulty", "arrow: who declares a healthy member failed")] : []];
  }

  says() {
    const f = this.replay, all = [...f.op_at.keys()], fails = f.faultEvents.find((d) => d.what === "crashes");
    const to = (becomes, more) => all.filter((k) => stateAfter(f.op_kind[k]) === becomes && more(k));
    const wrong = to(state.faulty, (k) => f.op_healthy[k]);
    const about = (list) => new Set(list.map((k) => f.op_about[k])).size;
    const after = (k) => `after ${seconds(f.op_at[k] - fails.at)}`;
    const noticed = fails && all.find((k) => f.op_kind[k] === kind.probeFailed && f.op_about[k] === fails.id && f.op_at[k] > fails.at);
    const removed = fails && to(state.faulty, (k) => f.op_about[k] === fails.id)[f.founders - 2];
    return {
      wrong: wrong.length ? `are declared failed ${times(wrong.length)} in all, by one member or another` : "are never declared failed",
      victims: about(wrong),
      suspected: about(to(state.suspect, (k) => f.op_healthy[k])),
      noticed: noticed === undefined ? "too late for this picture" : after(noticed),
      removed: removed === undefined ? "Some still list it at the end" : `Nobody lists it any more ${after(removed)}, counted from the crash at ${seconds(fails.at)}`,
    };
  }
}

// Springs is the picture of an embedding, and what the text says of it.
class Springs {
  rate = 30;

  constructor(canvas) { this.scene = new Scene(canvas, new Camera(canvas)); }

  load(replay) {
    this.replay = replay;
    this.moment = new Moment(replay);
    this.scene.load(replay, this.moment);
    return replay.frames - 1;
  }

  draw(at) {
    this.moment.seek(at);
    this.scene.draw(new Colouring(this.replay, "region", isDark()));
  }

  clock(at) { return `${Math.round(this.replay.at[Math.round(at)])} each`; }

  legend() { return []; }

  says() { return { error: `${Math.round(this.replay.median[this.replay.frames - 1] * 100)} %` }; }
}

// Idea is a paragraph with its picture: a form whose fields are what the simulator is asked.
class Idea {
  constructor(form) {
    this.form = form;
    this.page = form.getAttribute("action"); // that shows more of it
    this.kind = this.page === "membership.html" ? "cluster" : "embedding";
    form.append(document.getElementById("picture").content.cloneNode(true));
    this.picture = this.kind === "cluster" ? new Members(form.querySelector("canvas")) : new Springs(form.querySelector("canvas"));
    this.play = form.querySelector("button");
    this.scrub = form.querySelector("[type=range]");
    this.notice = form.querySelector(".notice");
    form.addEventListener("submit", (e) => e.preventDefault());
    form.addEventListener("input", (e) => {
      if (e.target === this.scrub) { this.stop(); this.seek(+this.scrub.value); return; }
      clearTimeout(this.soon);
      this.soon = setTimeout(() => this.run(), 250); // a number is typed digit by digit
    });
    form.querySelector(".again").onclick = () => { form.elements.seed.value++; this.run(); };
    this.play.onclick = () => { if (this.playing) this.stop(); else this.start(); };
    for (const again of [onTheme, (f) => addEventListener("resize", f)]) again(() => { if (this.at !== undefined) { this.seek(this.at); this.explain(); } });
  }

  async run() {
    this.under?.abort();
    this.under = new AbortController();
    mark("loading");
    this.form.ariaBusy = "true";
    const query = new URLSearchParams(new FormData(this.form));
    this.closer = `${this.page}?${query}`;
    try {
      const replay = decode(await make(this.kind, query, this.under.signal));
      this.form.ariaBusy = null;
      this.stop();
      const opens = this.picture.load(replay), says = this.picture.says();
      for (const out of this.form.querySelectorAll("output[data-says]")) out.textContent = says[out.dataset.says];
      this.end = replay.end ?? replay.frames - 1;
      this.scrub.max = this.end;
      this.fresh = true;
      this.notice.hidden = true;
      this.notice.classList.remove("wrong");
      this.seek(opens);
      this.explain();
      mark("ready");
    } catch (e) {
      if (e.name === "AbortError") return;
      this.form.ariaBusy = null;
      for (const out of this.form.querySelectorAll("output[data-says]")) out.textContent = "…"; // what it says of other numbers is wrong now
      this.notice.hidden = false;
      this.notice.classList.add("wrong");
      this.notice.textContent = e.message;
      mark("wrong");
    }
  }

  seek(at) {
    this.at = Math.min(at, this.end);
    this.scrub.value = this.at;
    const clock = this.picture.clock(this.at);
    this.form.querySelector("a.closer").href = `${this.closer}&t=${this.at}`;
    this.form.querySelector(".clock").textContent = clock;
    this.scrub.setAttribute("aria-valuetext", clock);
    this.picture.draw(this.at);
  }

  explain() { this.form.querySelector(".legend").replaceChildren(...this.picture.legend()); }

  start() {
    if (this.fresh || this.at >= this.end) this.seek(0);
    this.fresh = false;
    this.playing = true;
    this.play.textContent = "Pause";
    let last;
    const frame = (now) => {
      if (!this.playing) return;
      this.seek(this.at + Math.min((now - (last ?? now)) / 1000, 0.25) * this.picture.rate);
      last = now;
      if (this.at >= this.end) this.stop(); else requestAnimationFrame(frame);
    };
    requestAnimationFrame(frame);
  }

  stop() {
    this.playing = false;
    this.play.textContent = "Play";
  }
}

const { groups, default_dataset: dataset } = await catalogue();
document.querySelector("#springs [name=dataset]").value = dataset;
document.getElementById("synthetic").hidden = !dataset.startsWith("synthetic");
// What nobody has scrolled to need not be computed.
const seen = new IntersectionObserver((entries) => {
  for (const { target, isIntersecting } of entries) if (isIntersecting) { seen.unobserve(target); ideas.get(target).run(); }
}, { rootMargin: "200px" });
const ideas = new Map();
for (const form of document.querySelectorAll("form.idea")) {
  const asks = form.elements.experiment?.value;
  if (asks && !groups?.some((e) => e.id === asks)) { form.remove(); continue; } // without the repository there are no experiments
  ideas.set(form, new Idea(form));
  seen.observe(form);
}
