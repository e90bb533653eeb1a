// Group is a replayed group of members at one instant: who runs, who stalls, and what
// each believes of each. It plays what was recorded; to go back it begins again, which
// takes milliseconds.
// kind are the numbers of package scenario's events; a test holds them together.
export const kind = { probeFailed: 1, suspected: 2, cleared: 3, faulty: 4, confirmation: 5, joined: 6, left: 7, streamAcked: 8, refuted: 9, excluded: 10, stopped: 11 };
export const state = { unknown: 0, alive: 1, suspect: 2, faulty: 3, left: 4 };
export const life = { absent: 0, running: 1, crashed: 2, stopped: 3 };

const becomes = { [kind.suspected]: state.suspect, [kind.cleared]: state.alive, [kind.faulty]: state.faulty, [kind.joined]: state.alive, [kind.left]: state.left };

/**
 * Returns the site of a member, if the replay has sites. A member that replaces another runs on its host, and one that joins
 * does so at the first site.
 * @template {{members: number}} Site
 * @param {{sites?: Site[], replaces?: Record<number, number>}} replay
 * @param {number} member
 */
export function siteOf({ sites, replaces = {} }, member) {
  while (member in replaces) member = replaces[member];
  let last = 0;
  return sites?.find((s) => member < (last += s.members)) ?? sites?.[0];
}

export class Group {
  constructor(replay) {
    this.replay = replay;
    const n = this.n = replay.members;
    this.views = new Uint8Array(n * n);
    this.own = new Uint8Array(n * n); // whether a view is the member's own finding, and no hearsay
    this.marks = new Uint8Array(n * n); // whether one member marks another as stalled
    this.life = new Uint8Array(n);
    this.stalled = new Uint8Array(n);
    this.health = new Uint8Array(n);
    this.touched = new Uint8Array(n);
    // Of each member, how many running others suspect it, or hold it for faulty or gone.
    this.suspects = new Uint16Array(n);
    this.faulties = new Uint16Array(n);
    this.begin();
    this.measure();
    this.falselyInAll = this.falsely;
    this.begin();
  }

  begin() {
    const { n, replay: f } = this;
    this.at = 0;
    this.op = this.markAt = this.lifeAt = this.stallAt = this.healthAt = this.faultEventAt = 0;
    this.views.fill(0);
    for (let i = 0; i < f.founders; i++) this.views.fill(state.alive, i * n, i * n + f.founders);
    for (const a of [this.marks, this.life, this.stalled, this.health, this.touched, this.suspects, this.faulties]) a.fill(0);
    this.running = this.falsely = this.suspicions = this.falseViews = this.refutations = 0;
  }

  seek(t) {
    if (t < this.at) this.begin();
    const f = this.replay;
    while (this.op < f.op_at.length && f.op_at[this.op] <= t) {
      this.lives(f.op_at[this.op]);
      this.conclude(this.op++);
    }
    this.lives(t);
    for (; this.stallAt < f.stall_at.length && f.stall_at[this.stallAt] <= t; this.stallAt++) this.stalled[f.stall_id[this.stallAt]] = f.stall_value[this.stallAt];
    for (; this.healthAt < f.health_at.length && f.health_at[this.healthAt] <= t; this.healthAt++) this.health[f.health_id[this.healthAt]] = f.health_value[this.healthAt];
    for (; this.markAt < f.mark_at.length && f.mark_at[this.markAt] <= t; this.markAt++) {
      this.marks[f.mark_by[this.markAt] * this.n + f.mark_id[this.markAt]] = f.mark_value[this.markAt];
    }
    this.at = t;
  }

  // countMarks is how many running members mark one as stalled. With an observer, only its mark counts.
  countMarks(about, observer = -1) {
    if (!this.markAt) return 0;
    if (observer >= 0) return this.marks[observer * this.n + about];
    return this.life.filter((is, by) => is === life.running && this.marks[by * this.n + about]).length;
  }

  lives(t) {
    const f = this.replay;
    for (; this.faultEventAt < f.faultEvents.length && f.faultEvents[this.faultEventAt].at <= t; this.faultEventAt++) if (f.faultEvents[this.faultEventAt].touched) this.touch(f.faultEvents[this.faultEventAt].id);
    for (; this.lifeAt < f.life_at.length && f.life_at[this.lifeAt] <= t; this.lifeAt++) this.live(f.life_id[this.lifeAt], f.life_value[this.lifeAt]);
  }

  // live changes what a member's process is. The view of one that no longer runs
  // does not count, and nobody is wrong in holding it for faulty.
  live(i, now) {
    const before = this.life[i];
    if (before === now) return;
    this.each(i, -1);
    // A process that starts again knows nothing of what the one before it believed.
    if (now === life.running && before !== life.absent) for (const a of [this.views, this.marks]) a.fill(0, i * this.n, (i + 1) * this.n);
    this.life[i] = now;
    this.each(i, 1);
    this.running += (now === life.running) - (before === life.running);
  }

  touch(i) {
    if (this.touched[i]) return;
    this.falseViews -= this.wrong(i);
    this.touched[i] = 1;
  }

  // wrong is how many are wrong about a member: all that hold one for faulty that
  // is running, and that no fault has touched.
  wrong(i) { return this.life[i] === life.running && !this.touched[i] ? this.faulties[i] : 0; }

  // each adds a member's views to the counts, or takes them away.
  each(by, sign) {
    const n = this.n;
    this.falseViews -= this.wrong(by) * (sign < 0 ? 1 : -1);
    if (this.life[by] !== life.running) return;
    for (let j = 0; j < n; j++) this.count(j, this.views[by * n + j], sign);
  }

  count(about, view, sign) {
    if (view === state.suspect) { this.suspects[about] += sign; this.suspicions += sign; }
    if (view === state.faulty) {
      const before = this.wrong(about);
      this.faulties[about] += sign;
      this.falseViews += this.wrong(about) - before;
    }
  }

  conclude(k) {
    const f = this.replay, what = f.op_kind[k], by = f.op_by[k], about = f.op_about[k], next = becomes[what];
    if (what === kind.refuted) this.refutations++;
    if (what === kind.faulty && f.op_healthy[k]) this.falsely++;
    if (next === undefined) return;
    const at = by * this.n + about, before = this.views[at];
    this.views[at] = next;
    this.own[at] = f.op_author[k] === by;
    if (this.life[by] !== life.running) return;
    this.count(about, before, -1);
    this.count(about, next, 1);
  }

  // found says whether a running member declares another failed by its own finding.
  found(by, about) { return this.life[by] === life.running && this.own[by * this.n + about] && this.view(by, about) === state.faulty; }

  view(by, about) { return by === about ? state.alive : this.views[by * this.n + about]; }

  // measure plays the whole replay once for the timeline: the most suspicions, and
  // the most false views, in each of many bins.
  measure() {
    const bins = 600, f = this.replay;
    this.bins = bins;
    this.curveSuspicions = new Float32Array(bins);
    this.curveFalse = new Float32Array(bins);
    for (let b = 0; b < bins; b++) {
      const until = (b + 1) / bins * f.end;
      let most = this.suspicions, worst = this.falseViews;
      while (this.op < f.op_at.length && f.op_at[this.op] <= until) {
        this.lives(f.op_at[this.op]);
        this.conclude(this.op++);
        most = Math.max(most, this.suspicions);
        worst = Math.max(worst, this.falseViews);
      }
      this.lives(until);
      this.curveSuspicions[b] = Math.max(most, this.suspicions);
      this.curveFalse[b] = Math.max(worst, this.falseViews);
    }
  }
}
