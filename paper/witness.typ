#import "witness-figures.typ": *

#show: paper.with(
  title: "What Beats a Well-Tuned Lifeguard?",
  subtitle: "Three failure detector extensions, compared at equal latency and traffic",
  authors: ("The swimlab authors",),
  abstract: [
    A failure detector can make fewer mistakes just by waiting longer or sending more. We therefore searched Lifeguard's settings for a baseline, and compared three extensions with it at equal latency and traffic in 30 simulated scenarios.
    Two of them won a confirmation run on fresh seeds, each on one metric.
    _Patience_ keeps a stalled process in the cluster while its kernel accepts connections. Added to a setting from the search, it reduces evictions of running members from #plain("evictions-per-trial", "tuned8") to #plain("evictions-per-trial", "tuned-patient") per trial, although it removes crashed members more slowly and our scenarios favor it.
    The _roll call_ replaces the suspicion timeout with a majority vote. Its median detection time is #plain("detection", "rollcall") s, compared with #plain("detection", "lifeguard") s for default Lifeguard, and its score for false removals of healthy members is #score("false-rollcall") times the baseline's, or #earlier.committed with the baseline and rules that we committed in advance (@sec:threats).
    (Scores are geometric means of 1 + count, not frequencies. Brackets are 95% confidence intervals.) However, it misses both of our goals, and evicts members that stall for a few seconds.

    _Witnesses_, which require three other members to confirm a death, lose to the baseline. Tuning alone reduces false removals from #plain("false-per-trial", "lifeguard") to #plain("false-per-trial", "tuned8") per trial, at the cost of much slower removal after a mass crash, and adding Witnesses gives no measurable gain.
    Most of the remaining false removals come from a long partition, which no detector can tell from a mass crash. This work has not been peer-reviewed.
  ],
)

= Introduction

In SWIM @swim, each member of a cluster pings another member once per protocol period. If it gets no acknowledgment (ack), it asks a few _indirect probers_ to try.
If they also fail, the target becomes a _suspect_, and must refute the suspicion before a timeout. A member whose timer expires declares the suspect dead and gossips a dead message, which the others accept without checking.

Lifeguard @lifeguard allows for the possibility that the prober itself is unhealthy. An indirect prober that cannot reach the target returns a negative acknowledgment (nack), and a member that misses nacks slows its probing.
The suspicion timeout is also adaptive. Its minimum is $alpha max(1, log_10 n)$ periods in a cluster of $n$ members. It starts at β times that value, and falls to the minimum after $K$ other members confirm the suspicion.
HashiCorp's memberlist library, used by Serf, Consul, and Nomad, has LAN defaults of #box[α = 4], #box[β = 6], and $K = 2$.

Two kinds of error remain. First, a member that is stalled or partitioned for longer than the timeout misses the refutation and declares a healthy member dead. Several such members can confirm each other's suspicions, and their dead messages spread once they recover.
Second, a member that stalls for half a minute is itself declared dead, and rejoins when it resumes. Each such _flap_ can cause a scheduler to move its work needlessly.

Changing Lifeguard's settings reduces both errors, so beating the defaults does not justify a new mechanism. Nor does beating a few chosen settings: Witnesses beat nine combinations of α and β in an earlier version of this paper, but lose to the settings that a search finds.

We describe the benchmark (@sec:benchmark) and its outcomes (@sec:results), and then examine tuning and each extension in turn. @sec:limit explains a limit that they all share.
This study is separate from our replication of the original papers.

= The benchmark <sec:benchmark>

*Scenarios.* The 30 scenarios cover stalls, overload, packet loss, partitions, and mass crashes in clusters of 3 to 95 members. Six are modeled on reported outages, and all include real crashes.
Each seed draws its own crash times, fault durations and, in most scenarios, affected members. An extension may not change the faults, the network, or the length of a trial.
The simulator runs the same protocol code as our networked implementation, and _default Lifeguard_ means that code with memberlist's LAN defaults. Packet loss also affects TCP, to avoid favoring designs that rely on it.

*Metrics.* A running member is _impaired_ if an injected fault targets it, and _healthy_ otherwise. Any removal counts, whether the member is marked as dead or as having left.

- _False removals_ are removals of healthy members, summed over all membership lists. Our studies that predate the benchmark count only members marked as dead (_false positives_).
- _Evictions_ are removals of any running member, averaged over the lists.
- _Absence_ is the time that running members are missing from the average list. It exposes a detector that lowers both counts by never readmitting anyone.
- _Removal time_ runs from a crash until no healthy member lists the crashed one. _Mean latency_ and _tail latency_ are the geometric means, across scenarios, of its mean and 95th percentile.
- _Detection time_, which is not scored, is the median time until half of the members consider a crashed member dead.

For the first three metrics, the _score_ is the geometric mean across scenarios of 1 + the mean per trial. This keeps one scenario from dominating, but a score ratio of 0.5 does not mean half as many errors.
The ratio depends on the added 1, and even a perfect detector scores above 0. We therefore also report plain counts.

*Baseline search.* A seeded evolutionary search varied 11 parameters: α, β, $K$, the limit $S$ on how far a member slows its probing, the protocol period, the ping timeout, the number of indirect probes, the gossip interval and fanout, the retransmit multiplier, and the push/pull interval.
It screened 645 settings with one seed, evaluated the most promising with four more, and kept the 16 that best cover a range of latency and traffic budgets.
A continued search screened 349 more and added eight. It had 19 parameters and wider ranges, and could derive $K$ from α as memberlist does.
Four _challenge searches_ tried to win the benchmark with settings alone, and we added 14 of their winners. The searches took about two CPU-hours in total.

_Tuned Lifeguard_, our baseline, is the best score that these 38 settings and the default achieve within an extension's latency and bytes sent, interpolated on a logarithmic scale.
If few or no settings are both as fast and as cheap as the extension, the baseline would be one extreme setting that further tuning easily beats. An _edge rule_ therefore raises both limits until some setting fits with 25% to spare, which favors the baseline.

*Outcomes.* A gain in false removals or evictions needs a score ratio below 0.8 and a 95% confidence interval (CI) below 1, at both equal tail and equal mean latency. The margin allows for what further tuning might find.
A loss needs a ratio above 1.25 and a CI above 1, or an absence ratio above 1.25. An extension _wins_ if it has a gain and no loss.
It is disqualified if the percentage of crashes that it never removes exceeds the default's by more than 1 point overall, or 20 points in one scenario. The CIs resample paired seeds and recompute the baseline for each sample.

*Confirmation run.* We committed the extensions, the baseline, and our goals, and then ran #v(rival("trials")) seeds that neither the design work nor the searches had used. All benchmark results in this paper use those seeds. After seeing the results, we added 16 of the 38 settings and revised the edge rule (@sec:threats).

= What wins <sec:results>

#scores-table[Outcomes of the confirmation run. Values are ratios of scores to tuned Lifeguard's, with 95% CIs, and are not frequencies. Lower is better.
  _Tail_ and _mean_ say which latency is matched. Extensions use the default settings unless they are on setting 8 (@sec:tuning). Patience always runs together with Witnesses.] <tab:scores>

#counts-table[Costs and plain counts in the confirmation run, without matching latency or traffic. Counts are arithmetic means per trial, over all 30 scenarios or in the long partition alone (26 of 67 members, for 2 to 5 minutes).] <tab:counts>

#figure(image("figures/witness-rival-summary.svg"), placement: auto, caption: [False removal score versus tail latency, with 95% CIs. The line is tuned Lifeguard at the default's traffic, and the faint dots are individual settings. Those below the line send more. Both roll call variants send less, so the line is not their baseline. Patience's gain is in evictions, which are not shown.
  The labels "tuned Witnesses" and "tuned Patience" mean those extensions on setting 8.]) <fig:rival>

We tested each extension on the default settings. We also tested the roll call with a grace period, and Witnesses and Patience on _setting 8_, the best that the first search found within the default's latency and traffic. Two of the six variants win (@tab:scores).

*Patience on setting 8 wins on evictions,* with #score("evictions-tuned-patient") times the baseline's score at equal tail latency and at most a small increase in false removals. On the default settings, it has a similar gain in evictions but loses on false removals.

*The roll call wins on false removals,* with a ratio of #score("false-rollcall") at equal tail latency and #score("false-mean-rollcall") at equal mean latency. It is the only variant to which the edge rule applies, so its baseline may be up to 25% slower and send up to 25% more.
Its advantage is accuracy at high speed (@fig:rival). Setting 8 is slower, but has a lower score and averages #plain("false-per-trial", "tuned8") false removals per trial to the roll call's #plain("false-per-trial", "rollcall") (@tab:counts).

A direct comparison needs no edge rule. Relative to default Lifeguard, the roll call scores #score("false-default-rollcall"), with #measured("tail-rollcall") times the tail latency and #measured("bytes-rollcall") times the bytes.
After the run, we chose two baseline settings with similar tail latency (#measured("tail-refined1") and #measured("tail-refined2")). The first scores #score("false-default-refined1") with #measured("bytes-refined1") times the bytes, and the second scores #score("false-default-refined2") with #measured("bytes-refined2") times the bytes.

*Witnesses lose* on all three metrics. On setting 8, they match the baseline in false removals, and their eviction score is higher, but by too little to count as a loss.

= Tuning alone <sec:tuning>

Setting 8 has #box[α = 3], #box[β = 100], $K = 3$, $S = 20$, a 700 ms period, a 100 ms ping timeout, and 12 indirect probes. It gossips more than the default, and exchanges full state half as often.
A confirmed suspicion expires sooner, while an unconfirmed one lasts for minutes.
At about the default's latency and traffic, it has #score("false-default-tuned8") times the default's false removal score and #score("evictions-default-tuned8") times its eviction score.

The averages hide a large cost when few members are left to confirm a suspicion. When 38 of 48 members crash, the mean removal time is #plain("removal-most-crash", "tuned8") s instead of #plain("removal-most-crash", "lifeguard") s.
When 2 of 3 crash, it is #plain("removal-lost-majority", "tuned8") s instead of #plain("removal-lost-majority", "lifeguard") s. In so small a cluster the default expects no confirmations, but a setting with an explicit $K$ still waits for one.
Over the whole run, setting 8 also left #plain("unremoved", "tuned8") crashes unremoved at the end of a trial, and the default left #plain("unremoved", "lifeguard").
It is fitted to mostly sub-millisecond networks and has only been simulated, so we do not recommend it for production.

#let larger-beta(id, at) = list-of("witness/larger-beta." + id).at(at)
memberlist fixes $K = alpha - 2$, which rules out setting 8, but it does allow a larger β. We ran unmodified v0.7.0 on a simulated clock, with 48 members and #v("witness/larger-beta.trials") trials.
With 12 members blocked, #box[β = 30] reduces false removals from #larger-beta("fp-blocked", 0) to #larger-beta("fp-blocked", 1) per trial. In a partition, it has #vi("witness/larger-beta.half", digits: 2)% of the default's count, which is inconclusive.
Median detection time barely changes in either case. But when 38 members crash at once, the 95th percentile removal time grows from #larger-beta("tail-most-crash", 0) s to #larger-beta("tail-most-crash", 1) s.
With #box[β = 60], it reaches #larger-beta("tail-most-crash", 2) s, and we saw no further benefit.

= The roll call <sec:roll-call>

Lifeguard waits for other members to probe a suspect in their own time. The roll call asks them immediately, using the existing indirect probes and nacks:

+ After a failed probe, the prober gossips no suspicion. It pings the target for an optional _grace period_, and then asks all members to ping it, in batches that start at four and double.
+ One ack ends the vote. If the prober and the members that sent nacks form a majority of its membership list first, it declares the target dead.
+ The prober sends the result directly to every member, with retries, because gossip misses some members under loss.
+ Without a majority, the prober repeats the vote with a backoff. After a _hold time_ of $2n$ periods, it removes all members that have stayed silent from its own list, without gossiping.

A running target usually replies before most members have been asked, and a prober runs one vote at a time to limit its traffic.
The vote is not consensus and does not prevent split brain, because the prober's list shrinks after the hold time.
A randomized bug search found no invariant violations in 7,000 histories.

== Both goals are missed

We aimed for a tenth of tuned Lifeguard's false removal score, or a third of default Lifeguard's mean latency. The ratios are #score("tenth") and #score("third").
Compared with the main setting in its baseline, its worst scenario for errors is a five-member cluster in which one member receives nothing, and the hold time is only 10 s. Its worst for tail latency is the crash of 2 of 3 members.

== Weak spots

#roll-call-table[The roll call in scenarios chosen to expose its weaknesses (means of #v("witness/roll-call.trials") trials). Hold times are in periods of 1 s, and the grace period is six periods.] <tab:roll-call>

*Short stalls.* Stalls of 2 to 5 s cause #weak("evictions-short-stalls", "scaled") evictions per trial, where default Lifeguard has none (@tab:roll-call). The benchmark hides this cost, because a fast baseline also evicts these members.
A grace period of six periods prevents the evictions, but gives up the speed. That variant does not win: its false removal ratio is #score("false-grace") at equal tail latency, but #score("false-mean-grace") at equal mean latency.

*No majority.* If at least half of the members crash, the survivors wait out the hold time. Our prototype held for 130 periods, which we had fitted to the 120 s faults of an earlier benchmark.
We replaced that with $2n$, SWIM's bound on the time to probe every member, and tried no other factor. This speeds up small clusters and slows down large ones.
When 64 of 128 members crash, removal takes #weak("removal-half-of-128", "scaled") s, compared with #weak("removal-half-of-128", "lifeguard") s for default Lifeguard.

*Scale and security.* A prober's work grows with the cluster, and votes are neither authenticated nor safe behind NAT. We have only simulated the roll call, and it is not meant for production.

= Witnesses: a negative result <sec:rule>

Witnesses keep Lifeguard's suspicion timeout, but change how it ends (@fig:rule):

#block(breakable: false, below: 0.9em)[
  + Before declaring a suspect dead, a member sends a _final probe_ and must receive nacks from three indirect probers, its _witnesses_.
  + The required number of witnesses falls over time, so every crashed member is eventually removed.
  + The member gossips the death only if it had the full number of witnesses.
]

#figure(rule-diagram, placement: auto, caption: [Top: the final probe of a crashed member. A stalled or isolated prober would receive no nacks, and a running suspect would send an ack.
  Bottom: the number of nacks required after Lifeguard's timeout. @eq:step defines the step $s$.]) <fig:rule>

A nack shows that the prober can both send and receive, and that another member also failed to reach the suspect.
Because witnesses are chosen at random, a prober on the small side of a partition is unlikely to collect three.

The final probe lasts one protocol period $T$, and sends its UDP ping, TCP ping, and indirect probe requests simultaneously.
Nacks do not identify their sender, so each request has its own random sequence number, which prevents duplicates from counting twice.
A member runs one final probe at a time and repeats it until it has enough witnesses.
No new message types are needed, so unmodified memberlist members can act as witnesses during a rolling upgrade.

To avoid delaying detection, members whose own probe failed start the final probe one period before the timeout. The others start one period after it, when they have usually heard the result.
A prober prefers unsuspected witnesses among nine candidates, and backs off if it gets no replies. A witness that has already removed the suspect piggybacks the dead message on its nack.

@tab:ablations removes one mechanism at a time. Probing again without requiring nacks is not enough, because a stalled prober misses the second reply too.

#ablations-table[Witnesses without and with each mechanism, on default settings, in the scenario that motivated it (#v("witness/ablations.trials") trials). Removal times are medians, and other values are means. If the requirement never falls, no member is removed before the trial ends.] <tab:ablations>

== Bounding the delay

After a mass crash there may be no witnesses, so a member cannot wait for them forever.
It initially requires $w = min(3, floor(n \/ 2))$ witnesses, which together with itself are at most a majority. After Lifeguard's timeout, the requirement drops by one at intervals of

$ s = min(n T, "Max"), $ <eq:step>

where Max is Lifeguard's unconfirmed timeout. A sole survivor needs $n T$ to probe every member anyway.
After $w$ steps, the member declares the suspect dead locally, without gossiping. It does the same if too few potential witnesses remain and all of them have sent nacks.

A member therefore declares a crashed suspect dead no earlier than Lifeguard's timeout and at most $w s$ later, regardless of what the witnesses do.
A relayed ack postpones the next final probe, but only a direct ack from the suspect resets the deadline.
The bound assumes that the prober keeps running and that no one forges that ack, which anyone who can read the ping could do.
It is also relative to each member's own timeout. After a mass crash, a survivor may take minutes just to suspect every crashed member.

#let delay(n) = calc.round(calc.min(3, calc.floor(n / 2)) * calc.min(n, 24 * calc.max(1, calc.log(n))))
With LAN settings, $w s$ is #delay(5) s for 5 members, #delay(64) s for 64, and #delay(1000) s for 1,000. Unit tests check the bound with silent, dishonest, and duplicating witnesses.
Randomized tests add other faults, including mass crashes and clusters of 2 to 5 members.

In mass crashes in seven clusters of 2 to 64 members, the median removal time grows by a factor of at most #vi("witness/mass-crash.within-twice-lan", digits: 2) with LAN settings and #vi("witness/mass-crash.within-twice-wan", digits: 2) with WAN settings. We used such cases to choose $s$.

== Better than the default, worse than tuning

Against default Lifeguard, Witnesses look effective. In a separate study with #v(held("trials")) trials per scenario, they met our target of 1% of its false removals in #counted(held("hundredth-"), "reproduced") of the #counted(held("hundredth-"), "reproduced", "not_reproduced", "undecided") scenarios where it averaged more than one.
When 10 of 1,000 members were partitioned for 90 s, they reduced the count from #large("fp-cut", 0) to #large("fp-cut", 2) per trial, with #vi("witness/large.bytes-cut")% of the bytes.

However, their false removal score is #score("false-witness") times tuned Lifeguard's, and #score("false-tuned-witness") times on setting 8.
The likely reason is that a large β with $K = 3$ already makes a member wait for three others to agree.
Witnesses do keep one advantage over setting 8, which is their shorter wait after a mass crash: #plain("removal-most-crash", "witness") s instead of #plain("removal-most-crash", "tuned8") s when 38 of 48 members crash.

Compared with setting 8, their worst scenario is 46% packet loss, because a witness also sends a nack when its ping was merely lost.
Members that are isolated together can act as each other's witnesses, and in the smallest clusters most faults outlast $w s$.
Witnesses also do little to keep impaired members in the cluster, because those members really are unreachable.

== Real processes

We ran 32-process clusters with LAN settings, using unmodified memberlist v0.7.0, our implementation, and a mix of the two.
For 100 s, we used signals either to stop 8 processes for 10 to 20 s at a time, or to starve them to about 1 ms of run time every 3 s. Two other processes crashed during that time.
We fixed the configurations in advance, and ran eight trials at once on a two-core machine whose only other work was a second recording (48% utilization).

#let real(id, at) = list-of("witness/processes." + id).at(at)
#small(caption: [Witnesses on real processes. False removals are totals over #v("witness/processes.trials") trials.], ruled(
  ([], spanning(2)[false removals], spanning(2)[detection (s)], [cluster], [stopped], [starved], [stopped], [starved]),
  ([memberlist], [our Lifeguard], [half memberlist, half Witnesses], [Witnesses]).enumerate().map(((at, name)) => (
    name, ..("fp-stopped", "fp-starved", "half-stopped", "half-starved").map(id => real(id, at)),
  )),
  columns: (1fr,) + (auto,) * 4,
  align: (left,) + (right,) * 4,
)) <tab:processes>

The result is inconclusive (@tab:processes). Our implementation had almost no false removals even without Witnesses, so we cannot credit the extension for the improvement over memberlist.
A half-upgraded cluster retains many of memberlist's errors. With stopped members, the median removal time was #real("all-stopped", 0) s for memberlist and #real("all-stopped", 3) s for Witnesses.

We also tested a rolling upgrade, replacing one of 32 memberlist processes every 2 s while another crashed permanently.
All membership lists were correct at the end of #v("witness/upgrade.whole") of #v("witness/upgrade.trials") trials, and restarted members were marked dead #v("witness/upgrade.verdicts-witness") times.

= Patience <sec:patience>

memberlist retries a failed ping over TCP. On Linux, the connection attempt reveals more than the ping does. The kernel accepts it if the process is stalled, refuses it if the process has crashed, and does not respond if the machine is down.
Patience uses this signal as follows:

+ If the connection is accepted, the prober waits up to 60 s for an ack. During that time, it neither suspects the target nor declares it dead on another member's suspicion.
+ Because a handshake can be lost, a suspect is declared dead only after connections to it have failed for 4 s.
+ The prober gossips that the target is _stalled_. Applications see this as a flag on a live member, which is cleared when that member increments its incarnation number.

Probing continues, so a crash during a stall is still detected. Dead messages from other members take effect immediately, so every member must enable both Patience and TCP pings.

*Bounding the delay.* Let $M$ be the maximum duration of a suspicion without Patience. A crashed process or machine is declared dead within $M$ + 4 s of being suspected, plus two periods if it crashes while already a suspect.
A hung process, or a dead one behind a proxy that accepts connections, is declared dead within $2M$ + 64 s of the failed probe.
Only the suspect's own ack or a new incarnation resets these deadlines, and randomized tests check them. A member can wait for about 50 peers at once, and handles any others without Patience.

== Benefits and costs

Patience uses information that no setting of Lifeguard has. A timeout that outlasts a stall also delays the removal of every crash, whereas Patience waits only when the kernel responds.
On setting 8, its absence score is #score("absence-tuned-patient") times the baseline's. It does raise that setting's tail latency from #measured("tail-tuned8") to #measured("tail-tuned-patient") times the default's, and the slowdown is largest when 14 of 68 members are throttled.

We also compared Patience on default settings with default Lifeguard in #stalls.len() other scenarios (#v(patient("trials")) trials each).
With garbage collection pauses, it reduces flaps from #stall("flaps-lan", "collecting") to #stall("flaps-patient", "collecting") per trial, whereas Witnesses alone have #stall("flaps-witness", "collecting").
Setting #box[α = 40] prevents about as many flaps, but takes #stall("verdict-a40", "collecting") s to detect a crash, where Patience takes #stall("verdict-patient", "collecting") s. Patience has the following weaknesses.

#let lacking(at) = list-of("witness/without-patience.flaps").at(at)
*Partial deployment.* When 4 of 32 members stall, Patience reduces flaps from #lacking(3) to #lacking(0) per trial. The count rises to #lacking(1) if one member lacks Patience, and to #lacking(2) if three do.

*Unresponsive kernels.* Patience prevents no flaps if the whole machine freezes, or if a short accept queue fills up.

*Hung processes and proxies.* Removing a hung process takes #v(patient("hang-declared-patient")) s instead of #v(patient("hang-declared-lan")) s, although all healthy members flag it as stalled after #v(patient("hang-known-patient")) s. Detecting a crash behind a proxy takes #stall("verdict-patient", "proxy") s instead of #stall("verdict-lan", "proxy") s.

*Slower detection.* When nearly half of the members stall, detection time rises from #stall("verdict-lan", "many-stalled") s to #stall("verdict-patient", "many-stalled") s, which misses our target of 115% of the default's time.
It probably also misses under heavy loss and with five members.

*Inbound loss.* When members lose incoming packets, Patience barely improves on Witnesses, and sends #stall("bytes", "lossy-receivers")% of the default's bytes.

== Real processes <sec:patient-processes>

We ran 10-process clusters, 20 trials at a time, on an otherwise idle machine (19% utilization). For 60 s, we either stopped two processes for 12 to 24 s at a time or starved them, and we killed a third. We fixed the configurations and targets in advance.

#let held-back(id, at) = {
  let (value, low, high) = ("measured", "low", "high").map(part => list-of("witness/patient-processes." + id, part: part).at(at))
  let whole(text) = if id.starts-with("impaired") { str(calc.round(float(text))) } else { text }
  whole(value) + if low != high { " [" + whole(low) + ", " + whole(high) + "]" }
}
#small(caption: [Patience on real processes (#v("witness/patient-processes.trials") trials): how often impaired members were marked dead per trial, and the detection time for the killed process. The last three rows use our implementation.], ruled(
  ([], spanning(2)[impaired marked dead], spanning(2)[detection (s)], [cluster], [stopped], [starved], [stopped], [starved]),
  ([memberlist], [Lifeguard], [Witnesses], [Patience]).enumerate().map(((at, name)) => (
    name, ..("impaired-stopped", "impaired-starved", "verdict-stopped", "verdict-starved").map(id => held-back(id, at)),
  )),
  columns: (1fr,) + (auto,) * 4,
  align: (left,) + (right,) * 4,
)) <tab:patient-processes>

With Patience, no stopped or starved process was declared dead (@tab:patient-processes). The same implementation without Patience often declared them dead, so here we can credit the extension.
Detection is probably slower, at #vi("witness/patient-processes.process-stopped")% of Lifeguard's time with stopped members and #vi("witness/patient-processes.process-starved")% with starved members.
Both estimates exceed the 115% target, although their CIs include it. Witnesses may account for part of the delay.

= A long partition looks like a mass crash <sec:limit>

Every variant has hundreds of false removals in the long partition (@tab:counts). That one scenario accounts for about #long-cut-share("tuned8")% of setting 8's total.
A standard indistinguishability argument @chandratoueg @akkasbr shows that a detector can only trade these errors for delay.

Split a cluster into sets $A$ and $B$, and consider two runs that are identical until time $t$. In one, all of $B$ crashes at $t$. In the other, the network drops everything between $A$ and $B$ from $t$ until $t + D$.
The members of $A$ receive the same messages in both runs until $t + D$, so they make the same decisions.
If they remove the crashed members within $D$ in the first run, they remove running members in the second. For a randomized detector, the two events are equally likely.

So *a detector that tolerates a partition of length $D$ needs at least $D$ to remove the same members when they crash.*
This assumes silent crashes and no outside channel. A refused connection or an external membership table gives more information, but Patience's connection attempts do not cross a partition.

A detector can still choose $D$ according to how many members it hears. The roll call decides immediately with a majority, and waits for the hold time without one. @tab:roll-call shows both sides of the trade with 48 members.
Holding for 130 s avoids all false removals in a 120 s partition, but takes #weak("removal-half-crash", "fixed") s to remove a crashed half of the cluster.
Holding for $2n$ periods takes #weak("removal-half-crash", "scaled") s, and has #weak("false-cut120", "scaled") false removals in that partition. Neither tolerates 150 s, and the majority side evicts the minority regardless. Lifeguard's β and the step $s$ of Witnesses make the same trade.

= Related work

*Votes.* None of the roll call's main ingredients is new. Redis Cluster broadcasts a failure once a majority of masters report it @rediscluster. Galera decides quickly with a majority, and after a longer timeout without one @galera. Both monitor all pairs of members continuously.
MySQL MHA asks other hosts for fresh probes of a primary, and one success ends the check @mha.
The roll call combines these ideas using SWIM's and Lifeguard's messages. It votes only after a failed probe, so the idle load per member stays constant.

Rapid @rapid requires alerts from several observers, and uses consensus to give all members the same view, which we do not provide.
Akka's split brain resolver can shut down the minority side, even if the majority has really crashed @akkasbr. Its documentation warns that removal on a timeout, such as our hold time, leaves two clusters.

*Rechecking a suspect.* Oracle Coherence's witness protocol shares the name and basic idea of Witnesses, but its witnesses answer from recent traffic, and one confirmation suffices @coherence.
Orleans requires two votes in a shared table, and counts a healthy intermediary's nack as one @orleans. JGroups @jgroups and Apache Geode @geode recheck a suspect but treat silence as failure, like our first ablation.

*Kernel responses.* JGroups' FD\_SOCK suspects a member only when a TCP connection breaks, and so never suspects a hung process @fdsock.
Ceph marks a daemon down as soon as its host refuses a connection @cephfastfail. Falcon monitors each layer of a system, and may kill a component to be certain that it is down @falcon. Patience differs in reusing an existing ping and in bounding the wait.

Our search was brief, and we have not measured any of these systems. We relied on documentation and source code, some of it old, on Falcon's abstract, and on a summary of Chandra and Toueg's proof.

= Threats to validity <sec:threats>

*We changed the baseline after the confirmation run.* The extensions, the seeds, and the outcomes in @tab:scores are unchanged, but the roll call's false removal ratio is sensitive to the baseline.
At equal tail latency, it was #earlier.committed with the baseline and edge rule that we committed in advance. That rule gave extra budget only if no setting fit the limits.
The first 14 added settings put the roll call just inside the baseline's range, so resamples fell on both sides of that jump in budget. The ratio became #earlier.larger-baseline, and the outcome was unclear.
We then made the rule continuous, which gives #score("false-rollcall"). Overall, the changes favored the roll call on this metric, because cheaper fast settings reduced the extra budget that its baseline gets.

*The search is finite.* Most settings have the largest allowed β, and every challenge search found settings that beat the baseline on its own seeds, so better settings probably exist. The last one's two winners were disqualified on the benchmark's seeds, but we added them anyway.
Six starting points of the continued search came from trying ten settings on the benchmark's standard seeds, which the confirmation run does not use.
In the baseline's favor, it is fitted to these scenarios and exempt from per-scenario disqualification.

*We chose the scenarios.* The confirmation run redraws the faults but keeps the kinds of scenario, most of which we had seen while designing or revising the extensions. We also saw one pilot seed of the final benchmark, and left the roll call unchanged. We tightened the rules for absence and for out-of-range extensions after the first search, but before the confirmation run.
Most stalls fit within Patience's one-minute limit. The separate studies of Witnesses and Patience are reruns with the same seeds after fixes to the extensions and the TCP model, so they are not held out.

*Scores omit some costs.* One very bad scenario counts little in a geometric mean. Faults have a maximum duration, which rewards a timeout just above it, and removal times are truncated at the end of a trial. Packets and CPU time are not budgeted.
Removal time and disqualification consider only healthy members' lists, so a detector is not penalized if an impaired member removes crashed members late or never, even after it recovers.
Many false removals occur only in impaired members' lists, and matter only if applications there act on them.

#let dilated(id) = v("agreement/time-dilation." + id)
*Simulation.* Compared with real memberlist processes, the simulator's error counts can be several times too high or too low.
With all timers stretched to make processing time negligible, slow processes reported #dilated("real-d8") and #dilated("real-d16") false removals per trial in two configurations, and simulated members reported #dilated("free-d8") and #dilated("free-d16").
The benchmark models our implementation, whose TCP ping handles stalls differently from memberlist's. The TCP model lacks fast retransmit, and only @sec:patient-processes validates the kernel model.

*Real processes.* We ran few trials, on one machine and without tuning, after seeing results for earlier versions of Witnesses and Patience. That earlier run was on a busy machine and had more false removals.
Our networked implementation can also read its backlog first after a stall, which may prevent some of the same errors. That feature was disabled in these runs and is not simulated.

*Scope.* Any member can still gossip a false dead message, so no extension protects against malicious members or members that lack it.
We have evaluated Patience only with up to 95 members, and only for Linux.

= Recommendations

Decide how long survivors may take to remove a mass crash, because that limits the partitions that you can tolerate. Within that limit, raise β first, and $K$ if your implementation allows it. Consider Witnesses only if a large β makes that wait too long.

Add Patience if processes stall for up to a minute, all members can run it, and there are no proxies between them. Applications should route around members that are flagged as stalled.
In Go, set `Witnesses` to 3 in `live.Config`, and add the layer from `lifeguard/patience`.

To test another detector, extend the `ideas/standard@3` experiment definition, where setting 8 is named `tuned8`.
To regenerate our results from stored trials and recompute a sample of them, run `repro run witness/...`.

#show bibliography: set par(justify: false)
#bibliography("refs.bib")
