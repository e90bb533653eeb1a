#import "template.typ": *

#show: paper.with(
  title: "A partial replication of SWIM, Lifeguard and Vivaldi",
  subtitle: "One answer for each published figure and table",
  authors: ("The swimlab authors",),
  abstract: [
    Many clusters learn who is alive from SWIM, tolerate slow machines with Lifeguard, and estimate latency with Vivaldi. We
    implemented the three protocols and repeated their experiments in simulation. Of each published figure or table we ask two
    questions: does its effect hold, and do its numbers agree? Each effect has a control under which its check must fail, and one
    rule judges all numbers. *SWIM.* #tally("swim2002") *Lifeguard.* #tally("lifeguard2018") *Vivaldi*, whose text we have not read
    and whose data we do not have. #tally("vivaldi2004") We also measure two properties of deployed code that the papers do not
    have. One command regenerates every figure and every measured number.
  ],
)

= Introduction <sec:intro>

A machine in a cluster runs out of processor time. Soon the monitoring reports that healthy machines have failed, recovered and
failed again. Nothing is wrong with them: the overloaded machine read their answers late, and accused them. Each time that a member
declares a healthy one faulty, we count a _false positive_.

SWIM @swim is the protocol that makes these decisions in HashiCorp's memberlist, Serf and Consul. Lifeguard @lifeguard is the remedy
for slow machines that these products adopted. Vivaldi @vivaldi adds a map of the network to the same messages. What practitioners
believe about the three rests on the figures of their papers.

We ask of each published figure and table whether it reproduces. @tab:scorecard has the answers. We call the replication partial for three
reasons: it is a simulation, some numbers differ, and Vivaldi was tested on other data only.

#scorecard(
  "swim2002", "lifeguard2018", "vivaldi2004",
  caption: [The scorecard. The counts are of published numbers that agree, differ and are undecided. A ratio is ours ÷ published.
    A control removes the effect, so the check must fail under it. A _fitted_ set-up has a model that we chose with the published values in view. @sec:numbers lists every number.],
) <tab:scorecard>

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

= Method <sec:method>

*Sources.* We have read SWIM's paper in full. Of Lifeguard's we have seen Tables IV and VI and Figures 1 and 2, and know the rest
from a translation; we have not obtained the values of its Figure 3. We have not read Vivaldi's text. We know it from its abstract,
readers' notes and the authors' simulator, so we name its results by topic and not by figure. What we only remember is not scored.

*Simulation.* We wrote the protocols as state machines without clock, socket or global randomness. A simulator delays and loses
messages, crashes members, and slows them down. A trial depends on its parameters and its seed alone. Each experiment is one file with its
parameters, faults, seeds, checks and controls.

*Does the effect hold?* Each result has a main check, such as "Lifeguard has at most a tenth of SWIM's false positives". It passes if our whole 95 %
interval lies within its bounds. Each check has a _control_ that removes the effect, such as switching Lifeguard off. The control runs on a
part of the grid, with the change and without. A check that survives the change is no evidence.

*Do the numbers agree?* A published number is itself a sample: 29 crashes, one run, or ten repetitions. We simulate the paper 400 times, by
drawing that many of our trials in each cell. The scatter of these papers, our own error and the error of reading a figure give an
interval for the ratio ours ÷ published. A number _agrees_ if the 95 % interval holds 1 and lies within a factor of 1.5. It _differs_ if
even the 99 % interval misses 1. Otherwise it is undecided, so a wide interval never counts as agreement.

The rule has no tolerance: a precise number can differ by 1 %, and its ratio says so. We test the rule on simulated papers whose truth is known. The test
fails if a correct model differs in more than 4 % of them, or if twice the true value agrees in more than 2 %.

A result's numbers _agree_ if none differs and more than half agree. They _differ_ if less than a third of the decided ones agree. Anything between
is partial agreement.

*What we chose with results in view.* An earlier version of this work judged each number by a tolerance of its own. We widened these after
seeing the misses: from 0.7 to 3 % for Lifeguard's median latencies, from 2 % to as much as 6 points for its messages and bytes, and from 30 % to a
factor of two for its share of false positives. Of the 34 checks that then passed, 8 pass under the narrower tolerances, 5 fail and 21 are
undecided. We also added seeds where they settled a check.

No number in @tab:scorecard uses these tolerances. We fixed the rule and the numbers of seeds before the rule judged anything, but we knew the earlier
results. The bounds of all main checks were also chosen with earlier runs in view. A set-up marked _fitted_ has a model that we chose with
the published values in view, so its agreement is no independent confirmation.

= SWIM <sec:swim>

#tally("swim2002")

== Load (Figure 2)

#answer("swim2002", "Figure 2") A member sends #v("swim2002/fig2.mean") messages a period, in groups of every size. The published means scatter as
those of a single member over 40 periods do, so we compare them with one member of ours. We chose this reading after seeing them.

== Detection (Figure 3a)

#answer("swim2002", "Figure 3(a)") SWIM's best known number is $e\/(e-1) approx 1.58$, the periods until somebody notices a crash. It counts
rounds: with all members in step, we get #v("swim2002/fig3a.rounds"). By the clock we get #v("swim2002/fig3a.elapsed") (@fig:fig3a). The first ping reaches the
crashed member after about one period, and its sender judges only when its own period ends. Together that is $2 - 1\/n$ periods in a group of $n$.

#plot("swim2002-fig3a", [Time from a crash to its first detection. Each of our points is a mean; the hollow points are the 29 crashes that the authors timed.]) <fig:fig3a>

The 29 published crashes have a mean of #pub("swim2002/fig3a.sample-mean") periods; the ratio is #ratio("swim2002/fig3a.sample-mean"). But seven of them were detected in less than one period, which a
member that waits for the end of its period cannot do (@fig:distribution). Either the program of 2002 judged earlier than the paper says, or its clock
started later than the crash.

#plot("swim2002-fig3a-distribution", [Share of crashes detected within a given time. The published curve starts before one period; the protocol as described cannot.]) <fig:distribution>

== Dissemination (Figures 3b and 3c)

#answer("swim2002", "Figure 3(b)") Half of the members know of a crash #v("swim2002/fig3b.mean-of-medians") periods after the first, against a published
#pub("swim2002/fig3b.mean-of-medians") (@fig:fig3b). Many of our members detect the crash themselves before the update reaches them. An update with a single source takes
#v("swim2002/fig3b.single-source") periods. That is a sufficient cause; it does not show what happened in 2002.

#plot("swim2002-fig3b", [Time until half of the members know of a crash or a leave. The two lines for a crash coincide. Each hollow point is one published crash.]) <fig:fig3b>

Figure 3(c) shows the suspicion time-out, which is a setting. Its agreement says only that we implemented the same formula.

== Packet loss (Figure 4)

#answer("swim2002", "Figure 4") Of 17 processes at 10 % loss, #v("swim2002/fig4.suspicion") stay together with suspicion, where the paper has
#pub("swim2002/fig4.suspicion") (@fig:fig4). Without suspicion our groups shrink to #v("swim2002/fig4.infection", digits: 2) member, where the paper has
#pub("swim2002/fig4.infection") and #pub("swim2002/fig4.basic"). The paper dropped packets independently, as we do.

#plot("swim2002-fig4", [Group size while 17 processes join at 10 % loss. Bands hold the middle 80 % of our runs; the paper shows one run.]) <fig:fig4>

We tried nine other readings of the protocol (@tab:readings). Half the suspicion time-out and half the repeats give about the published size with suspicion,
but Figure 3(c) shows the longer time-out. Half the loss gives about the published size with infection alone. But even under the best reading, #v("swim2002/fig4-readings.best") % of the runs come near
all three published sizes. We have not found the cause.

#generated-table("swim2002-fig4-readings-readings", wide: true, [Other readings of SWIM's Figure 4: the mean group size after 175 s, and the share of runs near the published size, which stands in parentheses.]) <tab:readings>

== Two formulas

The paper models the spread of an update as an epidemic @bailey @demers that grows at a rate of 2 a period. But members ping
at fixed intervals, and one that learned the update from an ack has just sent its ping. With this wait, the rate is 1.63. Half of a group of 512
knows after #v("swim2002/infection.periodic") periods; the paper's model says #pub("swim2002/infection.growth"), the corrected one #pub("swim2002/infection.periodic").

For the probability that a healthy member is falsely detected in a period at 10 % loss, the paper's formula gives
#pub("swim2002/false-detection.formula"), and we measure #v("swim2002/false-detection.formula"). The formula multiplies by #box[$e\/(e-1)$], the expected time until a member is pinged, where the
expected number of pings in a period belongs.

= Lifeguard <sec:lifeguard>

#tally("lifeguard2018")

The authors blocked the messages of up to 32 among 128 Consul agents, again and again. We run their whole grids, with
#v("lifeguard2018/interval.trials") repetitions as they did. Our members follow memberlist as it was in spring 2017. The paper does not say how a slow member
works off its backlog of messages. We chose that part of the model with Figure 2 and Table IV in view.

== False positives (Table IV, Figures 2 and 3)

#answer("lifeguard2018", "Table IV") SWIM has #v("lifeguard2018/interval.fp-count-swim") false positives in a run, against a published
#pub("lifeguard2018/interval.fp-count-swim") (@tab:fp). Lifeguard leaves #v("lifeguard2018/interval.fp-lifeguard", digits: 2) % of them, against
#pub("lifeguard2018/interval.fp-lifeguard") %; the ratio is #ratio("lifeguard2018/interval.fp-lifeguard").

#generated-table("lifeguard2018-interval-table4", wide: true, size: 6.3pt, [Lifeguard's Table IV: false positives in a run, at any member (FP) and at healthy members (FP−).]) <tab:fp>

At healthy members, SWIM has #v("lifeguard2018/interval.fpm-count-swim", digits: 2) false positives in a run, against
#pub("lifeguard2018/interval.fpm-count-swim", digits: 2). The Buddy System alone leaves #v("lifeguard2018/interval.fpm-buddy") % of these here, and
#pub("lifeguard2018/interval.fpm-buddy") % in the paper; this number #verdict("lifeguard2018/interval.fpm-buddy"). Of all false positives it leaves
#v("lifeguard2018/interval.fp-buddy") %, against #pub("lifeguard2018/interval.fp-buddy") %. So we see no effect of the Buddy System, although
our helpers tell a suspect too, as the paper says. We have not found why healthy members have more false positives here.

*Figure 2* has the same counts by number of slow members (@fig:fp). #answer("lifeguard2018", "Figure 2") From 4 to 32 slow members, SWIM's
false positives grow #v("lifeguard2018/interval.growth")-fold here, and 14-fold in the paper. *Figure 3* has those at healthy members.
#answer("lifeguard2018", "Figure 3")

#plot("lifeguard2018-interval-fig2", [False positives by number of slow members, on a logarithmic scale. Hollow points are published.]) <fig:fp>

*How much rests on our choices.* We varied the values that we chose. Lifeguard leaves at most #v("lifeguard2018/handling.holds", digits: 2) % of SWIM's
false positives under the other models of a slow member, and at most #v("lifeguard2018/assumptions.holds", digits: 2) % under other assumptions about the agents. These runs cover a part of the grid.

== Latency and load (Tables V and VI)

#answer("lifeguard2018", "Table V") The median time to detect a member that has stopped is
#v("lifeguard2018/threshold.first-median-swim", digits: 4) s with SWIM and #v("lifeguard2018/threshold.first-median-lifeguard", digits: 4) s with Lifeguard (@tab:latency). The published medians are
#pub("lifeguard2018/threshold.first-median-swim", digits: 4) s and #pub("lifeguard2018/threshold.first-median-lifeguard", digits: 4) s.

#generated-table("lifeguard2018-threshold-table5", wide: true, [Lifeguard's Table V: seconds until a member that has stopped is first detected.]) <tab:latency>

*Table VI* counts the load. #answer("lifeguard2018", "Table VI") Lifeguard sends #v("lifeguard2018/interval.messages-lifeguard") % of SWIM's messages, against a published
#pub("lifeguard2018/interval.messages-lifeguard") %. It sends #v("lifeguard2018/interval.bytes-lifeguard") % of the bytes, against #pub("lifeguard2018/interval.bytes-lifeguard") %. Bytes depend on what the agents'
messages contained, which the paper does not say.

== Tuning (Table VII)

#answer("lifeguard2018", "Table VII") With #box[α = 2] and #box[β = 6], the median detection takes #v("lifeguard2018/tuning-latency.first-median-l2b6") % of SWIM's time, against a published
#pub("lifeguard2018/tuning-latency.first-median-l2b6") %. @tab:tuning has the false positives.

#generated-table("lifeguard2018-tuning-table7", wide: true, [Lifeguard's Table VII: false positives by α and β, in per cent of SWIM's.]) <tab:tuning>

== Starved processes (Figure 1)

#answer("lifeguard2018", "Figure 1") The authors ran 128 busy processes beside some agents. The paper does not say how much processor time
these agents got, so we starved real processes of memberlist v0.1.0 and took the model of @fig:cpu from how they ran and stalled. #note("lifeguard2018", "Figure 1")
With 32 overloaded members, SWIM has #v("lifeguard2018/fig1.swim-of-32") false positives and Lifeguard #v("lifeguard2018/fig1.lifeguard-of-32"); the figure has 3,307 and 1,267.

#plot("lifeguard2018-fig1", [False positives in five minutes, by number of members that are short of processor time. Lines are our simulation, hollow points the published counts.]) <fig:cpu>

= Vivaldi <sec:vivaldi>

#tally("vivaldi2004")

The abstract reports a median error of #published-share("vivaldi2004/king.headline") among 1,740 hosts. Their round trips @king have no stated licence, and we do not have them, so we have
not tested this number. A reader who has the file can do so with one command (@sec:run).

We test the effects that readers' notes report on round trips among 490 PlanetLab hosts @zhu, among 242 cities, and on grids. On PlanetLab the median error is
#share("vivaldi2004/dimensions.planetlab-reference"). That neither confirms nor refutes the published number. @fig:map shows the cities, placed by their round trips alone.

#plot("vivaldi2004-placements-cities", [242 cities, placed by their round trips. Vertical bars are heights.]) <fig:map>

= Two findings in deployed code <sec:deployed>

*An overdue probe accuses sooner since 2017.* Until November 2017, a probe of memberlist that was overdue waited for a TCP connection before it
accused, and the member read its backlog meanwhile. Since then the probe accuses at once. On average over Lifeguard's grid in the simulator, this multiplies the false positives by
#vi("lifeguard2018/dial.swim") without Lifeguard, and by #vi("lifeguard2018/dial.lifeguard") with it (@fig:dial). These factors rest on our model of a slow
member, and the direction depends on the cell. In virtual time, unmodified memberlist of today has more false positives at slow members than that of 2017 if the
pauses between blocks last 16 ms or less. With pauses of 256 ms it has fewer (`agreement/versions`). Real processes do not confirm the effect. In four cells named beforehand, the change alone multiplies their false positives at slow members by
#vi("agreement/overdue-probe.change-d8-i16"), #vi("agreement/overdue-probe.change-d8-i256"), #vi("agreement/overdue-probe.change-d16-i64") and, with Lifeguard,
#vi("agreement/overdue-probe.change-lifeguard").

#plot("lifeguard2018-dial", [False positives in the simulator, before and after the change of November 2017.]) <fig:dial>

*Push/pull passes for a confirmation.* Now and then, two members of memberlist exchange their whole lists. A member that finds a suspicion in the other's
list adopts and gossips it. To Lifeguard this looks like an independent confirmation, although the member has probed nobody. In the simulator, the claim that this adds
false positives under LHA-Suspicion with an exchange every 5 s #verdict("lifeguard2018/laundering.costs-accuracy").

= Is the simulation right? <sec:trust>

Every result above runs our own code, so a mistake there would be everywhere. We therefore run definitions in two other worlds. One is
HashiCorp's memberlist, unmodified, in the versions of 2017 and of today. The other is a group of real processes with real sockets. @tab:agreement
counts these comparisons. Only those that hold support the simulation, each within its own tolerance; an open one says nothing.

#comparisons("agreement", caption: [Checks of the simulation against real code, by experiment. _Open_ means that other seeds could turn the verdict, or that it has not run.]) <tab:agreement>

We corrected the simulation after earlier comparisons, so these are not all independent tests. In virtual time, a member reads its whole backlog during any delay.
Agreement there does not confirm our model of a slow member. Two disagreements bear on @sec:lifeguard. Real processes of 2017 have fewer false positives
than our preset for them. And in one cell with 128 members and Lifeguard, the library of 2017 has several times as many as the preset.

= Questions for the authors <sec:questions>

We have not contacted the authors. Only they can answer these questions.

+ *SWIM, Figure 2.* Are the points of one member, or of all? How long was the ping time-out?
+ *SWIM, Figure 3.* When did a probe count as failed, and when did the clock start? Could more than one member detect a crash?
+ *SWIM, Figure 4.* Whose list is plotted? What did a process do after it was declared faulty? Were time-out and loss as the text says?
+ *SWIM, section 3.1.* Is the factor $e\/(e-1)$ in the probability of a false detection meant as a bound?
+ *Lifeguard.* Which commits of Consul and memberlist ran, and where exactly did they block? What metadata did the agents carry?
+ *Lifeguard, Figures 1 and 3.* What else did the starved agents do? What are the values of Figure 3?
+ *Lifeguard, Table VII.* Did K stay 3 at every α?
+ *Vivaldi.* Which copy of King's matrix gave 11 %, with how many neighbours and samples? May it be passed on?

= Limits

The rule takes the papers' scatter from our model. A real test bed may scatter more, and then we call too many numbers different. In our
simulation packets are lost independently, and all clocks run at the same speed. Slow members slow down together, as in Lifeguard's experiment; real overload is less regular.
We have read only one of the three papers whole and in the original.

= Related work

Chandra and Toueg @chandratoueg define what a failure detector may get wrong. Gupta, Chandra and Goldszmidt @gcg derive the
least load for a wanted accuracy, and SWIM's analysis builds on theirs. Gossiped heartbeats @vanrenesse, the #sym.phi accrual detector @phi and Rapid @rapid are
alternatives to SWIM. GNP @gnp places hosts with the help of landmarks, and Ledlie and others @ledlie2007 watched Vivaldi in a million
clients. A talk @currey tells how our three protocols came together in one product. The repository has experiments on these works, which this paper does not count.

= Conclusion

A published figure makes two statements: that an effect exists, and how large it is. @tab:scorecard answers them separately, because the first often
holds where the second does not. Where a number differs, we name the cause only if an experiment shows it. The others stay open, and
@sec:questions says what would close them.

#bibliography("refs.bib")

#show: appendix

= Run it yourself <sec:run>

`repro scorecard` prints @tab:scorecard at once, and `repro scorecard swim2002` the command for each of its lines. `make repro` writes the figures, tables and numbers of this paper;
it needs Go and make. `repro verify` checks that the committed figures follow from the definitions. `make planted` plants ten faults in the protocols, and shows which lines
notice them. `make king KING=matrix` runs Vivaldi on King's file.

The repository's experiments draw from #v("all.trials") trials. `make repro` reads #v("all.trials_read") of them from committed reference results. It recomputes
#v("all.trials_recomputed") other trials of these references and requires the same results. Of those, #v("all.trials_on_datasets") run on others' measurements: they are read,
not recomputed, until `repro datasets fetch` has brought the measurements. The remaining trials are computed in every run, or are recordings of real processes.
`make full` reads no reference.

#set page(columns: 1)

= Every check and number <sec:numbers>

Each result has its main checks with their controls, and then each published number beside ours. The ratio is ours ÷ published, with its 95 % interval.

#every-number("swim2002", "lifeguard2018", "vivaldi2004")
