"""Stage 6: confirmations shorten the suspicion timeout."""
import json
import math
import random
import sys
from typing import Any, Optional

Body = dict[str, Any]  # any JSON object; diagrams label a message with its "type" field
Update = tuple[int, str, int, Optional[int]]  # a member, its state and incarnation, and the author of a suspicion

PERIOD = 1.0
HELPERS = 3  # the number of indirect probers
RETRANSMITS = 15  # how many times a member sends each update
MAX_UPDATES = 6   # per message
MIN_TIMEOUT, MAX_TIMEOUT = 6.0, 36.0
CONFIRMATIONS = 3  # this many reduce the suspicion timeout to the minimum
RANK = {"alive": 0, "suspect": 1, "faulty": 2}

states: dict[int, str] = {}
incarnations: dict[int, int] = {}
targets: list[int] = []  # the members that this round has yet to probe
probes: dict[int, int] = {}  # the target of each probe without an ack, by sequence number
sequence = 0
queued: dict[int, Update] = {}  # the latest update about each member
sends_left: dict[int, int] = {}  # for each of those updates
authors: dict[int, list[int]] = {}  # of each suspicion
suspected_at: dict[int, float] = {}


def on_start() -> None:
    for member in others + [me]:
        states[member], incarnations[member] = "alive", 0
    after(random.random() * PERIOD, {"type": "tick"})


def on_message(sender: int, body: Body) -> None:
    for update in body["updates"]:
        apply_update(*update)
    probe = {"origin": body["origin"], "seq": body["seq"]}  # sent along, so that relaying needs no state
    if body["type"] == "ping":
        send_with_gossip(sender, {"type": "ack", **probe})
    elif body["type"] == "ping-req":
        send_with_gossip(body["target"], {"type": "ping", **probe})
    elif body["type"] == "ack" and body["origin"] != me:
        send_with_gossip(body["origin"], {"type": "ack", **probe})
    elif body["type"] == "ack":
        probes.pop(body["seq"], None)


def on_timer(body: Body) -> None:
    if body["type"] == "tick":
        start_probe()
        after(PERIOD, {"type": "tick"})
    elif body["type"] == "ask helpers" and body["seq"] in probes:
        target = probes[body["seq"]]
        for helper in [member for member in shuffle_members() if member != target][:HELPERS]:
            send_with_gossip(helper, {"type": "ping-req", "origin": me, "seq": body["seq"], "target": target})
    elif body["type"] == "give up" and body["seq"] in probes:
        apply_update(probes.pop(body["seq"]), "suspect", body["incarnation"], me)
    elif body["type"] == "verdict":  # has no effect after a refutation, which has a higher incarnation
        apply_update(body["member"], "faulty", body["incarnation"], None)


def shuffle_members() -> list[int]:
    listed = [member for member in others if states[member] != "faulty"]
    return random.sample(listed, len(listed))


def start_probe() -> None:
    global sequence, targets
    targets = [member for member in targets if states[member] != "faulty"] or shuffle_members()
    if targets:
        sequence += 1
        probes[sequence] = targets.pop()
        send_with_gossip(probes[sequence], {"type": "ping", "origin": me, "seq": sequence})
        after(PERIOD / 2, {"type": "ask helpers", "seq": sequence})
        after(PERIOD, {"type": "give up", "seq": sequence, "incarnation": incarnations[probes[sequence]]})


def replaces_entry(member: int, state: str, incarnation: int) -> bool:
    if state == "alive":
        return incarnation > incarnations[member]
    return incarnation >= incarnations[member] and RANK[state] > RANK[states[member]]


def apply_update(member: int, state: str, incarnation: int, author: Optional[int]) -> None:
    if replaces_entry(member, state, incarnation):
        if member == me:  # refute it
            state, incarnation, author = "alive", incarnation + 1, None
        states[member], incarnations[member] = state, incarnation
        queue_update((member, state, incarnation, author))
        say(state, member)
        if state == "suspect":
            authors[member], suspected_at[member] = [] if author is None else [author], now
            set_suspicion_timer(member)
    elif state == states.get(member) == "suspect" and incarnation >= incarnations[member]:
        if author is not None and author not in authors[member] and len(authors[member]) <= CONFIRMATIONS:
            authors[member].append(author)
            queue_update((member, state, incarnation, author))
            set_suspicion_timer(member)


def set_suspicion_timer(member: int) -> None:
    confirmations = max(0, len(authors[member]) - 1)
    timeout = MAX_TIMEOUT - (MAX_TIMEOUT - MIN_TIMEOUT) * math.log(confirmations + 1) / math.log(CONFIRMATIONS + 1)
    remaining = max(0, suspected_at[member] + timeout - now)
    after(remaining, {"type": "verdict", "member": member, "incarnation": incarnations[member]})


def queue_update(update: Update) -> None:
    queued[update[0]], sends_left[update[0]] = update, RETRANSMITS


def send_with_gossip(to: int, body: Body) -> None:
    pending = [member for member in sends_left if sends_left[member] > 0]
    chosen = sorted(pending, key=lambda member: -sends_left[member])[:MAX_UPDATES]
    for member in chosen:
        sends_left[member] -= 1
    updates = [queued[member] for member in chosen]
    send(to, {**body, "updates": updates})


def on_leave() -> None:
    pass


def estimate(a: int, b: int) -> float:
    return 0


# The code below talks to the simulator, and you don't need to change it. Runs must be repeatable, so use
# `now` instead of the real clock. The random module is already seeded. Anything you print appears in `repro trace`.

me = 0                  # this member's number
others: list[int] = []  # the other members that are known at startup
now = 0.0               # virtual seconds since the start
seed_member: Optional[int] = None  # stage 8: the member to join through, or None if this member isn't joining
_actions: list[str] = []


def send(to: int, body: Body) -> None:
    """Send a message to another member."""
    _actions.append(json.dumps({"send": to, "body": body}))


def after(seconds: float, body: Body) -> None:
    """Set a timer, which fires once and cannot be canceled."""
    _actions.append(json.dumps({"after": seconds, "body": body}))


def say(state: str, member: int) -> None:
    """Report a member as "alive", "suspect" or "faulty" (dead). Only the grader sees this."""
    _actions.append(json.dumps({"say": state, "about": member}))


def main() -> None:
    global me, others, now, seed_member
    for line in sys.stdin:
        event = json.loads(line)
        me, now = event["me"], event["now"]
        if event["type"] == "start":
            others = [member for member in event["members"] if member != me]
            seed_member = event.get("join")
            random.seed(event["seed"])
            on_start()
        elif event["type"] == "message":
            on_message(event["from"], event["body"])
        elif event["type"] == "timer":
            on_timer(event["body"])
        elif event["type"] == "leave":
            on_leave()
        elif event["type"] == "ask":
            _actions.append(json.dumps({"rtt": estimate(*event["between"])}))
        sys.stdout.write('\n{"n": %d, "do": [%s]}\n' % (event["n"], ", ".join(_actions)))
        sys.stdout.flush()
        _actions.clear()


if __name__ == "__main__":
    main()
