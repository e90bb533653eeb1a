// Names the cities on the essay's map of the world, in places where no member's dot lies under a name.
/** @import { Scene } from "./scene.js" */
import { findLandmarks } from "./cities.js";
import { font, paper } from "./paper.js";
import { ink } from "./theme.js";

/** @typedef {{host: number, dx: number, dy: number, half: number}} Name a name's center relative to its dot, and half its width */

const size = 12;
const directions = [[1, 0], [-1, 0], [0, 1], [0, -1], [0.7, 0.7], [-0.7, 0.7], [0.7, -0.7], [-0.7, -0.7]];
const gaps = [7, 18, 32]; // pixels between a dot and its name

/**
 * Gives each well-known city the nearest free place for its name. A city without one stays unnamed.
 * @param {Scene} scene
 * @param {number[]} ends the hosts at the ends of the route, which have larger names above their dots
 */
export function placeNames(scene, ends) {
  const { canvas, replay } = scene, sx = [...scene.sx ?? []], sy = [...scene.sy ?? []];
  const { g, w, h } = paper(canvas);
  g.font = font(size);
  // A box is its center, and half its width and height. The first two hold the headline and the ruler.
  const taken = [[100, 30, 120, 34], [w - 70, h - 25, 70, 20], ...sx.map((x, i) => [x, sy[i], 4, 4])];
  taken.push(...ends.map((host) => [sx[host], sy[host] - 4, 5 * replay.places[host].city.length, 22]));
  /** @type {Name[]} */
  const names = [];
  for (const host of findLandmarks(replay.places).filter((landmark) => !ends.includes(landmark))) {
    const half = g.measureText(replay.places[host].city).width / 2;
    const spots = gaps.flatMap((gap) => directions.map(([x, y]) => [x * gap + Math.sign(x) * half, y * gap + Math.sign(y) * size / 2]));
    const spot = spots.find(([dx, dy]) => {
      const x = sx[host] + dx, y = sy[host] + dy, isInside = half + 4 < x && x < w - half - 4 && size < y && y < h - size;
      return isInside && taken.every((box) => Math.abs(x - box[0]) > half + box[2] || Math.abs(y - box[1]) > size / 2 + box[3]);
    });
    if (!spot) continue;
    names.push({ host, dx: spot[0], dy: spot[1], half });
    taken.push([sx[host] + spot[0], sy[host] + spot[1], half + 10, size]);
  }
  return names;
}

/** @type {(scene: Scene, names: Name[]) => void} */
export function drawNames(scene, names) {
  const { canvas, replay, sx = [], sy = [] } = scene, { g } = paper(canvas);
  Object.assign(g, { font: font(size), textAlign: "center", textBaseline: "middle", fillStyle: ink("ink"), lineJoin: "round" });
  for (const { host, dx, dy, half } of names) {
    const x = sx[host] + dx, y = sy[host] + dy, { city } = replay.places[host];
    Object.assign(g, { strokeStyle: ink("soft"), lineWidth: 0.7 });
    g.stroke(new Path2D(`M${sx[host]},${sy[host]} L${x - Math.sign(dx) * (half + 1)},${y - Math.sign(dy) * size / 2}`));
    Object.assign(g, { strokeStyle: ink("halo"), lineWidth: 3.5 });
    g.strokeText(city, x, y);
    g.fillText(city, x, y);
    scene.addName(host, x, y, half);
  }
}
