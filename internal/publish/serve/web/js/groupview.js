// Shows a group of the essay: the circle of members, the space-time diagram, the latest events, and one member's list.
/** @import { GroupEvent, GroupRun } from "./runs.js" */
/** @import { Figure } from "./figure.js" */
import { Circle } from "./circle.js";
import { drawLanes } from "./lanes.js";
import { describeBelief, describeEvent, describeMessage, describeSelfDoubt, nameUpdate } from "./narration.js";
import { endOfTravel, isGossip, isReconnection, isSplit, letter, listInbox, valueAt, valueBefore } from "./runs.js";
import { drawScores } from "./scores.js";
import { find, setLines, setText } from "./sketch.js";
import { drawTimers, listSuspicions } from "./timers.js";

// A step ends just before a message is halfway, where a cut link would lose it.
const stepShare = 0.45;

/**
 * Says whether an event only spreads a suspicion, or its refutation in good time.
 * @type {(run: GroupRun, event: GroupEvent) => boolean}
 */
function isRoutineGossip(run, event) {
  const { at, kind, by, about } = event;
  const isLate = valueBefore(run.lists[by][about], at).state === "dead" || valueBefore(run.members[by], at).condition !== "healthy";
  return isGossip(event) && (kind === "suspect" || kind === "alive" && !isLate);
}

/**
 * Describes the event at an instant, or else the message that arrives then.
 * @type {(run: GroupRun, at: number) => string}
 */
function describeInstant(run, at) {
  const event = run.events.find((e) => Math.abs(e.at - at) < 1e-6), message = run.messages.find((m) => m.ended === at);
  if (event) return describeEvent(run, event);
  return message ? describeMessage(run, message) : "The task is solved";
}

export class GroupView {
  /**
   * @param {Figure} figure
   * @param {GroupRun} run
   */
  constructor(figure, run) {
    this.figure = figure;
    this.chart = figure.element.dataset.chart ?? "lanes";
    // The later figures leave out routine gossip, which would bury what they are about.
    const isLater = run.verbs.includes("overload") || run.verbs.includes("split");
    const events = run.events.filter((e) => !(isLater && isRoutineGossip(run, e)) && !(this.chart === "scores" && e.kind === "confirm"));
    this.run = { ...run, events };
    this.periodsShown = run.verbs.includes("split") ? 5 : isLater ? 7 : run.verbs.includes("stall") ? 4 : 3;
    this.solutions = run.tasks.flatMap(({ solvedAt: at, event }) =>
      at ? [{ at, text: event ? describeEvent(run, event) : describeInstant(run, at) }] : []);
    this.circle = new Circle(run);
    this.stops = [...run.messages.map((m) => m.sent + stepShare * run.latency), ...events.map((e) => e.at)];
    this.suspicions = this.chart === "timers" ? listSuspicions(run) : [];
    const told = run.messages.filter((m) => figure.name === "helpers" ? m.helped && m.from !== m.target : figure.name === "health" && m.kind === "nack");
    const cutOff = figure.name === "helpers" ? run.messages.filter((m) => m.lost === "cut") : [];
    this.log = [
      ...events.map((e) => ({ at: e.at, text: describeEvent(run, e), kind: e.kind })),
      ...told.map((m) => ({ at: m.sent, text: describeMessage(run, { ...m, updates: undefined }), kind: "helped" })),
      ...run.messages.filter((m) => isReconnection(run, m)).map((m) => (
        { at: m.ended, text: `${describeMessage(run, { ...m, updates: undefined })}${m.lost && ", in vain" || ""}`, kind: "exchange" })),
      ...cutOff.map((m) => ({ at: m.ended, text: `A message from ${letter(m.from)} to ${letter(m.to)} is lost`, kind: "dead" })),
      ...describeSelfDoubt(run),
    ].sort((a, b) => a.at - b.at);
    if (this.chart !== "lanes") return;
    find(figure.element, ".told").hidden = !events.some(isGossip);
    find(figure.element, ".key .helped").hidden = !run.messages.some((m) => m.helped);
    find(figure.element, ".key .exchange").hidden = !run.verbs.includes("split");
  }

  /**
   * Returns when an action first makes a difference to a message. Until then, the reader has nothing to watch.
   * @param {number} at the time of the action
   */
  findOnset(at) {
    const { run } = this, isRepair = run.events.some((e) => e.kind === "repair" && Math.abs(e.at - at) < 1e-6);
    const first = run.messages.find((m) => m.ended >= at &&
      (isRepair ? isReconnection(run, m) && !m.lost : m.lost || m.ended > m.sent + run.latency + 1e-6));
    return Math.max(at, first?.sent ?? at);
  }

  /** @param {number} t */
  draw(t) {
    const { figure, run } = this, { element } = figure;
    this.circle.draw(figure.scene, t, find(element, ".tools :checked", HTMLInputElement).value);
    if (this.chart === "lanes") drawLanes(figure.history, run, t, this.periodsShown);
    if (this.chart === "timers") drawTimers(figure.history, run, this.suspicions, t);
    if (this.chart === "scores") drawScores(figure.history, run, t);
    if (run.verbs.includes("split")) {
      const button = find(element, ".split");
      button.dataset.action = isSplit(run, t) ? "repair" : "split";
      setText(button, isSplit(run, t) ? "Repair the network" : "Split the network");
    }
    setText(find(element, ".caption"), this.chooseCaption(t));

    const lines = this.log.filter(({ at }) => at <= t).slice(-6).map(({ at, text, kind }) => [`${at.toFixed(0)} s\t${text}.`, kind]);
    setLines(find(element, ".log"), lines.length ? lines : [["All is well, so far."]]);
    this.drawInspector(t);
  }

  /**
   * Prefers the event that solves a task, and then the events in the log, to routine messages.
   * @param {number} t
   */
  chooseCaption(t) {
    const { figure, run } = this;
    const current = [...this.solutions, ...this.log].find(({ at }) => at <= t && t - at < 0.002);
    if (current) return `${current.text}.`;
    const recent = run.messages.filter((m) => t - run.period < m.sent && m.sent <= t);
    const offStep = (/** @type {{sent: number}} */ m) => Math.abs(t - m.sent - stepShare * run.latency);
    const [travelling] = recent.filter((m) => t < endOfTravel(run, m)).sort((a, b) => offStep(a) - offStep(b));
    if (travelling && travelling.kind !== "beat" && !figure.isAnimated) return `${describeMessage(run, travelling)}.`;
    const latest = this.log.findLast(({ at }) => t - run.period < at && at <= t);
    return latest ? `${latest.text}.` : `Messages in the last ${run.period} seconds: ${recent.length}`;
  }

  /** @param {number} t */
  drawInspector(t) {
    const { run, figure: { element, inspected: id } } = this, inspector = find(element, ".inspector");
    inspector.hidden = id === undefined || id >= run.members.length;
    if (id === undefined || inspector.hidden) return;
    const entries = run.lists[id].flatMap((history, other) => {
      const belief = valueAt(history, t);
      return other === id ? [] : [[describeBelief(run, other, belief, t), belief.state]];
    });
    const isCrashed = valueAt(run.members[id], t).condition === "crashed";
    setLines(find(inspector, ".entries"),
      isCrashed ? [[`Member ${letter(id)} has crashed, and has no list.`]] : [[`Member ${letter(id)}’s list`], ...entries]);

    // An inbox grows long. The messages that matter are the acks and the first to bring each refutation.
    const inbox = listInbox(run, id, t), seen = new Set();
    const unread = inbox.flatMap((m) => {
      const updates = (m.updates ?? []).filter((u) => u.state === "alive" && !seen.has(u.member) && seen.add(u.member));
      if (updates.length) return [[`refutation: ${updates.map((u) => nameUpdate(run, u)).join(", ")}`, "alive"]];
      return m.kind === "ack" && !m.helped ? [[`ack from ${letter(m.from)}`, "direct"]] : [];
    });
    if (inbox.length > unread.length) unread.push([`${inbox.length - unread.length}${unread.length ? " more" : ""}`]);
    setLines(find(inspector, ".inbox"), inbox.length ? [["Unread messages"], ...unread] : []);
  }
}
