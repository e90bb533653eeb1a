#import "template.typ": *
#import "headline.typ": headline, lowest-bound, published-prevented

#show: paper.with(
  title: "Choosing and running a failure detector",
  subtitle: "A guide for engineering and product leads",
  authors: ("The swimlab authors",),
  columns: 1,
)

A distributed system needs to know which of its machines, or _members_, are running. This guide explains which failure detector to build on, what it costs,
how to configure it, and how it behaves under overload. `paper.pdf` describes our replications, and swimlab's generated report covers the rest.

= Recommendations

- *Build on memberlist,* directly or through Serf or Consul, unless @sec:choose gives you a reason not to. By its formulas, its LAN defaults declare a single crashed member dead in under 20 seconds on average, even with 10,000 members. If most members crash at once, it can take minutes (@sec:cost).
- *Start with the default settings,* which include Lifeguard to limit the damage that a slow machine can do. Change them for five to nine members on a LAN, three to five on a WAN, or heavy packet loss (@sec:configure).
- *Reserve CPU for it.* One overloaded machine can get healthy machines declared dead, and no setting fully prevents this. We haven't tested how much a reservation helps.
- *Don't use it for consensus.* Members learn of changes at different times, so use a consensus service for leader election and locks.

= Which detector to choose <sec:choose>

A failure detector trades traffic and speed against _false positives_, in which a member declares a healthy member dead. We simulated the common designs under the same conditions (@tab:compare).

// The experiment's values are lists in the order of its detectors, and `at` counts from 1.
#let compared(id, at) = float(field("detectors/designs." + id, "measured").split(", ").at(at - 1))
#let compared-row(label, timeout, at) = {
  let count(id) = {
    let value = compared(id, at)
    typeset(fixed(value, if 0 < value and value < 10 { 1 } else { 0 }))
  }
  (label, timeout, fixed(compared("sent", at), 1), fixed(compared("first-verdict", at), 1))
  (none, ..("healthy-2", "healthy-5", "healthy-8", "lossy").map(count))
  (none, ..("stalling-2", "stalling-5", "stalling-8").map(count))
}
#let compared-group(name) = table.cell(colspan: 13, align: left, emph(name))
#figure(kind: table, caption: with-source(
  [*Simulated* means of #v("detectors/designs.trials") trials with a period of 1 s. Three members keep stalling for 2, 5, or 8 s at a time during one minute, or 10% of packets are lost for 100 s.
    Each member that marks a healthy member dead counts as one false positive. Removing a stalling member doesn't count, although the first row does so #nth("detectors/designs.evictions-8", 1, digits: 2) times per trial with 8 s stalls.
    "Modern SWIM" has memberlist's LAN settings without its bugs.],
  "detectors/designs",
), {
  set text(size: 0.85em, hyphenate: false)
  set par(justify: false, first-line-indent: 0pt)
  let tall(body) = table.cell(rowspan: 2, body)
  let wide(columns, body) = table.cell(colspan: columns, align: center + bottom, stroke: (bottom: 0.3pt), body)
  let stalls = (2, 5, 8).map(seconds => [#seconds s \ stall])
  ruled(
    (
      tall[Detector], tall[Timeout], tall[Messages \ per member \ per second], tall[Seconds \ to declare \ a crash], tall[],
      wide(4)[False positives in healthy members' lists], tall[], wide(3)[In stalling members' lists],
      ..stalls, [10% \ loss], ..stalls,
    ),
    (
      compared-group[32 members],
      compared-row([Modern SWIM with Lifeguard], [6 to 36 s], 1),
      compared-row([The same without Lifeguard], [6 s], 2),
      compared-row([SWIM of 2002, small messages], [12 s], 3),
      compared-row([Rapid], [4 probes], 4),
      compared-row([Gossiped heartbeats], [15 s], 5),
      compared-row([All-to-all heartbeats], [8.5 s], 6),
      compared-row([The same with φ accrual], [about 1 s], 7),
      table.hline(stroke: 0.2pt),
      compared-group[8 members],
      compared-row([Modern SWIM with Lifeguard], [4 to 24 s], 8),
      compared-row([The same without Lifeguard], [4 s], 9),
    ),
    columns: (1fr, auto, auto, auto, 4pt) + (2.5em,) * 3 + (3.1em, 6pt) + (2.3em,) * 3,
    align: (left + bottom,) + (right + bottom,) * 12,
    inset: (x: 2.5pt, y: 2.5pt),
  )
}) <tab:compare>

- *SWIM* @swim *with Lifeguard* @lifeguard suits most clusters. Each member checks one other member per probe interval (or _period_), and passes on what it learns by gossip, so its load doesn't grow with the cluster. Both sides of a network partition keep working.
  The SWIM of 2002 has a timeout that outlasts these stalls, but fits only six updates in a message, too few for frequent short stalls or loss, and never readmits a member. With 24 updates, it has no false positives here.
- *Rapid* @rapid removes a member only when many observers agree, and gives all members the same list. Choose it if each change of membership is expensive, for example because it moves data. Only a majority can change the list. Our model, which lacks rejoining, removed the stalling members even with 2 s stalls.
- *Gossiped heartbeats* @vanrenesse are simple, and accurate if you can afford a timeout that outlasts the stalls. Each message carries a counter for every member, so the messages grow with the cluster.
- *All-to-all heartbeats* are the easiest to write, and are enough for a few machines.
- *φ accrual* @phi adapts the timeout to the heartbeats that it has seen. Consider it if you need speed and can calibrate it on your own network, which we didn't try. We used the paper's formula, which mistakes one lost heartbeat on a steady network for a crash, until it has adapted to the loss. Cassandra and Akka use less sensitive formulas.

= What to build on

memberlist is a Go library that implements SWIM with Lifeguard. Serf packages the library as a standalone agent, and Consul adds a service catalog.

#advice(
  ([You need], [Build on], [Trade-off]),
  columns: (31%, 24%, 1fr),
  ([Membership in a Go program], [memberlist], [Your code handles the events, and must call `Join` again after a long partition.]),
  ([Membership in another language], [Serf], [Each machine runs an extra process.]),
  ([Service discovery and health checks], [Consul], [You operate its servers as you would a database.]),
  ([A consistent membership list], [etcd, ZooKeeper, or Consul's servers], [Updates stop without a majority.]),
)

memberlist and Serf are open source, under the Mozilla Public License 2.0. Consul moved to the Business Source License 1.1 in 2023. That license allows production use, but not offering Consul to others in a product that competes with HashiCorp's.

= Detection time and cost <sec:cost>

*On a LAN, a single crash is detected in seconds.* The time until some member first suspects a crash doesn't depend on cluster size. We measured #v("swim2002/fig3a.elapsed") periods with up to 40 members.
The cluster then waits for a _suspicion timeout_, so that a suspect that is still running can _refute_ the suspicion. This timeout grows with the logarithm of the cluster size.
With the LAN defaults, memberlist's formulas give these times:

#let second(x) = str(int(calc.round(x))) + " s"
#let by-size(n) = {
  // With memberlist's LAN settings: a period of 1 s, a suspicion multiplier of 4, and push/pull every 30 s.
  let suspicion = 4 * calc.max(1, calc.log(n))
  let lists = 30 * calc.max(1, calc.ceil(calc.log(n, base: 2) - 5) + 1)
  (str(n).replace(regex("(\\d)(\\d{3})$"), m => m.captures.join(",")), second(2 - 1 / n + suspicion), second(suspicion), second(lists))
}
#advice(
  ([Members], [Mean time to declare a single crash], [Time that a paused member has to refute], [Interval between full membership syncs]),
  columns: (auto, 1fr, 1fr, 1fr),
  ..(30, 100, 1000, 10000).map(by-size),
)

*If 80% of the members crash, detection can take minutes, mostly because of Lifeguard,* which slows the survivors' probing and lengthens their timeouts.
With 38 of 48 crashed in memberlist v0.7.0, the 95th percentile of the removal time was #nth("witness/larger-beta.tail-most-crash", 1) s.

*Traffic is low.* An idle member sends two small messages per period at any cluster size. Periodic syncs carry the whole membership list, so their size does grow with the cluster.

*Faster detection costs accuracy.* Halving the probe interval halves detection time and doubles probe traffic. It also halves the time that a suspect has to refute, so shorter stalls get a running member declared dead.

= What goes wrong under overload

An overloaded machine reads the replies to its probes too late, and suspects machines that are healthy. It reads their refutations too late as well, and declares them dead.
With plain SWIM, Lifeguard's authors @lifeguard found that overloading 4 of 100 machines caused hundreds of false positives in five minutes.

With Lifeguard, a member whose probes keep failing slows down its probing. The suspicion timeout also becomes _adaptive_: it starts long, and shrinks only as other members confirm the suspicion.
In the authors' main experiment, this reduced false positives to #pub("lifeguard2018/interval.fp-lifeguard")% of SWIM's without changing the median detection time.
In a smaller experiment, we measured #v("agreement/loopback-slow-members.lifeguard-helps", digits: 2)% (95% confidence interval, or CI: #nth("agreement/loopback-slow-members.lifeguard-helps", 1, of: "low", digits: 1)% to #nth("agreement/loopback-slow-members.lifeguard-helps", 1, of: "high", digits: 2)%)
on 32 real processes of our own implementation, 8 of them slow. @fig:attack shows the effect on one machine's list.

#plot("currey2019-attack-list-swim-lifeguard", width: 60%, placement: top, [How many of 24 running machines an overloaded load balancer considers alive while a simulated attack starves it of CPU. Bands are 95% CIs.]) <fig:attack>

Lifeguard has limits. In simulation, it helps little if back-to-back stalls each outlast its longest timeout (24 s with ten members). With 32 of 100 machines overloaded, its authors still saw more than a third of SWIM's false positives. Overloaded machines can confirm each other's suspicions.
A machine with almost no CPU still marks others dead, although mostly in its own list. In Consul, that matters if the machine is the leader, which writes the catalog.
A network outage can do more harm: on a simulated clock, cutting one of 100 members off for 3 s made most briefly drop a healthy member in #nth("incidents/short-outage.bursts-100", 1)% of our #v("incidents/short-outage.trials") trials.

== Find the overloaded machine

When many machines _flap_ between dead and alive, look for the machine that suspects them. swimlab's `repro` command reads your agents' logs and finds the machine involved in the most false suspicions:

#block(inset: (left: 1em, y: 0.3em), text(size: 0.92em, raw("repro blame agents/*.log")))

Check that machine for CPU throttling, noisy neighbors, and long garbage collection pauses.

#advice(
  ([Symptom], [Usual cause], [What to do]),
  columns: (27%, 1fr, 1fr),
  ([One machine flaps], [It is overloaded or has a bad network path.], [Compare its load and packet loss with other machines'.]),
  ([Some lists lack a new machine], [Gossip didn't reach every member.], [Wait for a sync: 30 s in small clusters, or 90 s with 100 members.]),
  ([Members disagree for minutes], [There is a partition, or a key or version mismatch.], [Check firewalls and encryption keys, and then rejoin.]),
  ([A restarted machine is rejected], [The cluster still has its old address.], [Leave gracefully before stopping a machine.]),
)

== memberlist can lose a refutation

A bug in memberlist's gossip queue, still present in v0.7.0, lets one update overwrite another of the same size. If the lost update is a refutation, the whole cluster can declare a healthy member dead, even with Lifeguard.
We reproduced this in the unmodified library, but don't know how often it happens in production.

No setting prevents the bug, but fixing overloaded machines removes the repeated suspicions that trigger it.
If you build memberlist yourself, remove the `q.idGen = 0` reset from `deleteItem` in `queue.go`. See `docs/memberlist.md` for details.

= Latency estimates

Serf and Consul also use Vivaldi @vivaldi to estimate the latency between any two machines. The data travels with the probes, and adds #v("currey2019/free-coordinates.serf-coordinate-bytes") bytes per second per member.
You can use the estimates to route requests to a nearby server (@fig:nearest). With 16 servers in scattered cities, and the Vivaldi paper's settings rather than Serf's, the chosen server is on average #v("currey2019/nearest.regret-of-16-cities", digits: 2) ms farther away than the nearest,
compared with #v("currey2019/nearest.regret-of-16-cities-random") ms for a random choice. Round-robin does no better than chance.

Don't rely on any single estimate. The chosen server often isn't the nearest, and a malicious machine can distort the estimates of others.

#plot("currey2019-nearest-cities", width: 60%, placement: none, [Extra latency of the chosen server over the nearest, with servers placed among 242 cities. The 95% CIs are about as wide as the lines.]) <fig:nearest>

= Configuration <sec:configure>

Start from the LAN defaults within a site, and the WAN defaults between distant sites. The probe interval must exceed the probe timeout plus two round trips, so the LAN defaults need round-trip times below 250 ms. Use the same values on all members, and make one of these changes at a time:

#advice(
  ([Problem], [Consul], [memberlist], [Default], [Try]),
  columns: (1fr, auto, auto, auto, auto),
  ([Five to nine members, packet loss of 10% or more, or new members missing from lists], raw("retransmit_mult"), raw("RetransmitMult"), [4], [6]),
  ([Slow machines that you can't fix, in a cluster of at least six], raw("suspicion_mult"), raw("SuspicionMult"), [4], [6]),
  ([Slow detection, if no machine stalls], raw("probe_interval"), raw("ProbeInterval"), [1 s], [500 ms]),
)

If you halve the probe interval, also halve `probe_timeout`. Round-trip times must then stay below 125 ms. In Consul, these LAN values go under `gossip_lan`. Serf only lets you choose a `profile`: `lan`, `wan`, or `local`.

*A shorter probe interval gets members declared dead after shorter pauses.* We ran memberlist v0.7.0 on a simulated clock, with 4 of 32 members repeatedly pausing for 5 s. The default interval almost never removed them, but a 500 ms interval routinely did (`witness/half-interval`).

*With five to nine members on a LAN, one short pause can get a member declared dead,* because a peer can miss its refutation. With nine, a 3 s pause did so in #nth("incidents/short-pause.default", 5, digits: 1)% of the library's trials, and in #nth("incidents/short-pause.raised", 5, digits: 1)% with a retransmit multiplier of 6.

#for (claim, result) in claims("incidents/packet-loss.retransmit") {
  assert(float(result.high) < 100, message: "the text says that the multiplier helps in " + claim)
}
*Against heavy loss, raise the retransmit multiplier.* With 7 to 32 members and a minute of 20% loss, the library removed a healthy member in #nth("incidents/packet-loss.any-defaults", 2)% of trials. A multiplier of 6 lowered that to #nth("incidents/packet-loss.any-retransmit", 2)%, for #nth("incidents/packet-loss.extra-traffic", 2)% more traffic. It helps less at higher rates. At 10%, only larger clusters need it.

*Don't set the suspicion multiplier to 2.* memberlist expects two fewer confirmations than the multiplier, so a value of 2 turns off the adaptive timeout.
With 12 of 48 memberlist members repeatedly stalled, lowering the multiplier from 4 to 2 raised false positives by a factor of #v("witness/multiplier.twice") (95% CI: #ci("witness/multiplier.twice", digits: 2)).
Raising it to 6 lowered them from #nth("witness/multiplier.fp", 2) to #nth("witness/multiplier.fp", 3) per trial.
The median detection time was #nth("witness/multiplier.verdict", 1) s with a multiplier of 2, #nth("witness/multiplier.verdict", 2) s with 4, and #nth("witness/multiplier.verdict", 3) s with 6.

*A suspicion multiplier above the number of members also turns off the adaptive timeout.* It's therefore off by default with three members on a LAN, and with up to five on a WAN.

*On a WAN with three to five members, set the multiplier to that number, and divide 30 s by it to get the probe interval.* With five simulated members, one stalling host then caused #nth("incidents/small-wan.stalls", 9) false positives per trial instead of #nth("incidents/small-wan.stalls", 7). The cost is slower removal, above all if two members crash: #nth("incidents/small-wan.removal-two", 9) s instead of #nth("incidents/small-wan.removal-two", 7) s, and #nth("incidents/small-wan.removal-two", 3) s with three members. Return to the defaults at six members.

= Before you go live

+ *Open the gossip port for both UDP and TCP,* in both directions between all machines. Blocked UDP is easy to miss, because probes fall back to TCP, but it slows the spread of updates.
+ *Reserve CPU* for the agent, or for the process that embeds the library.
+ *Alert on sustained problems.* An occasional false positive is normal. Investigate a member whose Lifeguard health score stays above 0, the healthy value, for ten minutes.
+ *Leave gracefully before stopping a machine.* The cluster then has no crash to detect, and the machine can return at a new address.
+ *Test an overload.* Starve one test machine of CPU, and see how your product handles the false positives.

= Strength of the evidence <sec:limits>

#block(sticky: true)[We implemented all three protocols and compared our results with the original work.]

- *SWIM.* Each member sends #v("swim2002/fig2.mean") messages per period, as published. The first suspicion takes #v("swim2002/fig3a.sample-mean") periods, compared with #pub("swim2002/fig3a.sample-mean") for the paper's 29 crashes.
  We didn't reproduce its dissemination times or its packet loss experiment, in which we keep #v("swim2002/fig4.suspicion", digits: 2) of 17 members and the paper keeps #pub("swim2002/fig4.suspicion").
- *Lifeguard.* #headline Its authors' average is #published-prevented%.
  We ran their main experiment on unmodified 2017 memberlist (v0.1.0) with a suspicion multiplier (α) of 5, whereas we recommend today's library with its default of 4. We chose some details after seeing results. Allowing for rare bursts, the confidence intervals reach down to #lowest-bound%. We didn't reproduce their counts under CPU starvation.
- *Bursts.* One false positive can spread to most of a cluster. Lifeguard had no such burst on the 128 processes. Among 32 members of v0.7.0 with faster timers, it had one in #nth("agreement/loopback-slow-members.bursts-in-memberlist", 2) of 30 trials, probably through memberlist's bugs.
- *Vivaldi.* We couldn't test the paper's median error of #published-share("vivaldi2004/king.headline"), because we don't have its dataset. On latencies between PlanetLab hosts, we match the errors that Zhu et al. @zhu published, such as a median of #share("zhu2017/planetlab.median30-3d") in three dimensions.
  On noisy snapshots of latencies between personal devices, the median error is #share("zhu2017/seattle.median30-3d"), which is worse than guessing one constant. `paper.pdf` also has the published values that we miss.

Most advice on LAN settings rests on runs of real code, but reserving CPU is untested. Most other numbers come from simulation.
*Against real overloaded processes, our simulator's counts of their false positives ranged #worst-errors(),* partly because real counts depend on how fast a machine processes its backlog.
On a real network stack with ten members on one machine, the simulator predicted memberlist's detection time and traffic well.
The choice of products and settings is our judgment, not the result of a product comparison, so test any change on your own network.

To vary @tab:compare, run `repro run detectors/designs --verbose` with a setting such as #box[`--set max_updates=24`].
To watch an overloaded member cause false positives, run `repro serve`. For step-by-step help, see `docs/troubleshoot-a-cluster.md` and `docs/tune-a-cluster.md`.

#bibliography("refs.bib")
