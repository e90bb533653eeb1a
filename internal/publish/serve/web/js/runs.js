// The runs of the essay's figures, as Go's package essay sends them. It explains the fields. Times are seconds.

/**
 * @template T
 * @typedef {{at: number, value: T}[]} History
 */

/**
 * @typedef {{solvedAt?: number, outcome?: string, example: string, event?: GroupEvent}} Task
 * @typedef {{end: number, verbs: string[], tasks: Task[]}} Outline
 * @typedef {{condition: string, nextPeriod: number, awaitsAck: boolean, incarnation: number, healthScore: number}} Status
 * @typedef {{state: string, incarnation: number, began: number, deadline: number, confirmations: number}} Belief
 * @typedef {{member: number, state: string, incarnation: number}} Update
 * @typedef {{kind: string, from: number, to: number, target: number, helped?: boolean, updates?: Update[],
 *   sent: number, ended: number, lost?: string}} Message
 * @typedef {{at: number, kind: string, by: number, about: number, hearsay?: boolean}} GroupEvent
 * @typedef {Outline & {period: number, latency: number, incarnations: boolean, members: History<Status>[],
 *   lists: History<Belief>[][], messages: Message[], events: GroupEvent[]}} GroupRun
 * @typedef {{at: number, verb: string, by: number, peer: number, places: number[][], network: number, error: number}} Frame
 * @typedef {Outline & {interval: number, rtts: number[][][], frames: Frame[]}} SpringRun
 */

/**
 * @template T
 * @param {History<T>} history
 * @param {number} t
 */
export const valueAt = (history, t) => (history.findLast((change) => change.at <= t) ?? history[0]).value;

/**
 * Returns the value that something had just before an instant.
 * @template T
 * @param {History<T>} history
 * @param {number} t
 */
export const valueBefore = (history, t) => (history.findLast((change) => change.at < t) ?? history[0]).value;

/**
 * Returns when a message stops travelling: it arrives, or is lost on the way.
 * @param {GroupRun} run
 * @param {Message} message
 */
export const endOfTravel = (run, message) => Math.min(message.ended, message.sent + run.latency);

/**
 * Lists the messages that have reached a member, and that it has not read.
 * @param {GroupRun} run
 * @param {number} id
 * @param {number} t
 */
export const listInbox = (run, id, t) => run.messages.filter((m) => m.to === id && m.sent + run.latency <= t && t < m.ended);

/**
 * Lists all pairs of members, the lower first.
 * @param {number} members
 */
export const listLinks = (members) => [...Array(members).keys()].flatMap((b) => [...Array(b).keys()].map((a) => [a, b]));

/**
 * Says whether the network is partitioned at an instant.
 * @param {GroupRun} run
 * @param {number} t
 */
export const isSplit = (run, t) => run.events.findLast((e) => e.at <= t && ["split", "repair"].includes(e.kind))?.kind === "split";

/**
 * Says whether a message is a push/pull to a member that its sender lists as dead.
 * @param {GroupRun} run
 * @param {Message} m
 */
export const isReconnection = (run, m) => m.kind === "push/pull" && valueAt(run.lists[m.from][m.to], m.sent).state === "dead";

/**
 * Returns the class that gives a message its color.
 * @param {Message} m
 */
export const toneOf = (m) => m.kind.startsWith("push/pull") ? "exchange" : m.helped ? "helped" : "direct";

/**
 * Says whether an event is only that gossip has reached one more member.
 * @param {GroupEvent} event
 */
export const isGossip = (event) => Boolean(event.hearsay) && event.kind !== "refute";

/**
 * Returns the name that readers see for a member. URLs identify members by number.
 * @param {number} id
 */
export const letter = (id) => String.fromCharCode(65 + id);
