# Works that we have not read in full, by the names under which notes cite them. The keys are those of a note.
# After a change, write BIBLIOGRAPHY.md with: go test ./internal/publish/literature -write

alfatafta2020:
  title: Toward a Generic Fault Tolerance Technique for Partial Network Partitioning
  short: Partial partitions
  authors: "M. Alfatafta, B. Alkhatib, A. Alquraan, S. Al-Kiswany"
  venue: OSDI
  year: 2020
  link: "https://www.usenix.org/conference/osdi20/presentation/alfatafta"
  topic: failure detection
  idea: Systems can lose data when two nodes can't reach each other but a third reaches both, so route packets through the third.
  known: abstract

bailey1975:
  title: The Mathematical Theory of Infectious Diseases and Its Applications
  short: Epidemic curve
  authors: N. T. J. Bailey
  venue: book
  year: 1975
  topic: gossip
  idea: An epidemic grows along an S-shaped curve, by which SWIM predicts how its updates spread.
  known: "SWIM's account"
  experiments: [swim2002/infection]

bertier2002:
  title: Implementation and Performance Evaluation of an Adaptable Failure Detector
  short: Adaptable detector
  authors: "M. Bertier, O. Marin, P. Sens"
  venue: DSN
  year: 2002
  link: "https://hal.science/hal-01544787v1"
  topic: failure detection
  idea: Estimate when the next heartbeat should arrive, and add a margin that follows the delays, as TCP does.
  known: "abstract, others' accounts"
  cites: [chandra1996, chen2000]

cassandra2022:
  title: "CEP-21: Transactional Cluster Metadata"
  short: "Cassandra's log"
  authors: The Cassandra project
  venue: design proposal
  year: 2022
  link: "https://cwiki.apache.org/confluence/display/CASSANDRA/CEP-21%3A+Transactional+Cluster+Metadata"
  topic: practice
  idea: Move membership changes from gossip to a consensus log, so that all nodes apply them in the same order.
  known: "introduction, others' accounts"

chen2000:
  title: On the Quality of Service of Failure Detectors
  short: Service quality
  authors: "W. Chen, S. Toueg, M. K. Aguilera"
  venue: DSN
  year: 2000
  link: "https://doi.org/10.1109/TC.2002.1004595"
  topic: failure detection
  idea: Rate a detector by detection time and by the frequency and length of its mistakes, and compute its timeout from such goals.
  known: others' notes
  cites: [chandra1996]
  experiments: [detectors/chen, detectors/steady]
  rfcs: [9]

corrosion2025:
  title: Corrosion
  short: Corrosion
  authors: Fly.io
  venue: software
  year: 2025
  link: "https://github.com/superfly/corrosion"
  topic: practice
  idea: Replace Consul's central catalog with a database on every host, using gossip for changes and SWIM for membership.
  known: "the project's README, others' accounts"
  cites: [swim2002]

cox2003:
  title: "Practical, Distributed Network Coordinates"
  short: "Vivaldi, first version"
  authors: "R. Cox, F. Dabek, F. Kaashoek, J. Li, R. Morris"
  venue: HotNets
  year: 2003
  link: "http://www.news.cs.nyu.edu/~jinyang/pub/hotnets03.pdf"
  topic: coordinates
  idea: Vivaldi's springs, with a step that shrinks with a host's age and not with its error.
  known: "abstract, code"

falcon2011:
  title: Detecting Failures in Distributed Systems with the Falcon Spy Network
  short: Falcon
  authors: "J. B. Leners, H. Wu, W.-L. Hung, M. K. Aguilera, M. Walfish"
  venue: SOSP
  year: 2011
  link: "http://www.cs.utexas.edu/lasr/paper.php?uid=11"
  topic: failure detection
  idea: A spy in each layer of a machine reports failures, and kills a part if that is needed to make the report true.
  known: "abstract, others' accounts"

fireflies2006:
  title: "Fireflies: Scalable Support for Intrusion-Tolerant Network Overlays"
  short: Fireflies
  authors: "H. Johansen, A. Allavena, R. van Renesse"
  venue: EuroSys
  year: 2006
  link: "https://www.cs.cornell.edu/home/rvr/papers/Fireflies.pdf"
  topic: membership
  idea: Each member has enough monitors that a malicious majority is unlikely, and suspects can refute.
  known: "abstract, slides"
  cites: [demers1987, vanrenesse1998]

frogboiling2011:
  title: "The Frog-Boiling Attack: Limitations of Secure Network Coordinate Systems"
  short: Frog boiling
  authors: "E. Chan-Tin, V. Heorhiadi, N. Hopper, Y. Kim"
  venue: ACM Transactions on Information and System Security
  year: 2011
  link: "https://dl.acm.org/doi/10.1145/2043621.2043627"
  topic: attacks
  idea: Lies that grow in small steps get past outlier detection, trusted hosts and votes.
  known: abstract
  cites: [zage2007]

fu2019:
  title: A Skewness-Aware Matrix Factorization Approach for Mesh-Structured Cloud Services
  short: Skewed latencies
  authors: "Y. Fu, D. Li, P. Barlet-Ros, C. Huang, Z. Huang, S. Shen, H. Su"
  venue: IEEE/ACM Transactions on Networking
  year: 2019
  link: "https://doi.org/10.1109/TNET.2019.2923815"
  topic: coordinates
  idea: Predict each round-trip time from its own choice of a matrix's rank-one factors, which beats Vivaldi on three datasets.
  known: "paper, in part"
  cites: [vivaldi2004, zhu2017]
  experiments: [fu2019]

gnp2002:
  title: Predicting Internet Network Distance with Coordinates-Based Approaches
  short: GNP
  authors: "T. S. E. Ng, H. Zhang"
  venue: INFOCOM
  year: 2002
  link: "https://ieeexplore.ieee.org/document/1019258"
  topic: coordinates
  idea: A few landmarks place themselves on a map, and each other host finds its place by measuring them.
  known: abstract
  experiments: [vivaldi2004/landmarks]
  rfcs: [5]

gupta2001:
  title: On Scalable and Efficient Distributed Failure Detectors
  short: Optimal load
  authors: "I. Gupta, T. D. Chandra, G. Goldszmidt"
  venue: PODC
  year: 2001
  link: "https://doi.org/10.1145/383962.384010"
  topic: failure detection
  idea: For a given speed and accuracy, the minimum load on a member does not grow with the cluster; random probes come within a constant factor.
  known: abstract
  cites: [vanrenesse1998, chandra1996, chen2000]
  experiments: [detectors/compare]

kaafar2006:
  title: "Virtual Networks under Attack: Disrupting Internet Coordinate Systems"
  short: Attacks
  authors: "M. A. Kaafar, L. Mathy, T. Turletti, W. Dabbous"
  venue: CoNEXT
  year: 2006
  link: "http://eprints.lancs.ac.uk/2540/"
  topic: attacks
  idea: Hosts that report false coordinates and delay their answers can distort everybody's coordinates, or isolate one victim.
  known: abstract
  cites: [vivaldi2004]
  experiments: [attacks2006]

karp2000:
  title: Randomized Rumor Spreading
  short: Rumour spreading
  authors: "R. Karp, C. Schindelhauer, S. Shenker, B. Vöcking"
  venue: FOCS
  year: 2000
  link: "https://doi.org/10.1109/SFCS.2000.892324"
  topic: gossip
  idea: About n·ln ln n transmissions can bring a rumor to all n members, where plain pushing needs n·ln n.
  known: abstract

king2002:
  title: "King: Estimating Latency between Arbitrary Internet End Hosts"
  short: King
  authors: "K. P. Gummadi, S. Saroiu, S. D. Gribble"
  venue: IMW
  year: 2002
  link: "https://stefan.t8k2.com/publications/imw/2002/imw.html"
  topic: coordinates
  idea: Estimate the round-trip time between two hosts from the latency between their name servers. Vivaldi's 1,740 hosts were measured this way.
  known: abstract
  cites: [gnp2002]

ledlie2006:
  title: Stable and Accurate Network Coordinates
  short: Stable coordinates
  authors: "J. Ledlie, P. Pietzuch, M. Seltzer"
  venue: ICDCS
  year: 2006
  link: "https://dash.harvard.edu/handle/1/25686820"
  topic: coordinates
  idea: Take a low percentile of each peer's latest round-trip times, and show applications a new coordinate only after a real move.
  known: "abstract, others' notes"
  cites: [vivaldi2004]
  experiments: [ledlie2007/filters]
  rfcs: [5]

lee2006:
  title: On Suitability of Euclidean Embedding of Internet Hosts
  short: Euclidean embedding
  authors: "S. Lee, Z.-L. Zhang, S. Sahu, D. Saha"
  venue: SIGMETRICS
  year: 2006
  link: "https://doi.org/10.1145/1140103.1140296"
  topic: coordinates
  idea: More dimensions do not remove the error that detours cause, so give each host a correction term instead.
  known: abstract
  cites: [vivaldi2004, gnp2002]
  experiments: [ledlie2007/adjustment]

meridian2005:
  title: "Meridian: A Lightweight Network Location Service without Virtual Coordinates"
  short: Meridian
  authors: "B. Wong, A. Slivkins, E. G. Sirer"
  venue: SIGCOMM
  year: 2005
  link: "http://www.cs.cornell.edu/people/egs/meridian/"
  topic: coordinates
  idea: Find the host nearest to a target without a map, by passing the question to hosts that measure ever shorter round-trip times.
  known: abstract

orleans2020:
  title: Perform self-health checks before suspecting other nodes
  short: Orleans
  authors: The Orleans project
  venue: pull request
  year: 2020
  link: "https://github.com/dotnet/orleans/pull/6745"
  topic: practice
  idea: Add a health score like Lifeguard's to another failure detector, and count delays in the thread pool toward it.
  known: "discussion, in part"
  cites: [lifeguard2018]

pietzuch2005:
  title: Supporting Network Coordinates on PlanetLab
  short: Coordinates on PlanetLab
  authors: "P. Pietzuch, J. Ledlie, M. Seltzer"
  venue: WORLDS
  year: 2005
  link: "https://www.usenix.org/legacy/events/worlds05/tech/pietzuch.html"
  topic: coordinates
  idea: On real machines some round-trip times are far too long, so filter them before Vivaldi sees them.
  known: "paper, in part"

satzger2007:
  title: A New Adaptive Accrual Failure Detector for Dependable Distributed Systems
  short: Adaptive accrual
  authors: "B. Satzger, A. Pietzowski, W. Trumler, T. Ungerer"
  venue: SAC
  year: 2007
  link: "https://doi.org/10.1145/1244002.1244129"
  topic: failure detection
  idea: Assume no distribution of gaps between heartbeats, and count how many recent ones were shorter than the present silence.
  known: "others' accounts"

wang2007:
  title: Towards Network Triangle Inequality Violation Aware Distributed Systems
  short: Detours
  authors: "G. Wang, B. Zhang, T. S. E. Ng"
  venue: IMC
  year: 2007
  link: "https://doi.org/10.1145/1298306.1298331"
  topic: coordinates
  idea: Detours that beat the direct path mislead both Vivaldi and Meridian, and a host can be warned of such links.
  known: abstract
  cites: [vivaldi2004, meridian2005, lee2006, pietzuch2005]
