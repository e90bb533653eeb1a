// What happened, in sentences for somebody who knows nothing of gossip: who declared
// whom failed, and why.
import { kind, life, siteOf } from "./group.js";
import { lowerBound } from "./ring.js";

// What a fault of the schedule makes of a member, by the words that begin it: a label,
// what is said of the member, and the words that end it.
const troubles = {
  "becomes slow": ["overloaded", "overloaded", "is no longer slow"],
  "is short of CPU time": ["overloaded", "short of CPU time", "has enough CPU time again"],
  "is paused": ["paused", "paused", "goes on"],
  "is cut off by a partition": ["cut off", "cut off from the others by a partition", "is no longer cut off"],
  "is no longer heard by some": ["not heard by all", "no longer heard by some", "is heard by all again"],
  "begins to lose messages it sends": ["loses messages", "losing messages that it sends", "loses none any more"],
  "begins to lose messages it is sent": ["loses messages", "losing messages sent to it", "loses none any more"],
  "begins to lose messages both ways": ["loses messages", "losing messages both ways", "loses none any more"],
};
const endings = new Set(Object.values(troubles).map((trouble) => trouble[2]));
const late = ["overloaded", "paused"]; // such a member is itself the reason why probes fail

/**
 * Returns, for each member that has started by an instant, whether it's running, and when and how its process last ended.
 * @type {(replay: any, t: number) => Map<number, {running: boolean, exit?: {at: number, crashed: boolean}}>}
 */
function findProcesses(replay, t) {
  const processes = new Map();
  for (let k = 0; k < replay.life_at.length && replay.life_at[k] <= Math.fround(t); k++) {
    const id = replay.life_id[k], value = replay.life_value[k], running = value === life.running;
    const exit = running ? processes.get(id)?.exit : { at: replay.life_at[k], crashed: value === life.crashed };
    processes.set(id, { running, exit });
  }
  return processes;
}

/**
 * Returns the running members that a network fault reaches, by the site or the member that it names.
 * A fault on a member also reaches the one that has taken over its host under a new name.
 * @type {(replay: any, processes: Map<number, {running: boolean}>) => Map<string | number, number[]>}
 */
function findReached(replay, processes) {
  const reached = new Map();
  for (const [id, { running }] of processes) {
    if (!running) continue;
    const site = siteOf(replay, id)?.name;
    if (site) reached.set(site, [...reached.get(site) ?? [], id]);
    for (let earlier = id; earlier !== undefined; earlier = replay.replaces?.[earlier]) reached.set(earlier, [id]);
  }
  return reached;
}

/**
 * Says whether a time is before the end of the trial, allowing for rounding.
 * @type {(replay: {end: number}, t: number) => boolean}
 */
const isBeforeEnd = (replay, t) => t < replay.end - 1e-3;

/**
 * Says whether a fault ends before the trial does.
 * @type {(replay: {end: number}, fault: {until?: number}) => boolean}
 */
const endsInTrial = (replay, fault) => isBeforeEnd(replay, fault.until ?? Infinity);

// troublesAt is what is wrong with each running member at an instant, by its number. Of
// faults that overlap, it is the latest.
export function troublesAt(replay, t) {
  const processes = findProcesses(replay, t), reached = findReached(replay, processes), now = new Map();
  for (const d of replay.faultEvents) {
    const trouble = troubles[d.what], isOver = d.until <= t && endsInTrial(replay, d);
    if (!trouble || d.at > t || isOver) continue;
    // A fault in a process ends with it. One in the network applies to the next process on the host too.
    const endedWithProcess = processes.get(d.id)?.exit?.at >= Math.fround(d.at);
    if (!late.includes(trouble[0])) for (const id of reached.get(d.site ?? d.id) ?? []) now.set(id, trouble);
    else if (!endedWithProcess) now.set(d.id, trouble);
  }
  return now;
}

// lasting are the events of a schedule without those that end a fault as the trial ends:
// such a fault lasts to the end.
export const lasting = (replay) => replay.faultEvents.filter((d) => !endings.has(d.what) || isBeforeEnd(replay, d.at));

// recover says whether members of a replay ever get over a fault.
export const recover = (replay) => replay.faultEvents.some((d) => endings.has(d.what) || (d.what in troubles && endsInTrial(replay, d)));

// labels are the troubles that members of a replay ever have.
export const labels = (replay) => [...new Set(replay.faultEvents.map((d) => troubles[d.what]?.[0]).filter(Boolean))];

// brief is an accusation in a line of a list, and when it was made.
export function brief(c) {
  if (c.declared !== undefined) return [c.declared, `${c.accuser} declares ${c.false_positive ? "healthy " : ""}${c.member} dead`];
  return [c.began, `${c.accuser} gets no ack from ${c.member}${c.cleared ? "; cleared" : ""}`];
}

// who names a member, with its site if it has one.
export function who(replay, i) {
  const site = siteOf(replay, i);
  return `member ${i}${site ? ` (${site.name})` : ""}`;
}

const begin = (text) => text[0].toUpperCase() + text.slice(1);

// sentence tells an accusation.
export function sentence(replay, c) {
  const by = who(replay, c.accuser), of = who(replay, c.member);
  const at = c.declared ?? c.began, now = troublesAt(replay, at), cause = now.get(c.accuser), own = now.get(c.member);
  const { running, exit } = findProcesses(replay, at).get(c.member) ?? {};
  const accuser = cause ? `${begin(by)} is ${cause[1]}. It` : begin(by);
  // A slow member's probe can fail before its ping has even left, so there may have been no ack to miss.
  const missed = cause && late.includes(cause[0]) ? `could not finish its probe of ${of} in time` : `got no ack from ${of} in time`;
  if (c.declared === undefined) return `${accuser} ${missed}. Nobody declared ${of} dead as a result.`;
  if (c.false_positive) {
    if (probed(replay, c)) return `${accuser} ${missed} and declares it dead, although it is healthy.`;
    return `${accuser} heard that ${of} is suspected, but read no refutation in time. It declares ${of} dead, although it is healthy.`;
  }
  if (exit?.crashed && !running) return `${begin(of)} has crashed. ${begin(by)} declares it dead, which is correct.`;
  if (own) return `${begin(of)} is ${own[1]}${late.includes(own[0]) ? " and answers too late" : ""}. ${begin(by)} declares it dead.`;
  if (exit?.crashed) return `${begin(of)} crashed, but is running again. ${begin(by)} declares it dead.`;
  return `${begin(by)} declares ${of} dead.`;
}

// probed says whether a probe of the accused by its accuser failed before the verdict.
function probed(f, c) {
  for (let k = lowerBound(f.op_at, c.declared + 1e-3) - 1; k >= 0 && f.op_at[k] >= c.began - 1e-3; k--) {
    if (f.op_kind[k] === kind.probeFailed && f.op_by[k] === c.accuser && f.op_about[k] === c.member) return true;
  }
  return false;
}

// calm tells of an instant before any verdict.
export function calm(group, now) {
  const what = new Map();
  for (const [id, [, words]] of now) what.set(words, [...what.get(words) ?? [], id]);
  const told = [...what].map(([words, who]) => who.length === 1 ? `Member ${who[0]} is ${words}.` : `${who.length} members are ${words}.`);
  const crashed = [...group.life.keys()].filter((i) => group.life[i] === life.crashed);
  if (crashed.length) told.push(crashed.length === 1 ? `Member ${crashed[0]} has crashed.` : `${crashed.length} members have crashed.`);
  return `${told.length ? told.join(" ") : `${group.running} members run and ask each other for signs of life.`} Nobody has been declared dead yet.`;
}

// latest is the accusation to tell of at an instant: the last false verdict, or else
// the last verdict; -1 before any.
export function latest(replay, t) {
  let best = -1;
  replay.cases.forEach((c, k) => {
    if (c.declared === undefined || c.declared > t) return;
    const b = replay.cases[best];
    if (!b || Boolean(c.false_positive) > Boolean(b.false_positive) || Boolean(c.false_positive) === Boolean(b.false_positive) && c.declared > b.declared) best = k;
  });
  return best;
}

// opening is the accusation that a page opens at: the first false verdict, or else the
// first verdict, or else the first failed probe; -1 of none.
export function opening(replay) {
  const rank = (c) => c.false_positive ? 0 : c.declared !== undefined ? 1 : 2;
  const order = replay.cases.map((c, k) => k).sort((a, b) => {
    const x = replay.cases[a], y = replay.cases[b];
    return rank(x) - rank(y) || brief(x)[0] - brief(y)[0];
  });
  return order[0] ?? -1;
}
