// The essay's figure that compares Lifeguard's parts: a trial of the experiment currey2019/attack, drawn as on the Membership page.
import { Group } from "./group.js";
import { catalogue, make } from "./lab.js";
import { line, marks } from "./marks.js";
import { decode } from "./replay.js";
import { Ring } from "./ring.js";
import { clamp, find, setText } from "./sketch.js";
import { onTheme } from "./theme.js";
import { lasting, troublesAt } from "./verdict.js";

const experiment = "currey2019/attack";
const speed = 4;
const singleRemedies = ["probe", "suspicion", "buddy"];

/** @type {Map<string, Promise<any>>} by what the members run */
const replays = new Map();

/**
 * Simulates the attack, unless that has been done, and returns the trial at its start.
 * @param {string} remedy a value of the experiment's axis "lifeguard"
 */
export async function runAttack(remedy) {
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

export class Attack {
  /** @type {Group | undefined} */ group;
  time = 40; // the middle of the attack
  isPlaying = false;
  #hasPlayed = false;
  #request = new AbortController();

  /** @param {HTMLElement} element */
  constructor(element) {
    this.element = element;
    this.ring = Object.assign(new Ring(find(element, "canvas")), { messages: "none", accusers: true });
    this.choice = find(element, "select", HTMLSelectElement);
    this.scrub = find(element, ".scrub", HTMLInputElement);
    const asked = new URLSearchParams(location.search).get("attack");
    for (const option of this.choice.options) if (option.value === asked) option.selected = true;
    this.choice.onchange = () => {
      const address = new URLSearchParams(location.search);
      address.set("attack", this.choice.value);
      history.replaceState(null, "", `?${address}#attack`);
      this.open();
    };
    this.scrub.oninput = () => {
      this.isPlaying = false;
      this.seek(Number(this.scrub.value));
    };
    find(element, ".play").onclick = () => {
      this.isPlaying = !this.isPlaying;
      this.seek(this.#hasPlayed && this.time < Number(this.scrub.max) ? this.time : 0);
      this.#hasPlayed = true;
    };
    onTheme(() => this.redraw());
    addEventListener("resize", () => this.redraw());
  }

  async open() {
    this.#request.abort();
    const { signal } = this.#request = new AbortController(), { element } = this;
    element.ariaBusy = "true";
    setText(find(element, ".problem"), "");
    try {
      // The Membership page can replay only the experiments of the workspace that it serves.
      if (!this.group) find(element, ".closer").hidden = !(await catalogue()).groups?.some((/** @type {{id: string}} */ e) => e.id === experiment);
      const [plain, group] = await Promise.all([runAttack("none"), runAttack(this.choice.value)]);
      if (signal.aborted) return;
      this.group = group;
      this.ring.load(group.replay, group);
      this.scrub.max = group.replay.end;
      this.judgeTask(group.falselyInAll ?? 0, plain.falselyInAll ?? 0);
      this.redraw();
    } catch (error) {
      if (signal.aborted) return;
      setText(find(element, ".problem"), error instanceof Error ? error.message : String(error));
    }
    element.ariaBusy = "false";
  }

  /** @type {(wrong: number, wrongWithSWIM: number) => void} */
  judgeTask(wrong, wrongWithSWIM) {
    const task = find(this.element, ".task"), isSolved = singleRemedies.includes(this.choice.value) && wrong < wrongWithSWIM / 2;
    setText(find(this.element, ".count"), String(wrong));
    if (isSolved) task.classList.add("solved");
    const needsHint = this.choice.value !== "none" && !task.matches(".solved");
    setText(find(task, ".hint"), needsHint ? "Hint: Choose a single remedy that makes the overloaded members wait longer." : "");
    setText(find(task, "output"), isSolved ? `Done. In this run, the false positives fall from ${wrongWithSWIM} to ${wrong}.` : "");
  }

  redraw() {
    if (!this.group) return;
    const legend = [...marks(this.group.replay), line("faulty", "arrow: who declared it dead")];
    find(this.element, ".legend").replaceChildren(...legend);
    this.seek(this.time);
  }

  /** @param {number} seconds of the reader's time */
  advance(seconds) {
    if (this.isPlaying) this.seek(this.time + speed * seconds);
  }

  /** @param {number} time */
  seek(time) {
    if (!this.group) return;
    const { element, group, ring } = this, t = this.time = clamp(time, 0, group.replay.end);
    this.isPlaying &&= t < group.replay.end;
    group.seek(t);
    ring.troubles = troublesAt(group.replay, t);
    ring.draw(t, speed);
    this.scrub.value = String(t);
    setText(find(element, ".clock"), this.scrub.ariaValueText = `${t.toFixed(1)} s`);
    setText(find(element, ".play"), this.isPlaying ? "Pause" : "Play");
    const query = new URLSearchParams({ experiment, cell: `lifeguard=${this.choice.value}`, t: t.toFixed(1) });
    find(element, ".closer", HTMLAnchorElement).href = `membership.html?${query}`;
  }
}
