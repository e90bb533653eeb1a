#import "witness-figures.typ": *

#show: paper.with(
  title: "Ask the Cluster, and Ask the Kernel",
  subtitle: "A SWIM detector that waits out stalls, and is faster for one or two crashes, but not for many",
  authors: ("The swimlab authors",),
  abstract: [
    SWIM and Lifeguard declare a member dead when a suspicion times out, so they must trade speed against mistakes. We combine two layers that gather evidence instead.
    The _roll call_ asks the cluster to vote on a silent member, and _Patience_ waits for a process whose kernel still accepts connections.
    In a simulated cluster of 48, the combined detector removes one crashed member in a median of #together("one", "Combined") s, where Lifeguard takes #together("one", "Lifeguard") s.
    It keeps most of that gain when two members crash together, but is no faster when four do, and takes #whole(together("half", "Combined")) s instead of #whole(together("half", "Lifeguard")) s when half of the cluster does.
    Across 33 scenarios, evictions of running members fall from #overall("evictions", "Lifeguard") to #overall("evictions", "Combined") per trial, but the mean removal time does not improve.
    The detector also evicts members during short network outages, is slow to notice a crash behind a proxy, and sends bursts of traffic in large clusters.
    Patience alone lowers evictions to #overall("evictions", "Patience alone"), and is the part to try first.
    The combined detector missed our goal for speed, and on new scenarios also that for evictions.
    We chose the scenarios, and most of their stalls are short enough for Patience. This work has not been peer-reviewed.
  ],
)

= Introduction

In SWIM @swim, each member of a cluster pings another member once per protocol period. If it gets no acknowledgment (ack), it asks a few _indirect probers_ to try.
If they also fail, the target becomes a _suspect_, and must refute the suspicion before a timeout. A member whose timer expires declares the suspect dead and gossips a dead message, which the others accept without checking.

Lifeguard @lifeguard allows for the possibility that the prober itself is unhealthy. An indirect prober that cannot reach the target returns a negative acknowledgment (nack), and a member that misses nacks slows its probing.
The suspicion timeout is also adaptive. Its minimum is $alpha max(1, log_10 n)$ periods in a cluster of $n$ members. It starts at β times that value, and falls to the minimum after $K$ other members confirm the suspicion.
HashiCorp's memberlist library, used by Serf, Consul, and Nomad, has LAN defaults of #box[α = 4], #box[β = 6], $K = 2$, and a period of 1 s.

Two kinds of error remain. First, a member that is stalled or partitioned for longer than the timeout misses the refutation and declares a healthy member dead.
Second, a member that stalls for half a minute is itself declared dead, and rejoins when it resumes. Each such _flap_ can cause a scheduler to move its work needlessly.
Longer timeouts reduce both errors, but delay the removal of every crashed member.

We describe a detector with one layer for each kind of error (@sec:detector). We show that its speed depends on how many members crash together (@sec:together). We then measure it in a simulated benchmark, next to Lifeguard's default and tuned settings (@sec:results), and on real processes (@sec:processes). @sec:loses shows where it loses.
This study is separate from our replication of the original papers.

= The detector <sec:detector>

Both layers run on top of Lifeguard's default settings, and act only after a probe fails (@fig:mechanism).

#figure(mechanism-diagram, placement: auto, caption: [What the combined detector does after a failed probe. An ack or a refutation ends the process at any step. The times assume a period of 1 s.]) <fig:mechanism>

== The roll call

Lifeguard waits for other members to probe a suspect in their own time. The roll call asks them immediately, using the existing indirect probes and nacks:

+ After a failed probe, the prober gossips no suspicion. It asks all members to ping the target, in batches that start at four and double.
+ One ack ends the vote. If the prober and the members that sent nacks form a majority of its membership list first, it declares the target dead.
+ The prober sends the result directly to every member, with retries, because gossip misses some members under loss.
+ Without a majority, the prober repeats the vote with a backoff. After a _hold time_ of $2n$ periods, it removes all members that have stayed silent from its own list, without gossiping.

A stalled or isolated prober receives no nacks, so it cannot remove healthy members before the hold time. We took $2n$ from SWIM's bound on the time to probe every member, and tried no other factor before the evaluation.
The vote is not consensus and does not prevent split brain, because the prober's list shrinks after the hold time.

== Patience

memberlist retries a failed ping over TCP. On Linux, the connection attempt reveals more than the ping does. The kernel accepts it if the process is stalled, refuses it if the process has crashed, and does not respond if the machine is down.

If the connection is accepted, Patience waits up to 60 s for an ack. During that time, the prober neither suspects the target nor calls a vote. It gossips that the target is _stalled_, which applications see as a flag on a live member.
Probing continues, so a crash during a stall is still detected. The order of the layers matters: Patience must see a failed probe before the roll call does, or it has almost no effect.

Patience also bounds its delay. Let $M$ be the longest suspicion without it. Because a handshake can be lost, it lets a suspicion expire only after connections have failed for 4 s, so on its own it declares a crashed suspect dead within $M$ + 4 s, plus two periods if the member crashes while already a suspect.
A hung process is declared dead within $2M$ + 64 s of the failed probe. A member can wait for about 50 peers at once, and handles any others without Patience.

== Caution

The two layers alone fail badly on a congested network. When 12 of 48 members are behind a link that delays packets by seconds, they cause #whole(in-scenario("evictions", "12 of 48 behind a congested link", "Without caution")) evictions per trial, where Lifeguard causes #in-scenario("evictions", "12 of 48 behind a congested link", "Lifeguard").
A trace shows why. Voters send their nacks after 400 ms, so a vote ends in half a second, while the median round trip takes 3 s. The TCP handshake is just as late, so Patience does not step in. The removed member refutes its death, returns, and loses the next vote too.

We therefore added a rule that looks for two signs of congestion: the target has refuted a suspicion or its death in the last 60 periods, or, in the last five, another prober has called a vote on a second member that is still listed and has not answered.
In either case, the prober falls back on Lifeguard's suspicion, and votes when it times out. With this _caution_, the scenario has #in-scenario("evictions", "12 of 48 behind a congested link", "Combined") evictions per trial.

= One or two crashes are removed sooner <sec:together>

We simulated a healthy cluster of 48 members, and crashed 1, 2, 4, or 24 of them at once (@tab:together).
The simulator runs the same protocol code as our networked implementation, and _Lifeguard_ means that code with memberlist's LAN defaults.
We chose these cases after seeing the weakness, so they test no prediction. We also raised the trials from 20 to #v("witness/together.trials") after seeing results, because 20 left the median for two crashes uncertain.

#together-table[Median seconds until all survivors have removed a crashed member, by the number of simultaneous crashes among 48. Brackets are 95% confidence intervals (CIs) from #v("witness/together.trials") trials.] <tab:together>

The vote removes a single crash in about a quarter of Lifeguard's time. With two crashes, the median is #together("two", "Combined") s instead of #together("two", "Lifeguard") s, although some trials are no faster than Lifeguard's. With four of these 48, the gain is gone, because caution takes the crashes for congestion.
When half of the cluster crashes, no majority is left, so the survivors wait out the hold time and take seven times as long as with Lifeguard.
A lower `hold_per_member` (the 2 in $2n$) shortens this wait, but causes more false removals in partitions (@sec:partition).

= The simulated benchmark <sec:results>

== Method

*Scenarios.* The 33 scenarios cover stalls, overload, packet loss, congestion, partitions, and mass crashes in clusters of 3 to 95 members. Six are modeled on reported outages, and all include real crashes.
Each of #v("witness/combined.trials") seeds draws its own crash times, fault durations and, in most scenarios, affected members.
Packet loss also affects TCP, to avoid favoring designs that rely on it.

*Metrics.* A running member is _impaired_ if an injected fault targets it, and _healthy_ otherwise. Any removal counts, whether the member is marked as dead or as having left.

- A crash is _never removed_ if any running member still lists the crashed one when the trial ends.
- _Removal time_ runs from a crash until no healthy member lists the crashed one, or until the trial ends. Its statistics pool all #v("witness/combined.crashes") crashes.
- _False removals_ are removals of healthy members, summed over all membership lists.
- _Evictions_ are removals of any running member, averaged over the lists. If everyone removes one member, that is about one eviction.

*Tuned settings.* Beating the defaults does not justify a new mechanism, because tuning does that too. A seeded evolutionary search tried about 1,000 settings of up to 19 parameters on other seeds, and we kept 38 that cover a range of speeds and traffic.

*What we fixed in advance.* We chose the order of the layers from three combinations, and the rule for caution from four, using these scenarios on other seeds. We then committed the detector and two goals, and ran fresh seeds once.

== Results

#summary-table[All 33 scenarios together. Lower is better, and brackets are 95% CIs. Crashes never removed are totals, out of #v("witness/combined.crashes"), for the lists of all running members and of healthy ones. The three rows after Lifeguard are its tuned settings. The roll call uses caution, except in "Without caution", which combines the two layers without that rule.] <tab:summary>

#figure(image("figures/witness-combined-main.svg", width: 100%), placement: auto, scope: "parent", caption: with-source([Mistakes against the _mean_ removal time, which mass crashes dominate. Both axes are logarithmic, and error bars are 95% CIs. A detector below the gray line achieves something that none of the 38 tuned settings does. The plot does not show traffic, or how many crashes are never removed.], "witness/combined")) <fig:tradeoff>

In most scenarios, members crash one at a time, which favors the vote. The combined detector's median removal time falls to #percent-with-ci("witness/combined.third") of Lifeguard's, which still misses our goal of a third (@tab:summary).

The detector has about a quarter of Lifeguard's false removals and less than a third of its evictions.
The #stall-scenarios.len() scenarios with stalled processes account for #percent(evictions-prevented(stall-scenarios) / evictions-prevented(scenario-names)) of the gain in evictions (@tab:scenarios).
Nearly all of the remaining false removals are in the lists of impaired members. Healthy members declare a healthy one dead #at-healthy("Combined") times per trial, compared with #whole(at-healthy("Lifeguard")) times for Lifeguard.
The detector meets our second goal, which was that none of these scenarios has more than twice Lifeguard's evictions plus one.

*Each layer alone.* The roll call provides the speed and prevents the false removals, but leaves #overall("evictions", "Roll call alone") evictions per trial, because a stalled member really is unreachable.
Patience alone lowers evictions to #overall("evictions", "Patience alone"), but it is no faster than Lifeguard and prevents few false removals. The combination keeps the gains of both.

*Tuning.* Some tuned settings are as fast, and others have as few false removals, but none achieves both (@fig:tradeoff). The setting tuned for speed has #overall("false-removals", "refined2") false removals and sends twice the bytes. The one tuned for accuracy has #overall("false-removals", "tuned8"), but nearly twice the 95th percentile.
Both also leave hundreds of crashes in the lists of impaired members, which the search did not check.

#scenario-table[Each scenario, for Lifeguard (L) and the combined detector (C). The first #stall-scenarios.len() have stalled processes. Counts are means per trial. Bold marks where the combined detector's number is higher, whether or not the difference is significant.] <tab:scenarios>

= Real processes <sec:processes>

We ran clusters of 12 processes with LAN settings, and killed two of them at separate times. In two of the scenarios, we also used signals on two others for 60 s. _Stopped_ processes ran for about 2 s between pauses of 12 to 24 s, and _starved_ ones ran for about 1 ms every 3 s.
We compared unmodified memberlist v0.7.0, our own Lifeguard, and the combined detector. The claims were written in advance, and 16 trials ran at once on an otherwise idle two-core machine.

#process-table[Twelve real processes, two of which are killed (#v("witness/combined-processes.trials") trials per row, with 95% CIs). Counts are means per trial.] <tab:processes>

The gains for single crashes and stalls carry over (@tab:processes). The combined detector's median removal time is #percent-with-ci("witness/combined-processes.sooner-crashes") of memberlist's with crashes alone.
With stopped and starved members it is #percent-with-ci("witness/combined-processes.sooner-stopped") and #percent-with-ci("witness/combined-processes.sooner-starved"), so it just meets our goal of 50% with starved members, and the other claim is inconclusive.
No stopped process was evicted, but starved ones still were, #real("evictions", "2 of 12 starved", "Combined") times per trial. Every detector removed every killed process.
Our Lifeguard behaves like memberlist here, so the differences come from the layers. These scenarios have almost no false removals, so they do not test that gain.

#let lossy(column) = on-network(column, "Combined, 40% loss, and a crash")
*A real network stack.* We also ran one scenario six times with ten members on one machine, each in its own Linux network namespace.
At 40% packet loss, the combined detector removed a crashed member in a mean of #lossy("removal") s, and had #lossy("false-removals") false removals per run. The simulator had predicted #lossy("predicted-removal") s and #lossy("predicted-false-removals").
At the same loss rate, memberlist had #on-network("false-removals", "40% loss") false removals, but its runs had no crash, so we cannot compare speed.

= Where it loses <sec:loses>

*Mass failures.* The combined detector is slower than Lifeguard in #slower-scenarios.len() of the 33 scenarios, by a factor of up to #worst-slowdown("Combined"). In all of them, many members crash, stall, or join at once.
Because each crashed member counts, these scenarios make its mean removal time #overall("mean", "Combined") s, against Lifeguard's #overall("mean", "Lifeguard") s.
The hold time also grows with the cluster. In a separate study of the roll call without caution, removing 64 of 128 members took #nth("witness/roll-call.removal-half-of-128", 3) s instead of #nth("witness/roll-call.removal-half-of-128", 1) s.

#stress-table[Outside the benchmark, for Lifeguard (L) and the combined detector (C), with #v("witness/stress.trials") trials per row. The first five rows have 48 members. Counts are means per trial, and bold marks where C is higher. Both detectors removed every crash.] <tab:stress>

*Short network outages.* A member that loses its network for a few seconds is voted out, whereas Lifeguard's timeout usually lets it return. Patience cannot help, because the member accepts no connections.
We saw this in exploratory runs, where the detector missed our second goal. In larger clusters, Lifeguard has a different problem, because the member that was cut off can later get a healthy one declared dead (`incidents/short-outage`).

*Saturated links.* When the protocol's own traffic overloads 24 kbit/s uplinks, the detector removes every crash, but takes #whole(stressed("removal", "Uplinks of 24 kbit/s", "Combined")) s instead of #whole(stressed("removal", "Uplinks of 24 kbit/s", "Lifeguard")) s (@tab:stress).
However, Lifeguard's speed there comes with #whole(stressed("false-removals", "Uplinks of 24 kbit/s", "Lifeguard")) false removals per trial, compared with #stressed("false-removals", "Uplinks of 24 kbit/s", "Combined").
On 64 kbit/s uplinks, it is the combined detector that has more: #stressed("false-removals", "Uplinks of 64 kbit/s", "Combined") per trial against #stressed("false-removals", "Uplinks of 64 kbit/s", "Lifeguard").
When only one or three members are congested, caution has nothing to go on at first, so about one member is evicted per trial. Lifeguard usually evicts none.

*Peak traffic.* A prober's work for each crash grows with the cluster. With 1,000 members and one crash, the busiest member sends #nth("witness/stress.peak-large", 2) kB in one second (CI: #nth("witness/stress.peak-large", 2, of: "low") to #nth("witness/stress.peak-large", 2, of: "high")), over 100 times Lifeguard's #nth("witness/stress.peak-large", 1) kB.
With 25 crashes, it sends #stressed("peak", "25 of 1,000 crash", "Combined") kB instead of #stressed("peak", "25 of 1,000 crash", "Lifeguard") kB. These trials contain no sync of membership lists, which would be about as large as the burst for one crash.
We turned off reconnection in them after seeing that attempts to sync with the crashed machine counted as traffic, and hid most of the difference.

*Proxies and hung processes.* Patience waits for anything that accepts connections and keeps them open. In a separate study, which also enabled another extension of ours, a crashed member behind a proxy was declared dead after #nth("witness/patience.verdict-patient", 9) s instead of #nth("witness/patience.verdict-lan", 9) s, and a permanently hung process after #v("witness/patience.hang-declared-patient") s instead of #v("witness/patience.hang-declared-lan") s.

*What Patience cannot see.* It does not help if the whole machine freezes, if a member's packets are delayed, or if a short accept queue fills up.
Every member must also run it. When 3 of 32 lacked it, flaps fell only from #nth("witness/without-patience.flaps", 4) to #nth("witness/without-patience.flaps", 3) per trial, instead of to #nth("witness/without-patience.flaps", 1).

== A long partition looks like a mass crash <sec:partition>

Both Lifeguard and the combined detector have hundreds of false removals when 26 of 67 members are cut off for minutes. A standard indistinguishability argument @chandratoueg @akkasbr shows that a detector can only trade these errors for delay.

Split a cluster into sets $A$ and $B$, and consider two runs that are identical until time $t$. In one, all of $B$ crashes at $t$. In the other, the network drops everything between $A$ and $B$ from $t$ until $t + D$.
The members of $A$ receive the same messages in both runs until $t + D$, so they make the same decisions.
If they remove the crashed members within $D$ in the first run, they remove running members in the second. For a randomized detector, the two events are equally likely.

So *a detector that tolerates a partition of length $D$ needs at least $D$ to remove the same members when they crash.*
This assumes silent crashes and no outside channel. A refused connection or an external membership table gives more information, but Patience's connection attempts do not cross a partition.

A detector can still choose $D$ according to how many members it hears. The roll call decides immediately with a majority, and waits for the hold time without one. Lifeguard's β makes the same trade.

= Related work

*Votes.* None of the roll call's main ingredients is new. Redis Cluster broadcasts a failure once a majority of masters report it @rediscluster. Galera decides quickly with a majority, and after a longer timeout without one @galera. Both monitor all pairs of members continuously.
MySQL MHA asks other hosts for fresh probes of a primary, and one success ends the check @mha.
The roll call combines these ideas using SWIM's and Lifeguard's messages. It votes only after a failed probe, so the idle load per member stays constant.

Rapid @rapid requires alerts from several observers, and uses consensus to give all members the same view, which we do not provide.
Akka's split brain resolver can shut down the minority side, even if the majority has really crashed @akkasbr. Its documentation warns that removal on a timeout, such as our hold time, leaves two clusters.

*Rechecking a suspect.* Oracle Coherence's witness protocol also asks other members about a suspect, but they answer from recent traffic, and one confirmation suffices @coherence.
Orleans requires two votes in a shared table, and counts a healthy intermediary's nack as one @orleans. JGroups @jgroups and Apache Geode @geode recheck a suspect but treat silence as failure.

*Kernel responses.* JGroups' FD\_SOCK suspects a member only when a TCP connection breaks, and so never suspects a hung process @fdsock.
Ceph marks a daemon down as soon as its host refuses a connection @cephfastfail. Falcon monitors each layer of a system, and may kill a component to be certain that it is down @falcon. Patience differs in reusing an existing ping and in bounding the wait.

Our search was brief, and we have measured none of these systems. The experiment `witness/rapid` runs our own model of Rapid, but its metrics overstate that model's failures. We relied on documentation and source code, some of it old, on Falcon's abstract, and on a summary of Chandra and Toueg's proof.

= Threats to validity <sec:threats>

*We chose the scenarios.* The published run redraws the faults, but keeps the kinds of scenario that we used to design the detector. We added the congested link after it exposed a weakness, and other scenarios may expose more.
In a later, unpublished test on ten new scenarios, most crashes came in groups. The detector still made fewer mistakes than Lifeguard, but missed that test's goals for speed and evictions.
Our randomized bug search (`repro trace` with `--search 1000`) found no violation of its default rules, which is not a proof. Like Lifeguard alone, the detector breaks one optional rule: news of a restart can take more than seven periods to spread.

*The scenarios favor Patience.* Most simulated stalls, and all of the real ones, fit within its one-minute limit. The kernel keeps accepting connections in most of them, and there are no proxies. We have evaluated Patience only for Linux.

*The search is finite.* Most tuned settings have the largest allowed β, and every further search found better ones. They were optimized for a different metric on the first 30 scenarios, so a search for this paper's metrics could move the line in @fig:tradeoff.

*Averages omit some costs.* Partitions dominate the false removals. Faults have a maximum duration, which rewards a timeout just above it, and removal times are cut off at the end of a trial. We did not measure packets or CPU time.

*Simulation.* Compared with real memberlist processes, the simulator's error counts ranged #worst-errors(). Its TCP model lacks fast retransmit. The real processes shared one machine, so they saw no network delay, and only one scenario had packet loss. We have not tested a network of separate machines.

*Security.* Votes are neither authenticated nor safe behind NAT, and any member can still gossip a false dead message. The roll call is not meant for production.

= Using the results

*Try Patience first.* It provides most of the gain in evictions, and is a Go package for swimlab's `swim/live` library. It does not work with memberlist. Add it if processes stall for up to a minute, all members can run it, and there are no proxies between them. Applications should route around members that are flagged as stalled.
The roll call is available only in experiments, where the combined detector is `layers: [{rollcall: {caution: 60}}, patience]`. The last layer sees a failed probe first.

To test another detector, extend the `ideas/detectors` experiment definition. The command `repro run witness/...` regenerates our results from stored trials, and recomputes a sample of them.

#show bibliography: set par(justify: false)
#bibliography("refs.bib")
