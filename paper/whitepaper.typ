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
- *Start with the default settings,* which include Lifeguard to limit the damage that a slow machine can do. We recommend only one change, mainly for five to nine members on a LAN and for heavy packet loss (@sec:configure).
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
  ("healthy-8", "stalling-8", "lossy").map(count)
}
#let compared-group(name) = table.cell(colspan: 7, align: left, emph(name))
#figure(kind: table, caption: with-source(
  [*Simulated* means of #v("detectors/designs.trials") trials with a period of 1 s. Three members keep stalling for 8 s at a time during one minute, or 10% of packets are lost for 100 s.
    Each member that marks a healthy member dead counts as one false positive. Removing a stalling member doesn't count, although the first row does so #nth("detectors/designs.evictions-8", 1, digits: 2) times per trial.
    "Modern SWIM" has memberlist's LAN settings without its bugs.],
  "detectors/designs",
), {
  set text(size: 0.85em, hyphenate: false)
  set par(justify: false, first-line-indent: 0pt)
  let tall(body) = table.cell(rowspan: 2, body)
  ruled(
    (
      tall[Detector], tall[Timeout], tall[Messages \ per member \ per second], tall[Seconds \ to declare \ a crash],
      table.cell(colspan: 3, align: center + bottom, stroke: (bottom: 0.3pt))[False positives],
      [Stalls, in \ healthy \ members' lists], [Stalls, in \ stalling \ members' lists], [10% \ loss],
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
    columns: (1fr,) + (auto,) * 5 + (4em,),
    align: (left + bottom,) + (right + bottom,) * 6,
    inset: (x: 3.5pt, y: 2.5pt),
  )
}) <tab:compare>

- *SWIM* @swim *with Lifeguard* @lifeguard suits most clusters. Each member checks one other member per probe interval (or _period_), and passes on what it learns by gossip, so its load doesn't grow with the cluster. Both sides of a network partition keep working.
  The SWIM of 2002 has a timeout that outlasts these stalls, but fits only six updates in a message, too few for this much loss, and never readmits a member.
- *Rapid* @rapid removes a member only when many observers agree, and gives all members the same list. Choose it if each change of membership is expensive, for example because it moves data. Only a majority can change the list. Our model, which lacks rejoining, removed the stalling members even with 2 s stalls, and with stalls of 2 or 5 s, some healthy members too.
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

With Lifeguard, a member whose probes keep failing slows down its probing. The suspicion timeout also becomes _adaptive_: it starts long, and shrinks as other members confirm the suspicion.
In the authors' main experiment, this reduced false positives to #pub("lifeguard2018/interval.fp-lifeguard")% of SWIM's, and in another, it didn't change the median detection time.
@fig:attack shows a simulated example.

We repeated the authors' main experiment on their unmodified 2017 library, whose settings differ from today's. #headline
The authors' average is #published-prevented%. On real processes, our 95% confidence intervals (CIs) reach down to #lowest-bound%.

#plot("currey2019-attack-list-swim-lifeguard", width: 60%, placement: top, [How many of 24 running machines an overloaded load balancer considers alive while a simulated attack starves it of CPU. Bands are 95% CIs.]) <fig:attack>

Lifeguard has limits. Against simulated stalls, it helps less in small clusters, and hardly at all with three members. It also has no clear benefit if back-to-back stalls each outlast its longest timeout (24 s with ten members). With 32 of 100 machines overloaded, its authors still saw more than a third of SWIM's false positives. Overloaded machines can confirm each other's suspicions.
A machine with almost no CPU still marks others dead, although mostly in its own list. In Consul, that matters if the machine is the leader, which writes the catalog.

One false positive can also spread to most of the cluster, even after a short network outage. We cut one of 100 memberlist members off for 3 s, in virtual time.
In #nth("incidents/short-outage.bursts-100", 1)% of #v("incidents/short-outage.trials") trials, most of the others then briefly marked a healthy member dead. Without Lifeguard, that happened in #nth("incidents/short-outage.bursts-100", 3)% of our simulator's trials.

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

Start from the LAN defaults within a site, and the WAN defaults between distant sites. The probe interval must exceed the probe timeout plus two round trips, so with the LAN defaults, indirect probes need round-trip times below 250 ms. Use the same values on all members.

*Raise the retransmit multiplier from 4 to 6* if you have five to nine members on a LAN, lose 10% of your packets or more, or find new members missing from some lists.
Each update is then sent more often, so fewer members miss it, at the cost of more traffic. The setting is `RetransmitMult` in memberlist, and `retransmit_mult` under `gossip_lan` in Consul. Serf doesn't have it.
It has a small cost too: in simulation, one outage of two minutes put a false positive in a healthy member's list in 8 more trials out of 100. We tested LAN clusters of 5 to 16 members with stalls and outages of 1 to 400 s, with and without one member already down, and with nine members, up to ten minutes of loss.

*The other changes that we tested can backfire.* Longer timeouts help with slow machines, and a shorter probe interval detects crashes sooner.
But for some lengths of network outage, each gets healthy members declared dead far more often than the defaults do.
The tuning guide, `docs/tune-a-cluster.md`, has the measurements, including those for small WAN pools.

= Before you go live

+ *Open the gossip port for both UDP and TCP,* in both directions between all machines. Blocked UDP is easy to miss, because probes fall back to TCP, but it slows the spread of updates.
+ *Reserve CPU* for the agent, or for the process that embeds the library.
+ *Alert on sustained problems.* An occasional false positive is normal. Investigate a member whose Lifeguard health score stays above 0, the healthy value, for ten minutes.
+ *Leave gracefully before stopping a machine.* The cluster then has no crash to detect, and the machine can return at a new address.
+ *Test an overload.* Starve one test machine of CPU, and see how your product handles the false positives.

= Strength of the evidence <sec:limits>

`paper.pdf` compares our results with the published ones for SWIM, Lifeguard, and Vivaldi, and says which we miss and what we chose after seeing results.
Most numbers in this guide come from simulation, and against real overloaded processes, our simulator's counts of slow members' false positives ranged #worst-errors().
The choice of products and settings is our judgment, so test any change on your own network.

= Further results

For step-by-step help, see `docs/troubleshoot-a-cluster.md`. To see an experiment's full results, pass its name to `repro run`, with `--verbose`:

#advice(
  ([Topic], [Experiments]),
  columns: (auto, 1fr),
  ([@tab:compare with shorter stalls], [`detectors/designs` (for larger messages, add `--set max_updates=24`)]),
  ([Retransmit multiplier], [`incidents/short-pause`, `incidents/packet-loss`, #box[`incidents/settings-loss`]]),
  ([Other settings], [`incidents/settings-harm`, `witness/multiplier`, `witness/half-interval`]),
  ([Small WAN pools], [`incidents/small-wan`, `incidents/wan-outage`]),
  ([Lifeguard on 32 processes], [`agreement/loopback-slow-members`]),
  ([SWIM's published results], [`swim2002/fig2`, `swim2002/fig3a`, `swim2002/fig4`]),
  ([Vivaldi's accuracy], [`zhu2017/planetlab`, `zhu2017/seattle`]),
)

#bibliography("refs.bib")
