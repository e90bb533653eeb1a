#import "template.typ": *

#show: paper.with(
  title: "Rerunning SWIM, Lifeguard and Vivaldi",
  subtitle: "What still holds, and why some numbers differ",
  authors: ("The swimlab authors",),
  abstract: [
    Many clusters learn who is alive from SWIM, tolerate slow machines with Lifeguard, and estimate latency with Vivaldi. The
    published measurements behind these protocols come from machines that no longer exist. We implemented the protocols from
    their papers, wrote each experiment down as a definition that a computer can run, and compared the published values with
    ours. The main results hold. SWIM detects a crash equally fast in small and large groups. Lifeguard avoids nearly all
    false positives that slow members cause. SWIM's own probes are enough to learn Vivaldi's coordinates. Of
    #str(claims().len()) claims, theirs and our own, #counted("reproduced") reproduce and #counted("not_reproduced") do not; #counted("undecided") are undecided, #counted("not_run") not run. Most
    differences leave the conclusions as they are, and for many we can name the cause. We also measured two effects in deployed code that the papers do not have. One command
    regenerates every figure and every measured number in this paper.
  ],
)

= One slow machine <sec:intro>

A machine in a cluster runs out of processor time. Soon the monitoring reports that healthy machines have failed, recovered and
failed again. Nothing is wrong with them. The overloaded machine sent its probes late, read the answers late, and
accused its neighbours. Each time that a member declares a running one faulty, we count a _false positive_. @fig:cpu shows how
quickly they grow: a few overloaded members in a group of 100 cause hundreds within five minutes.

#plot("lifeguard2018-fig1", [False positives in five minutes, by number of members that are short of processor time. Lines are our simulation, hollow points the published counts.]) <fig:cpu>

The group in this example runs SWIM @swim, the protocol below HashiCorp's memberlist, Serf and Consul. Lifeguard @lifeguard, also
shown in the figure, is the cure that these products adopted. Vivaldi @vivaldi adds a map of the network to the same messages. A
talk @currey tells how the three came together in one product.

What practitioners believe about these protocols rests on the figures of their papers. We ask of each published result whether it
reproduces. @tab:summary has the short answer. This paper contributes:

- *A second measurement* of three protocols that many people run, with the cause where it differs from the first
  (Sections #ref(<sec:swim>, supplement: none) to #ref(<sec:vivaldi>, supplement: none)).
- *Two effects in deployed code* for which we know no published measurement: push/pull weakens Lifeguard, and gossip leaves
  some joins incomplete (@sec:deployed).
- *Experiments that others can change.* Each is one file with parameters, faults, seeds, measures and claims (@sec:method).

#summary(
  caption: [Main results, published and here. @sec:vivaldi explains the last two rows.],
  ([*SWIM*: messages sent by a member in a period], pub("swim2002/fig2.mean"), v("swim2002/fig2.mean")),
  ([periods to detect a crash, in rounds], pub("swim2002/fig3a.rounds"), v("swim2002/fig3a.rounds")),
  ([the same, by the clock], pub("swim2002/fig3a.elapsed"), v("swim2002/fig3a.elapsed")),
  ([*Lifeguard*: false positives, in % of SWIM's], pub("lifeguard2018/interval.fp-lifeguard"), v("lifeguard2018/interval.fp-lifeguard", digits: 2)),
  ([messages, in % of SWIM's], pub("lifeguard2018/interval.messages-lifeguard"), v("lifeguard2018/interval.messages-lifeguard")),
  ([median seconds to detect a crash], pub("lifeguard2018/threshold.first-median-lifeguard", digits: 4), v("lifeguard2018/threshold.first-median-lifeguard", digits: 4)),
  ([*Vivaldi*: median error of predictions], published-share("vivaldi2004/dimensions.king"), share("vivaldi2004/dimensions.planetlab-reference")),
  ([instability that filters remove], published-share("ledlie2007/filters.stability"), share("ledlie2007/filters.stability")),
) <tab:summary>

= The three protocols

*SWIM.* In every protocol period, each member pings one other. If no ack comes in time, it asks $k$ helpers to ping the same
member. If none of them succeeds before the period ends, the probe has failed. A failed probe makes the target a _suspect_. The suspect may
refute by announcing a higher incarnation number; otherwise it is declared faulty when the suspicion time-out ends. Updates travel on the pings and
acks, and each member repeats an update a limited number of times.

*Lifeguard* makes a member doubt itself before it accuses others. It has three parts. _LHA-Probe_ counts a member's own failed probes, and
slows its probing while the count is high. _LHA-Suspicion_ gives a suspect a long time to refute, and shortens this time
when other members suspect it independently. The _Buddy System_ tells a suspect about the suspicion with the very next ping.

*Vivaldi* gives each member a coordinate so that the distance between two members predicts their round-trip time. Each
measured round trip acts like a spring that pulls or pushes the member along the line to its peer. A _height_ added to each coordinate stands for the
access link, which every path of the member must cross.

= How we rerun an experiment <sec:method>

*Definitions.* Each figure or table of a paper is one file. It holds the system's parameters, the faults, the values to sweep, the
seeds and the measures. It also holds the _claims_: a published value, where it stands, and the tolerance within which ours must lie.

*Simulation.* The protocols are state machines without clock, socket or global randomness. A simulator plays the network: it delays and loses messages,
crashes members, and slows them down. A trial depends on its parameters and its seed alone, so that anybody who repeats it gets the same bytes.

*Verdicts.* A program compares the measured value with the claim. Intervals are 95 % confidence intervals over
trials with different seeds, or the range of the trials where they are few. If other seeds could turn the verdict, the claim counts as undecided.

*Sources.* Each published value says how we know it: read in the text, second-hand, digitised from a figure, derived, or only remembered. We never
judge a remembered value as published. We have read SWIM's paper in full, and two of Lifeguard's tables. The other two we know from a translation,
and Vivaldi's paper from its abstract, readers' notes and the authors' simulator.

= SWIM keeps its promises <sec:swim>

== Detection takes equally long in any group

SWIM's best known number is $e\/(e-1) approx 1.58$: the periods until somebody notices a crash, however large the group. @fig:fig3a
confirms that group size does not matter. It also shows two lines, because the number has two meanings.

#plot("swim2002-fig3a", [Time from a crash to its first detection. The hollow points are the 29 crashes that the authors timed.]) <fig:fig3a>

_Counted in rounds_, with all members in step, we get #v("swim2002/fig3a.rounds") periods, as the formula says. _By the clock_, we get
#v("swim2002/fig3a.elapsed"). Real members are not in step. The first ping reaches the crashed member after about one period,
and the member that sent it waits until its own period ends before it judges. Together that is $2 - 1\/n$ periods in a group of $n$.
Whoever sizes a time-out needs this second number.

The published crashes hold a surprise. Seven of the 29 were detected in less than one period, which a member that waits for the end of its period cannot
do (@fig:distribution). The implementation of 2002 must have judged earlier than its paper says.

#plot("swim2002-fig3a-distribution", [Share of crashes detected within a given time. The published curve starts before one period; the protocol as described cannot.]) <fig:distribution>

== Updates spread a little slower than an epidemic

The paper models the spread of an update as an epidemic @bailey @demers in which the number of informed members grows at a rate of 2 a period. We measure slower growth (@fig:infection). Members of SWIM ping
at fixed intervals, and one that learned the update from an ack has just sent its ping. It must wait a whole period for the next. With this wait in the
model, the rate is 1.63, and model and measurement agree. Half of a group of 512 knows after #v("swim2002/infection.periodic") periods; the
paper's model says #pub("swim2002/infection.growth"), the corrected one #pub("swim2002/infection.periodic").

#plot("swim2002-infection-56", [Members that know of an update, in a group of 56: measured, by the paper's model, and by the model with waiting.]) <fig:infection>

== Suspicion keeps a lossy group together

Without suspicion, one failed probe removes a healthy member for good. @fig:loss shows what happens when 17 processes form a group while packets are
lost. Groups without suspicion shrink even at 2 % loss. With suspicion, the group still has #v("swim2002/fig4.suspicion") members on average at 10 % loss.

#plot("swim2002-fig4-loss", [Group size after 175 s, of 17 processes, by packet loss. Hollow points are the published sizes at 10 %.]) <fig:loss>

So the paper's conclusion holds, but its sizes do not follow from 10 % independent loss. With suspicion, the published group is smaller than ours; without,
it is larger. Packets that were lost in bursts could explain both. We have not tested this.

The paper also gives a formula for the probability that a healthy member is falsely detected in a period. For 10 % loss it says
#pub("swim2002/false-detection.formula"), and we measure #v("swim2002/false-detection.formula"). The formula multiplies by the expected time until a member is pinged, where the
number of pings in a period belongs. It is a safe upper bound, and 58 % too high.

= Lifeguard removes most false positives <sec:lifeguard>

Lifeguard's authors blocked the messages of up to 32 among 128 agents, again and again, and counted the false positives. We ran the same grid of slow members, blocks and pauses. @fig:fp has the result by number of slow members, and @tab:fp the averages.

#plot("lifeguard2018-interval-fig2", [False positives by number of slow members, on a logarithmic scale. Hollow points are published.]) <fig:fp>
#let share-of-swim(title, id) = (title, pub("lifeguard2018/interval." + id), v("lifeguard2018/interval." + id, digits: 2))
#summary(
  caption: [False positives in a run: SWIM's count, and what each part of Lifeguard leaves of it.],
  ([*SWIM*], pub("lifeguard2018/interval.fp-count-swim"), v("lifeguard2018/interval.fp-count-swim")),
  share-of-swim([LHA-Probe, in % of SWIM's], "fp-lha-probe"),
  share-of-swim([Buddy System, in %], "fp-buddy"),
  share-of-swim([LHA-Suspicion, in %], "fp-lha-suspicion"),
  share-of-swim([all three, in %], "fp-lifeguard"),
  ([*SWIM*, at healthy members], pub("lifeguard2018/interval.fpm-count-swim", digits: 2), v("lifeguard2018/interval.fpm-count-swim", digits: 2)),
  share-of-swim([all three, in %], "fpm-lifeguard"),
) <tab:fp>

*The gain holds.* Lifeguard has #v("lifeguard2018/interval.fp-count-lifeguard", digits: 2) false positives in a run, and
#pub("lifeguard2018/interval.fp-count-lifeguard") in the paper. That is #v("lifeguard2018/interval.fp-lifeguard", digits: 2) % of SWIM's here, and
#pub("lifeguard2018/interval.fp-lifeguard") % there. LHA-Suspicion contributes most.

*The price is low.* Lifeguard sends #v("lifeguard2018/interval.messages-lifeguard") % of SWIM's messages. They are shorter, so that it sends no more bytes, here and
in the paper. Real failures are detected equally fast: the median is
#v("lifeguard2018/threshold.first-median-swim", digits: 4) s with SWIM and #v("lifeguard2018/threshold.first-median-lifeguard", digits: 4) s with Lifeguard. When a member has really stopped, others
soon agree, and their agreement shortens the long time-out.

*SWIM's own number differs.* From 4 to 32 slow members, its false positives grow #v("lifeguard2018/interval.growth")-fold here, and
#pub("lifeguard2018/interval.growth")-fold in the paper. Between two blocks, a slow member hears what other slow members suspect. It reads the refutations only after
the next block, too late. Such pairs grow with the square of the number of slow members. Unmodified memberlist does the same when it runs in virtual time. The published agents shared one
machine, where reading a message takes time. A model of that brings the growth closer and moves Lifeguard's gain away
(`lifeguard2018/handling`). Why the published numbers grow more slowly is still open.

*Starved processes* (@fig:cpu) need a guess, because the paper does not say how much processor time they got. We chose the model whose
counts for SWIM are nearest to the published ones, after seeing several. With it, Lifeguard has next to no false positives, even where the paper has some.

= Two effects in deployed code <sec:deployed>

*Push/pull weakens Lifeguard.* Now and then, two members of memberlist exchange their whole lists. A member that finds a suspicion in the other's
list adopts and gossips it. To Lifeguard this looks like an independent confirmation, although the member has probed nobody. A few such exchanges among slow
members cut a long time-out to its minimum. If push/pull does not confirm suspicions, the false positives that LHA-Suspicion leaves all but disappear
(`lifeguard2018/laundering`).

*Some joins stay incomplete.* Members gossip each update a fixed number of times, and nobody checks that all have heard it. When a ninth member joins, gossip
misses somebody in #pub("joining/missed.eight") % of the cases; our simulation has #v("joining/missed.at-8") %. The share falls to nearly nothing at ten members and rises again
until 99, because the number of transmissions grows in steps (@fig:missed). The next push/pull repairs the list, after up to 30 s in small groups. Unmodified memberlist misses as
many members (`agreement/joining`).

#plot("joining-missed", [Joins that gossip leaves unknown to some member, by group size.]) <fig:missed>

= Vivaldi's map comes for free <sec:vivaldi>

The Vivaldi paper reports a median error of #published-share("vivaldi2004/dimensions.king") among 1,740 hosts. Their data @king has no stated licence, so
we use recorded round trips of 490 PlanetLab hosts @zhu, and find #share("vivaldi2004/dimensions.planetlab-reference"). @fig:map shows
such a map of 242 cities, computed from round trips alone. Continents appear without anybody having told the hosts where they are.

#plot("vivaldi2004-placements-cities", [242 cities, placed by their round trips. Vertical bars are heights.]) <fig:map>

As published, a plane with heights predicts better than three dimensions. The step size matters, too. With constant steps, new hosts push everybody about; if
steps adapt to each host's confidence, old hosts stay where they are (@fig:newcomers). Filters for noisy samples
@ledlie2006 remove #share("ledlie2007/filters.stability") of the instability, and #published-share("ledlie2007/filters.stability") in their paper. They remove only
#share("ledlie2007/filters.accuracy") of the error where the paper has #published-share("ledlie2007/filters.accuracy").

#plot("vivaldi2004-newcomers-map", [200 hosts join 200 others on a grid. With constant steps (top) all hosts move, with adaptive steps (bottom) the grid remains.]) <fig:newcomers>

== No extra message

Coordinates need round trips, and SWIM measures one in every period. We let acks carry coordinates and compared them with a separate Vivaldi that takes as many samples
(@fig:free). They are as accurate and cost no message, only #v("currey2019/free-coordinates.coordinate-bytes") bytes a second for each member.

#plot("currey2019-free-coordinates-wondernetwork242", [Error of coordinates learned from SWIM's probes, and from a separate Vivaldi with 32 neighbours.]) <fig:free>

The talk that proposed this @currey credits the randomness of SWIM's probes. What matters is that a member meets many different peers: one fixed
circle through all members does as well, and a ring of neighbours never finds the map (`currey2019/probing-pattern`).

== Good enough to choose a server

A user asks which of several servers is nearest, not for a relative error. Among 16 random servers, the one that coordinates choose is
#v("currey2019/nearest.regret-of-16") ms farther than the nearest, on average. A random choice loses #v("currey2019/nearest.regret-of-16-random") ms (@fig:nearest).

#plot("currey2019-nearest-regret-wondernetwork242", [Latency lost by a choice, compared with the nearest server.]) <fig:nearest>

== Liars

Vivaldi believes what peers claim @kaafar. If 5 % of the hosts always claim the same distant place, the error of honest hosts grows
#v("attacks2006/lure.harm-wondernetwork")-fold (@fig:lure). A member can refuse samples that miss its prediction by much more than recent ones did. This holds off up to 20 % of liars. It also
lowers the error where nobody lies.

#plot("attacks2006-lure-wondernetwork242", [Error of honest hosts by share of liars, with different guards.]) <fig:lure>

= Why probe at random? <sec:others>

The talk @currey argues that the alternatives to SWIM are costly or brittle. We gave them the same faults. Heartbeats to everybody cost each of 64 members
#v("detectors/crash.heartbeat-load") messages a period, and SWIM #v("detectors/crash.swim-load") (@fig:load). Adaptive time-outs @phi do not change that.

#plot("detectors-crash-load", [Messages that one member sends in a period, on a logarithmic scale.]) <fig:load>

A few fixed monitors cost as little as SWIM. But they can die together with the member that they watch, and then nobody notices (@fig:rack).

#plot("detectors-rack", [Deaths that nobody notices when a rack loses power. Its members are neighbours on the ring and in the tree.]) <fig:rack>

Rapid @rapid pays more messages for a list that changes in few steps. While 300 processes start, its members see #v("detectors/forming.rapid") different group sizes.
Those of memberlist see #v("detectors/forming.memberlist-share") % of all possible sizes.

= Can the simulation be trusted? <sec:trust>

Every result above runs our own code, so a mistake there would be everywhere. We therefore ran the same definitions in two other worlds. One is
HashiCorp's memberlist, unmodified, which shares no code with ours. The other is a group of real processes with real sockets and real time.

Detection time, load, spreading and false positives agree (@fig:worlds). Agreement took corrections to our model, each found by following
single messages through both. One of them is a fault in memberlist: its gossip queue can lose a member's own refutation. All
healthy members may then declare that member faulty.

#plot("agreement-loopback-slow-members", [False positives with 8 of 32 members slow, in four worlds. Bars stand in the order of the legend.]) <fig:worlds>

= What does not reproduce <sec:differ>

@tab:verdicts counts the claims, and @sec:claims lists all of them. A claim can fail narrowly. For Lifeguard we judge every value of its tables.
Many differ, though they lead to the same conclusions. Differences that need an explanation fall into four groups.

#tally(
  caption: [Claims by source. _Open_ means undecided: other seeds could turn the verdict.],
  ("SWIM", "swim2002"),
  ("Lifeguard", "lifeguard2018"),
  ("Vivaldi", "vivaldi2004"),
  ("Vivaldi's refinements", "ledlie2007"),
  ("Currey's talk", "currey2019"),
  ("Other detectors", "detectors"),
  ("Our own questions", "attacks2006", "joining", "scale", "incidents"),
  ("Agreement", "agreement"),
) <tab:verdicts>

- *The formula answers another question.* SWIM's detection time counts rounds, and its false-detection probability is an upper bound (@sec:swim).
- *The set-up lacks a detail.* The sizes under packet loss, the early detections of 2002, and the growth of Lifeguard's false positives depend on
  something that the papers do not say.
- *The data differ.* Our recorded hosts hardly drift, so a pull towards the origin @ledlie2007 has little to stop. Adjustment terms @lee gain nothing on them.
- *The claim is about other networks.* Heights help on recorded round trips, and not on our synthetic Internet, whose hosts stand on a globe.

= Limits

In these experiments packets are lost independently, and all clocks run at the same speed. Slow members slow down together, as in Lifeguard's experiment; real overload is less regular. For several parameters the papers give no
value. The definitions mark these, and `lifeguard2018/assumptions` varies them. Groups of more than 10,000 members run only in the full profile (`experiments/scale`).

= Related work

Chandra and Toueg @chandratoueg define what a failure detector may get wrong. Gupta, Chandra and Goldszmidt @gcg derive the
least load for a wanted accuracy, and SWIM's analysis builds on theirs. Van Renesse and others @vanrenesse gossip heartbeats, which costs more as
the group grows. The #sym.phi accrual detector @phi reports a level of suspicion instead of a verdict. It asks how late the target is; Lifeguard asks how
late the observer is. Rapid @rapid lets several observers agree before the group changes. HyParView @hyparview keeps partial lists of members.

GNP @gnp places hosts with the help of landmarks, which Vivaldi does without. Ledlie and others @ledlie2007 watched Vivaldi in a million
clients. Lee and others @lee show the limits of Euclidean maps.

= Conclusion

The main results of three papers hold up to a second measurement, years later and with other code. Where a number differs, the cause is usually a detail that the text left out.
Such details are cheap to record when an experiment is a file. A reader who doubts a number in this paper can change its definition and run it again.

#bibliography("refs.bib")

#show: appendix

= Run it yourself

`make repro` runs all experiments in their standard size, and writes the figures, tables and numbers of this paper. It needs Go and make, and takes some minutes on two cores. `make smoke`
does the same in seconds with few trials. `repro verify` checks that the committed figures follow from the definitions. One experiment runs by its name, for
example `repro run swim2002/fig3a`. One claim needs a dataset that you must import yourself.

The figures and tables draw from #v("all.trials") trials. `make repro` reads #v("all.trials_read") of them from committed reference results. It recomputes
#v("all.trials_recomputed") other trials of these references and requires the same results. Of those, #v("all.trials_on_datasets") run on others' measurements: they are read,
not recomputed, until `repro datasets fetch` has brought the measurements. The remaining trials are computed in every run, or are recordings of real processes.
`make full` reads no reference.

#set page(columns: 1)

= All claims <sec:claims>

Each row gives a claim, its place in the source, the published value and ours with its interval. A letter says how we know a published value that we did not read in
the source itself: #box[_d_ digitised,] #box[_c_ computed from other values,] #box[_a_ analytic,] #box[_s_ second-hand,] #box[_m_ from memory.] An _e_ marks our own expectation, which nobody published. The repository's `paper/claims.md` adds the reason for each difference.

#every-claim(
  ("SWIM, 2002", "swim2002"),
  ("Lifeguard, 2018", "lifeguard2018"),
  ("Vivaldi, 2004", "vivaldi2004"),
  ("Refinements of Vivaldi, 2006 and 2007", "ledlie2007"),
  ("Currey's talk, 2019", "currey2019"),
  ("Attacks on Vivaldi", "attacks2006"),
  ("Joining members", "joining"),
  ("Other failure detectors", "detectors"),
  ("Large groups", "scale"),
  ("Incidents", "incidents"),
  ("Agreement with memberlist and real processes", "agreement"),
)
