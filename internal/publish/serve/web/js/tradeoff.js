// The essay's figure of detection time against false positives. One request simulates every timeout at one loss rate.
import { make } from "./lab.js";
import { distance, find, interpolate, setText, Sketch } from "./sketch.js";

/** @typedef {{timeout: number, detection: number, falsePositives: number}} Point Go's essay.TradeoffPoint */

const left = 44, right = 440, top = 36, bottom = 250;
const goal = { loss: 15, detection: 8, falsePositives: 2 }; // as in the text of the task

export class Tradeoff {
  /** @type {Map<number, Point[]>} by the percentage of packets lost */ curves = new Map();
  hasMoved = false;

  /** @param {HTMLElement} element */
  constructor(element) {
    this.element = element;
    this.chart = new Sketch(find(element, "svg"));
    this.timeout = find(element, "[name=timeout]", HTMLInputElement);
    this.loss = find(element, "[name=loss]", HTMLInputElement);
    for (const slider of [this.timeout, this.loss]) {
      const key = `tradeoff.${slider.name}`;
      slider.value = new URLSearchParams(location.search).get(key) ?? slider.value;
      slider.oninput = () => {
        this.hasMoved = true;
        this.draw();
      };
      slider.onchange = () => {
        const query = new URLSearchParams(location.search);
        query.set(key, slider.value);
        history.replaceState(null, "", `?${query}#tradeoff`);
      };
    }
  }

  /** Simulates every loss rate, starting with the chosen one, so that moving a slider only has to redraw. */
  async open() {
    const { element, loss } = this, step = Number(loss.step);
    const rates = Array.from({ length: Number(loss.max) / step + 1 }, (_, i) => i * step);
    element.ariaBusy = "true";
    let problem = "";
    try {
      for (const rate of new Set([loss.valueAsNumber, ...rates])) {
        this.curves.set(rate, await simulate(rate));
        this.draw();
      }
    } catch (error) {
      problem = `The simulation failed: ${error instanceof Error ? error.message : error}`;
    }
    setText(find(element, ".problem"), problem);
    element.ariaBusy = "false";
  }

  draw() {
    const { element } = this, loss = this.loss.valueAsNumber, curve = this.curves.get(loss);
    setText(find(element, ".timeout-value"), `${this.timeout.value} s`);
    setText(find(element, ".loss-value"), `${loss}%`);
    if (!curve) return;
    const point = curve[this.timeout.valueAsNumber - 1], task = find(element, ".task");
    setText(find(element, ".detection"), `${point.detection.toFixed(1)} s`);
    setText(find(element, ".false-positives"), point.falsePositives.toFixed(1));
    this.drawChart(curve, point);
    let hint = "";
    if (loss !== goal.loss) hint = `Set the packet loss to ${goal.loss}%.`;
    else if (point.detection > goal.detection) hint = "Detection is too slow. Shorten the timeout.";
    else if (point.falsePositives >= goal.falsePositives) hint = "Refutations arrive too late. Lengthen the timeout.";
    else task.classList.add("solved");
    setText(find(task, "output"), hint ? "" : "Done. Now raise the packet loss, and see whether your timeout is still long enough.");
    setText(find(task, ".hint"), this.hasMoved && !task.matches(".solved") ? `Hint: ${hint}` : "");
  }

  /** @type {(curve: Point[], chosen: Point) => void} */
  drawChart(curve, chosen) {
    const { chart } = this, all = [...this.curves.values()].flat();
    const longest = Math.max(10, ...all.map((p) => p.detection));
    const highest = Math.max(10, ...all.map((p) => p.falsePositives));
    const x = (/** @type {number} */ seconds) => left + seconds / longest * (right - left);
    const y = (/** @type {number} */ count) => bottom - Math.log1p(count) / Math.log1p(highest) * (bottom - top);
    const shade = chart.draw("g goal", { class: "goal alive" }), limit = y(goal.falsePositives);
    shade.draw("rect", { x: left, y: limit, width: x(goal.detection) - left, height: bottom - limit });
    shade.draw("text", { class: "note", x: x(1.3), y: (limit + bottom) / 2 }, "Goal");
    const axes = chart.draw("g axes"), others = chart.draw("g others"), labels = chart.draw("g labels");
    for (const count of [0, goal.falsePositives, 10, 30, 100, 300].filter((tick) => tick <= highest)) {
      axes.draw(`path ${count}`, { class: "future", d: `M${left},${y(count)} H${right}` });
      axes.draw(`text y${count}`, { class: "tick", x: left - 20, y: y(count) }, String(count));
    }
    for (let t = 0; t <= longest; t += 2) axes.draw(`text x${t}`, { class: "tick", x: x(t), y: bottom + 18 }, `${t} s`);
    axes.draw("text y", { class: "who", x: 150, y: 14 }, "False positives per minute (log scale)");
    axes.draw("text x", { class: "who", x: (left + right) / 2, y: bottom + 40 }, "Time to detect a crash");
    const locate = (/** @type {Point[]} */ points) => points.map((p) => [x(p.detection), y(p.falsePositives)]);
    const trace = (/** @type {Point[]} */ points) => `M${locate(points).join(" ")}`;
    const places = placeLabels([...this.curves.values()].map(locate));
    [...this.curves].forEach(([loss, points], i) => {
      if (points === curve) return;
      others.draw(`path ${loss}`, { class: "lane", opacity: 0.5, d: trace(points) });
      labels.draw(`text ${loss}`, { class: "note", x: places[i][0], y: places[i][1] }, `${loss}%`);
    });
    chart.draw("path", { class: "curve", d: trace(curve) });
    for (const p of curve) {
      const style = p === chosen ? { class: "tip stretched", r: 7 } : { class: "tip direct", r: 3 };
      chart.draw(`circle ${p.timeout}`, { cx: x(p.detection), cy: y(p.falsePositives), ...style });
    }
    chart.endFrame();
  }
}

/**
 * Returns the place on each line that is farthest from all the other lines, and from the labels before it.
 * @type {(lines: number[][][]) => number[][]}
 */
function placeLabels(lines) {
  const shares = [0, 0.2, 0.4, 0.6, 0.8, 1];
  const samples = lines.map((line) => line.slice(1).flatMap((to, i) => shares.map((share) => interpolate(line[i], to, share))));
  /** @type {number[][]} */
  const places = [];
  for (const own of samples) {
    const others = samples.filter((line) => line !== own).flat();
    const room = own.map((at) => Math.min(...others.map((p) => distance(at, p)), ...places.map((p) => distance(at, p) / 3)));
    places.push(own[room.indexOf(Math.max(...room))]);
  }
  return places;
}

/** @type {(loss: number) => Promise<Point[]>} */
async function simulate(loss) {
  const answer = await make("tradeoff", new URLSearchParams({ loss: String(loss) }), new AbortController().signal);
  return JSON.parse(new TextDecoder().decode(answer));
}
