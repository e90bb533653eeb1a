# The questions that the map of papers begins with. An answer is Markdown; its links are as in
# the notes beside it. After an edit, regenerate QUESTIONS.md: go test ./internal/publish/literature -write
- id: slow-member
  question: How does one slow member hurt the others?
  answer: >-
    It reads acks too late, so it suspects healthy members. They refute the suspicion, but it also reads their refutations too late, and declares them dead. With Lifeguard, it waits longer because it hears no confirmations, and its health score makes it probe less often.
  papers: [lifeguard2018, swim2002, currey2019]
  run: repro trace currey2019/attack --summary
- id: why-random
  question: Why probe at random, and not a fixed neighbor?
  answer: >-
    Every member eventually probes every other, so a crash is noticed quickly even if many members fail together. If each is watched by
    its next three neighbors and a rack of four dies, one death goes unnoticed until the ring is repaired.
  papers: [swim2002, gupta2001, currey2019]
  run: repro run detectors/steady --verbose
- id: how-fast
  question: How long until a crash is noticed?
  answer: >-
    The first failed probe comes after two protocol periods on average, however large the cluster is. In Consul a period is a second. The member is declared dead when
    the suspicion times out, which takes longer in larger clusters.
  papers: [swim2002, lifeguard2018, memberlist]
  run: repro expect --members 3000
- id: false-alarms
  question: Why not just wait longer before declaring a member dead?
  answer: >-
    That works, but every crash is then found later. Lifeguard waits longer only while too few members confirm a suspicion.
    After a real crash, their probes fail too, and the timeout shrinks.
  papers: [lifeguard2018, safetimer2018, chen2000, flp1985]
  run: repro run lifeguard2018/tuning --verbose
- id: heartbeats
  question: What is wrong with heartbeats?
  answer: >-
    Nothing in a small cluster of fast machines. Their number grows with the square of the cluster's size, and an overloaded member
    misses them all at once. It then declares every other member dead.
  papers: [vanrenesse1998, chen2000, swim2002, lifeguard2018]
  run: repro run detectors/steady --verbose
- id: adaptive
  question: Can a timeout set itself?
  answer: >-
    Yes. Adaptive detectors learn from past heartbeats how long silence may last, and notice a crash sooner. They adjust to a
    slow network and not to a slow observer, and where delays are steady, one lost packet can mislead them.
  papers: [hayashibara2004, chen2000, bertier2002, cassandra2009, akka]
  run: repro run detectors/steady --verbose
- id: half-dead
  question: A node answers pings, and its users complain. Why is it not declared dead?
  answer: >-
    A failure detector sees only what it asks for. SWIM asks whether a member answers, not whether its service works. Ask those
    who use the service, or look inside the machine.
  papers: [grayfailure2017, panorama2018, falcon2011]
  run: repro run incidents/firewall
- id: spread
  question: How does everybody learn of a change without a central server?
  answer: >-
    Members pass updates on with their probes, as people pass on rumors. Now and then, an update misses a member.
    Comparing whole lists from time to time repairs this.
  papers: [demers1987, scuttlebutt2008, plumtree2007, memberlist, karp2000, bailey1975]
  run: repro run joining/missed
- id: agreement
  question: Can all members agree on one list?
  answer: >-
    Gossip lets lists differ for a while. Rapid changes the list by consensus: its members see the same few lists, and every
    change involves all of them. Alternatively, a few servers keep the list for everybody.
  papers: [rapid2018, zookeeper2010, raft2014, flp1985, chandra1996]
  run: repro run detectors/forming --verbose
- id: large-groups
  question: How large can a cluster be?
  answer: >-
    The load of a member does not grow with the cluster, except for its list and for comparing whole lists. Some of Consul's users run
    tens of thousands, although [HashiCorp recommends smaller pools](../../RFC.md#what-still-breaks). Beyond that, each member can keep a partial membership list.
  papers: [memberlist, currey2019, hyparview2007]
  run: repro run swim2002/fig2 --verbose
- id: nearest
  question: How do I find the nearest server without measuring them all?
  answer: >-
    Give each host coordinates, so that distances predict round-trip times. A host needs to measure about 32 others to find its position.
  papers: [vivaldi2004, gnp2002, meridian2005, king2002, serf]
  run: repro run vivaldi2004/neighbours --verbose
- id: trust-coordinates
  question: How far can I trust these coordinates?
  answer: >-
    Far enough to choose a nearby server, not to predict a single round-trip time. For most pairs a detour is faster than the direct path, which coordinates can't represent. In the wild the median error was 26%.
  papers: [ledlie2007, ledlie2006, lee2006, wang2007]
  run: repro run ledlie2007/... --verbose
- id: liars
  question: What if some members lie?
  answer: >-
    SWIM and Vivaldi believe what they are told. If 5% of hosts lie about their coordinates, everybody's error is 3 to 5 times
    as large. Rejecting outliers helps, but lies that grow slowly have beaten such filters. Encryption stops outsiders, but not malicious members.
  # results: attacks2006/disorder.harm-synthetic attacks2006/lure.harm-wondernetwork
  papers: [zage2007, becker2011, newton2012, kaafar2006, frogboiling2011, fireflies2006]
  run: repro run attacks2006/... --verbose
- id: running-it
  question: What did practice add to the papers?
  answer: >-
    Gossip between probes, comparing whole lists, probes over TCP, and a way back for members declared dead. One addition
    weakens Lifeguard: memberlist can count a suspicion that it copies from a peer's list as an independent confirmation.
  papers: [memberlist, serf, ringpop, swiftcluster2020, habitat, lifeguard2018]
  run: repro run agreement/...
- id: operators
  question: I run Consul or Serf. What explains what I see?
  answer: >-
    An overloaded member flaps, and Lifeguard helps prevent it from declaring healthy members dead. A new member can be missing from some lists
    until the next push/pull. A member that nobody can use stays in the cluster while it answers pings. The
    [troubleshooting guide](../../docs/troubleshoot-a-cluster.md) says what to do.
  papers: [lifeguard2018, serf, demers1987, grayfailure2017]
  run: repro run incidents/overloaded
