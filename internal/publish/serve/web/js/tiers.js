// The picture of a group whose members have sites: a box for each site, side by side or, on
// a narrow screen, one below the other, with what has become of its members in words.
import { font } from "./paper.js";
import { ink } from "./theme.js";
import { life, siteOf } from "./group.js";

const narrow = 640, air = 14;

export class Tiers {
  constructor(replay) {
    const ids = [...Array(replay.members).keys()];
    this.list = replay.sites.map((s) => ({ name: s.name, ids: ids.filter((i) => siteOf(replay, i) === s) }));
    this.at = this.list.flatMap((s) => s.ids.map((i) => [i, s.name])).sort((a, b) => a[0] - b[0]).map(([, name]) => name);
  }

  // place gives members their places in x and y, and returns how large to draw them.
  place(w, h, x, y) {
    const n = this.list.length, beside = w > narrow, gap = beside ? w * 0.08 : 12;
    const wide = beside ? (w - 2 * air - (n - 1) * gap) / n : w - 2 * air, high = beside ? h - 2 * air : (h - 2 * air - (n - 1) * gap) / n;
    const top = beside ? 70 : 40, foot = beside ? 0 : 12;
    let size = 15;
    this.list.forEach((s, k) => {
      Object.assign(s, { x: air + (beside ? k * (wide + gap) : 0), y: air + (beside ? 0 : k * (high + gap)), wide, high });
      const rows = Math.ceil(s.ids.length / Math.ceil(Math.sqrt(s.ids.length * wide / (high - top - foot)))), columns = Math.ceil(s.ids.length / rows);
      const across = Math.min(wide / columns, 78), down = Math.min((high - top - foot) / rows, 78);
      size = Math.min(size, across * 0.26, down * (beside ? 0.26 : 0.2)); // numbers stand below
      s.ids.forEach((i, k) => {
        x[i] = s.x + wide / 2 + (k % columns - (columns - 1) / 2) * across;
        y[i] = s.y + top + (high - top - foot) / 2 + (Math.floor(k / columns) - (rows - 1) / 2) * down - 4;
      });
    });
    this.beside = beside;
    return size;
  }

  // boxes draws the sites; words, over all else, say what is wrong with how many of their
  // members, and who declares healthy ones failed.
  boxes(g, group, troubles) {
    for (const s of this.list) {
      s.there = s.ids.filter((i) => group.life[i] === life.running);
      s.wronged = s.there.filter((i) => group.wrong(i)).length;
      s.kinds = new Map();
      for (const i of s.there) if (troubles.has(i)) s.kinds.set(troubles.get(i)[0], (s.kinds.get(troubles.get(i)[0]) ?? 0) + 1);
      g.fillStyle = ink("panel");
      g.strokeStyle = ink(s.kinds.size ? "slow" : s.wronged ? "faulty" : "line");
      g.lineWidth = s.kinds.size || s.wronged ? 2 : 1;
      g.beginPath(); g.roundRect(s.x, s.y, s.wide, s.high, 8); g.fill(); g.stroke();
    }
  }

  words(g, group) {
    g.textBaseline = "middle";
    g.textAlign = "left";
    g.lineWidth = 5;
    g.lineJoin = "round";
    g.strokeStyle = ink("panel");
    const write = (colour, text, x, y) => { g.fillStyle = ink(colour); g.strokeText(text, x, y); g.fillText(text, x, y); };
    for (const s of this.list) {
      const all = (count) => count === s.there.length ? `all ${count}` : `${count} of ${s.there.length}`;
      const troubled = [...s.kinds.values()].reduce((a, b) => a + b, 0), accused = new Set();
      for (const by of s.there) for (let about = 0; about < group.n; about++) if (group.found(by, about) && group.wrong(about)) accused.add(about);
      const says = [...s.kinds].map(([what, count]) => ["slow", `${all(count)} ${what}`]);
      if (troubled < s.there.length) says.push(["alive", `${all(s.there.length - troubled)} healthy`]);
      if (s.wronged) says.push(["faulty", `${s.wronged} declared dead`]);
      if (accused.size) says.push(["faulty", `declare${accused.size === 1 ? " 1 healthy one" : ` ${accused.size} healthy ones`} dead`]);
      g.font = font(this.beside ? 16 : 13, "600");
      write("ink", s.name, s.x + 12, s.y + (this.beside ? 20 : 13));
      g.font = font(this.beside ? 13.5 : 12, "600");
      let x = s.x + 12, y = s.y + (this.beside ? 41 : 29);
      for (const [colour, text] of says) {
        write(colour, text, x, y);
        if (this.beside) y += 17; else x += g.measureText(text).width + 10;
      }
    }
  }
}
