// The words for what happens in a group of the essay.
/** @import { Belief, GroupEvent, GroupRun, History, Message, Update } from "./runs.js" */
import { isReconnection, letter, valueAt, valueBefore } from "./runs.js";

/** @type {(run: GroupRun, update: Update) => string} */
export const nameUpdate = (run, u) => `${letter(u.member)} ${u.state}${run.incarnations ? ` #${u.incarnation}` : ""}`;

/** @type {(message: Message) => string} */
export function nameMessage(m) {
  if (m.kind === "push/pull reply") return "reply";
  if (m.kind === "ping-req") return `please ping ${letter(m.target)}`;
  return m.kind === "ack" && m.from !== m.target ? `${letter(m.target)}’s ack` : m.kind;
}

/** @type {(run: GroupRun, message: Message) => string} */
function describeCargo(run, m) {
  return m.updates ? `, with ${m.updates.map((u) => `“${nameUpdate(run, u)}”`).join(" and ")}` : "";
}

/** @type {(run: GroupRun, message: Message) => string} */
export function describeMessage(run, m) {
  const deed = {
    beat: `sends a heartbeat to ${letter(m.to)}`,
    ping: `pings ${letter(m.to)}${m.helped ? " for an indirect probe" : ""}`,
    ack: m.from === m.target ? `answers ${letter(m.to)}` : `passes ${letter(m.target)}’s ack on to ${letter(m.to)}`,
    "ping-req": `asks ${letter(m.to)} to ping ${letter(m.target)}`,
    nack: `tells ${letter(m.to)} that it cannot reach ${letter(m.target)} either`,
    join: `asks ${letter(m.to)} to let it join`,
    welcome: `sends its list to ${letter(m.to)}`,
    "push/pull": `offers its list to ${isReconnection(run, m) ? "“dead” " : ""}${letter(m.to)}`,
    "push/pull reply": `answers ${letter(m.to)} with its own list`,
  }[m.kind] ?? `sends ${m.kind} to ${letter(m.to)}`;
  return `${letter(m.from)} ${deed}${describeCargo(run, m)}`;
}

/** @type {(entry: History<Belief>, at: number) => string} */
function describeShortening(entry, at) {
  const [before, after] = [valueBefore(entry, at), valueAt(entry, at)].map(({ deadline }) => Math.ceil(Math.max(deadline - at, 0)));
  return after < before ? `: its wait falls from ${before} to ${after} s` : "";
}

/**
 * Tells of each change of a member's self-doubt, as lines of the log.
 * @param {GroupRun} run
 */
export function describeSelfDoubt(run) {
  return run.members.flatMap((history, id) => history.flatMap(({ at, value: { healthScore } }, i) => {
    const change = healthScore - (history[i - 1]?.value.healthScore ?? 0);
    const interval = run.period * (healthScore + 1);
    const text = `${letter(id)}’s health score ${change > 0 ? "rises" : "falls"} to ${healthScore}: a ping every ${interval} s`;
    return change ? [{ at, text, kind: "overloaded" }] : [];
  }));
}

/** @type {(run: GroupRun, event: GroupEvent) => string} */
export function describeEvent(run, { at, kind, by, about, hearsay }) {
  const who = letter(by), whom = letter(about);
  const incarnation = run.incarnations ? ` #${valueAt(run.lists[by][about], at).incarnation}` : "";
  return {
    suspect: hearsay ? `${who} hears “${whom} suspect${incarnation}”` : `${who} has read no ack, and suspects ${whom}`,
    dead: hearsay ? `${who} hears “${whom} dead${incarnation}”` : `${who} stops waiting, and declares ${whom} dead`,
    alive: run.incarnations ? `${who} hears “${whom} alive${incarnation}”` : `${who} lists ${whom} as alive again`,
    refute: `${who} hears the rumor, and refutes it: “${who} alive${incarnation}”`,
    confirm: `${who} ${hearsay ? `reads a confirmation about ${whom}` : `gets no ack from ${whom} either`}` +
      describeShortening(run.lists[by][about], at),
    crashed: `You crash ${who}`,
    stalled: `You stall ${who}`,
    overloaded: `You overload ${who}`,
    healthy: `${who} runs normally again`,
    cut: `You cut the link between ${who} and ${whom}`,
    mend: `You restore the link between ${who} and ${whom}`,
    split: "You split the network",
    repair: "You repair the network",
    drop: `You drop a message from ${who} to ${whom}`,
  }[kind] ?? kind;
}

/** @type {(run: GroupRun, member: number, belief: Belief, t: number) => string} */
export function describeBelief(run, member, belief, t) {
  const timer = belief.deadline ? `, ${Math.ceil(Math.max(belief.deadline - t, 0))} s left` : "";
  return nameUpdate(run, { member, ...belief }) + timer + (belief.confirmations ? `, confirmed by ${belief.confirmations} more` : "");
}
