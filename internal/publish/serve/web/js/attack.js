// The essay's figure that compares Lifeguard's parts. It is the opening figure, in which the reader chooses the second cluster's remedy.
import { catalogue } from "./lab.js";
import { end, Opening } from "./opening.js";
import { find, setText } from "./sketch.js";

const experiment = "currey2019/attack";
const singleRemedies = ["probe", "suspicion", "buddy"];
/** @type {Record<string, string>} */
const titles = {
  none: "Without Lifeguard", suspicion: "Confirmations only", probe: "Health score only", buddy: "Buddy system only", all: "With Lifeguard",
};

export class Attack extends Opening {
  isPlaying = false;
  time = end;

  /** @param {HTMLElement} element */
  constructor(element) {
    super(element);
    this.choice = find(element, "select", HTMLSelectElement);
    const asked = new URLSearchParams(location.search).get("attack");
    for (const option of this.choice.options) if (option.value === asked) option.selected = true;
    this.choice.onchange = () => {
      const address = new URLSearchParams(location.search);
      address.set("attack", this.choice.value);
      history.replaceState(null, "", `?${address}#attack`);
      this.open();
    };
  }

  async open() {
    const { element } = this, remedy = this.choice.value;
    find(element, ".chosen").dataset.remedy = remedy;
    setText(find(element, ".chosen h3"), titles[remedy]);
    await super.open();
    if (remedy !== this.choice.value || find(element, ".problem").textContent) return;
    this.judgeTask(this.groups[1].falselyInAll ?? 0, this.groups[0].falselyInAll ?? 0);
    // The Membership page can replay only the experiments of the workspace that it serves.
    const offered = await catalogue().catch(() => ({}));
    find(element, ".closer").hidden = !offered.groups?.some((/** @type {{id: string}} */ e) => e.id === experiment);
  }

  /** @type {(wrong: number, wrongWithSWIM: number) => void} */
  judgeTask(wrong, wrongWithSWIM) {
    const task = find(this.element, ".task"), isSingle = singleRemedies.includes(this.choice.value);
    const isSolved = isSingle && wrong < wrongWithSWIM / 2;
    if (isSolved) task.classList.add("solved");
    const needsHint = isSingle && !task.matches(".solved");
    setText(find(task, ".hint"), needsHint ? "Hint: Choose a single remedy that makes the overloaded members wait longer." : "");
    setText(find(task, "output"), isSolved ? `Done. In this run, the false positives fall from ${wrongWithSWIM} to ${wrong}.` : "");
  }

  /** @param {number} seconds of the reader's time */
  advance(seconds) {
    if (this.isPlaying && this.time === end) {
      this.isPlaying = false; // The result stays, so that the reader can compare remedies.
      this.seek(end);
    }
    super.advance(seconds);
  }

  /** @param {number} time */
  seek(time) {
    super.seek(time);
    const query = new URLSearchParams({ experiment, cell: `lifeguard=${this.choice.value}`, t: this.time.toFixed(1) });
    find(this.element, ".closer", HTMLAnchorElement).href = `membership.html?${query}`;
  }
}
