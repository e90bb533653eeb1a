# The stages of the course; stage.go explains the keys. Scenes and bounds were fitted to the right and wrong
# designs in designs_test.go and rfc_test.go. After a change, run those tests, and bring the lessons up to date.

- name: 1-heartbeats
  title: Detect a crash
  ours: &swim # with the numbers that the lessons suggest
    {protocol: swim, ping_timeout: 500ms, ping_req_members: 3, fixed_retransmit_limit: 15, suspicion: false, stop_when_excluded: false}
  scenes:
    - story: One of 5 members crashes.
      members: 5
      duration: 40s
      network: &network {latency: {uniform: [5ms, 40ms]}}
      faults: [{at: 10300ms, crash: {ids: [3]}}]
    - story: One of 5 members crashes before anybody has heard from it.
      members: 5
      duration: 30s
      network: {<<: *network, rules: [{from: {ids: [0]}, block: everything}]}
      faults: [{at: 1ms, crash: {ids: [0]}}]
  promises:
    - &everybody-learns
      says: Every member detects a crash within BOUND
      measure: last_verdict
      bound: 20
      unit: s
      hint: >-
        A crashed member sends nothing, so you need a timer to detect it. Timers fire only once, so set the next one each
        time. If you have never heard from a member, measure its silence from startup.
    - &nobody-accused
      says: No running member is suspected or declared dead
      measure: accusations
      hint: >-
        Messages take 5 to 40 ms, so heartbeats don't arrive at even intervals. Make the timeout well above the heartbeat
        interval, and allow the same time for the first heartbeat.

- name: 2-ping
  title: Probe one member per second
  ours: *swim
  scenes:
    - story: 24 members run quietly for 10 s, and then six crash, one by one.
      members: 24
      duration: 40s
      network: *network
      faults:
        - {at: 10000ms, crash: {ids: [17]}}
        - {at: 11300ms, crash: {ids: [4]}}
        - {at: 12700ms, crash: {ids: [23]}}
        - {at: 14100ms, crash: {ids: [9]}}
        - {at: 15500ms, crash: {ids: [0]}}
        - {at: 16900ms, crash: {ids: [12]}}
    - story: One of 6 members crashes after it has answered pings from all of the others.
      members: 6
      duration: 65s
      network: *network
      faults: [{at: 40300ms, crash: {ids: [2]}}]
  promises:
    - says: Before any crash, a member averages at most BOUND messages per second
      measure: quiet_load
      seeds: [1]
      bound: 3
      hint: >-
        Replace the heartbeats with one ping per second. A ping and its ack are two messages, whatever the size of the
        cluster.
    - says: Before any crash, nobody sends over BOUND messages in one second
      measure: quiet_burst
      seeds: [1]
      bound: 12
      hint: >-
        Ping one member at a time, in a shuffled order. If all members use the same order, one target has to answer them
        all at once.
    - says: On average, the first member detects a crash within BOUND
      measure: first_notice
      seeds: [1]
      bound: 4
      unit: s
      hint: >-
        Ping a different member every second, and decide at the end of that second whether the probe failed.
    - &somebody-declares
      says: Each crashed member is declared dead within BOUND
      measure: first_verdict
      seeds: [1]
      bound: 20
      unit: s
      hint: >-
        Check that every member can be chosen as a target, including the first and the last, and that you keep probing
        after a probe fails.
    - <<: *nobody-accused
      hint: >-
        An ack can take 80 ms to arrive. Check that each timeout looks at its own probe instead of the next one, and that
        you removed the heartbeat timeout.
    - <<: *somebody-declares
      says: A member that used to answer is declared dead within BOUND
      seeds: [2]
      hint: >-
        An earlier ack says nothing about the current probe. If you keep a flag that records an ack, clear it when a probe
        starts, or track acks by sequence number.

- name: 3-helpers
  title: Probe indirectly
  ours: *swim
  scenes:
    - story: Among 8 members, member 0 can't exchange messages with members 1 and 2.
      members: 8
      duration: 60s
      network: {<<: *network, rules: [{from: {ids: [0]}, to: {ids: [1, 2]}, both_ways: true, block: everything}]}
    - story: One of 8 members crashes.
      members: 8
      duration: 28s
      network: *network
      faults: [{at: 4300ms, crash: {ids: [5]}}]
  promises:
    - <<: *nobody-accused
      hint: >-
        Other members can still reach the target. Ask three of them, since their links may be broken too. Allow 160 ms for
        the forwarded ack, and accept it even though its sender isn't the target. It must carry the sequence number of the
        ping-req, and a member may be relaying several probes at once.
    - <<: *somebody-declares
      seeds: [2]
      hint: >-
        An indirect prober must only forward an ack that it received from the target. An ack only counts for the probe
        that it answers.
    - &load
      says: A member averages at most BOUND messages per second, besides gossip
      measure: load
      bound: 5
      hint: >-
        Each indirect probe costs up to four messages. Only send ping-reqs when the direct ack is overdue.

- name: 4-gossip
  title: Spread updates by gossip
  ours: *swim
  scenes:
    - story: Four of 32 members crash, and then nothing else fails.
      members: 32
      duration: 60s
      network: *network
      faults:
        - {at: 4000ms, crash: {ids: [21]}}
        - {at: 7300ms, crash: {ids: [6]}}
        - {at: 10600ms, crash: {ids: [30]}}
        - {at: 13900ms, crash: {ids: [0]}}
  promises:
    - <<: *everybody-learns
      hint: >-
        Attach each update to about 15 of your pings and acks. When you receive an update, declare that member dead.
    - says: On average, news of a crash reaches every member within BOUND
      measure: spreading
      bound: 7
      unit: s
      hint: >-
        Forward the updates that you receive, as well as those from your own probes. Attach them to acks as well as pings.
    - says: "Gossip stops: messages end up at most BOUND words longer"
      measure: growth
      bound: 0.5
      hint: >-
        Count how many times you have sent each update, and stop at a limit. Don't reset the count when you receive the
        same update again.
    - &small
      says: At the end, messages average at most BOUND
      measure: bytes
      bound: 400
      unit: bytes
      hint: >-
        Send only what has changed. The whole membership list grows with the cluster.
    - <<: *load
      bound: 3.5
      hint: >-
        Piggyback updates on the messages that you already send, and keep to one probe per second. If you use a separate
        gossip timer, it must send each update about 15 times, and send nothing while there is no news.
    - says: Nobody sends over BOUND messages in one second
      measure: burst
      bound: 28
      hint: >-
        Don't send to every member at once. Use only a few indirect probers, and let gossip spread the news.
    - <<: *nobody-accused
      hint: >-
        This scenario loses no messages. Check that an update identifies the crashed member instead of the sender, and
        that course/3 still passes.

- name: 5-suspicion
  title: Let suspects refute
  ours: &suspecting {<<: *swim, suspicion: true, fixed_suspicion_timeout: 8s}
  scenes:
    - story: 12 members lose 10% of their messages, and one crashes.
      members: 12
      duration: 50s
      network: {<<: *network, loss: 10%}
      faults: [{at: 25300ms, crash: {ids: [7]}}]
    - &no-helper
      story: For 40 s, members 0 and 1 of 8 cannot reach each other, and no other member can reach both of them.
      members: 8
      duration: 52s
      network: *network
      faults:
        - {at: 0s, rule: {from: {ids: [0]}, to: {ids: [1, 2, 3, 4]}, both_ways: true, block: everything, for: 40s}}
        - {at: 0s, rule: {from: {ids: [1]}, to: {ids: [5, 6, 7]}, both_ways: true, block: everything, for: 40s}}
    - story: For 14 s, messages from member 2 of 7 are delayed by 1.1 s, so it and the others repeatedly suspect each other.
      members: 7
      duration: 30s
      network: *network
      faults: [{at: 2s, rule: {from: {ids: [2]}, delay: 1100ms, for: 14s}}]
    - story: Member 2 of 5 responds late for a while, and then crashes. Its old refutations reach member 0 much later.
      members: 5
      duration: 45s
      network: *network
      faults:
        - {at: 0s, rule: {from: {ids: [2]}, delay: 1100ms, for: 6s}}
        - {at: 2s, rule: {from: {ids: [2]}, to: {ids: [0]}, delay: 32s, for: 5s}}
        - {at: 14s, crash: {ids: [2]}}
    # Member 1 stops receiving first, so its delayed messages can't hold an incarnation that is new to member 0.
    - story: Member 1 of 2 refutes a suspicion, and later crashes. Copies of that refutation arrive during the next suspicion.
      members: 2
      duration: 16s
      network: *network
      faults:
        - {at: 2s, rule: {from: {ids: [1]}, delay: 1100ms, for: 1100ms}}
        - {at: 6s, rule: {from: {ids: [0]}, block: everything, for: 10s}}
        - {at: 8s, rule: {from: {ids: [1]}, delay: 2500ms, for: 3s}}
        - {at: 10s, crash: {ids: [1]}}
    # A pause raises only the incarnation of the paused member, unlike a delay, which makes everyone suspect everyone.
    - story: Member 2 of 5 pauses briefly several times, and refutes each suspicion. At 40 s it crashes.
      members: 5
      duration: 62s
      network: *network
      faults:
        - {at: 1s, pause: &short {ids: [2], for: 2s}}
        - {at: 7s, pause: *short}
        - {at: 13s, pause: *short}
        - {at: 19s, pause: *short}
        - {at: 25s, pause: *short}
        - {at: 31s, pause: *short}
        - {at: 40s, crash: {ids: [2]}}
    # The last two scenes repeat the tests of scenes 3 and 5 for members with a gossip timer, which refute much sooner.
    - story: For a minute, messages from member 2 of 3 are delayed by 1.1 s, so the others suspect it again and again.
      members: 3
      duration: 62s
      network: *network
      faults: [{at: 2s, rule: {from: {ids: [2]}, delay: 1100ms, for: 60s}}]
    - story: Member 1 of 2 refutes a suspicion, and crashes soon afterward. Some copies of that refutation arrive late.
      members: 2
      duration: 16s
      network: *network
      faults:
        - {at: 2s, rule: {from: {ids: [1]}, delay: 1100ms, for: 1100ms}}
        - {at: 4500ms, rule: {from: {ids: [0]}, block: everything, for: 12s}}
        - {at: 4500ms, rule: {from: {ids: [1]}, duplicate: 100%, reorder: 50%, reorder_delay: 4s, for: 3s}}
        - {at: 7500ms, crash: {ids: [1]}}
  promises:
    - says: Packet loss gets no running member declared dead
      measure: verdicts
      seeds: [1]
      hint: >-
        Suspect the member first, gossip that, and wait about 8 s. The suspect must refute with a higher incarnation, and
        every member must accept and forward the refutation. Old gossip must not bring the suspicion back.
    - &refutes
      says: A member that only gossip can reach isn't declared dead
      measure: verdicts
      seeds: [2]
      hint: >-
        Retrying can't help in this scenario. Gossip has to carry the suspicion to the suspect, and the refutation all the
        way back. The refutation must have a higher incarnation, and make that suspicion's timer harmless.
    - says: Repeated suspicions get no running member declared dead
      measure: verdicts
      seeds: [3, 7]
      hint: >-
        Check when the timer that caused this was set. A timer must only end the suspicion that started it, so put the
        incarnation in its body. A suspicion that follows a refutation needs a new timer.
    - says: No suspicion remains after the network recovers
      measure: open_suspicions
      seeds: [2, 3]
      hint: >-
        Call say with "alive" when you accept a refutation. The grader only knows the states that you report.
    - <<: *everybody-learns
      seeds: [1]
      hint: >-
        When a suspicion times out, declare the member dead and gossip that. Don't restart the timer when you hear the
        same suspicion again. A suspicion must carry the suspect's incarnation from your list, not your own.
    - <<: *everybody-learns
      says: A crashed member stays dead after BOUND, despite late messages
      seeds: [4]
      hint: >-
        A delayed message doesn't prove that its sender is still running. Alive only overrides suspect or dead at a higher
        incarnation. Also check that a suspicion carries the suspect's incarnation, not your own.
    - <<: *load
      bound: 8
      seeds: [1]
      hint: >-
        Piggyback suspicions and refutations like any other update. Keep to one probe per second and three indirect
        probers.
    - says: An old refutation doesn't clear a new suspicion
      measure: revivals
      seeds: [5, 8]
      hint: >-
        At the same incarnation, suspect beats alive. Receiving a message from the suspect isn't a refutation either,
        because the message may have been sent before the crash.
    - <<: *everybody-learns
      says: A crash after a refutation is detected within BOUND
      seeds: [6]
      hint: >-
        Each refutation raises the member's incarnation. Suspect it and declare it dead at the incarnation in your
        list, not at 0 or at your own. Keep probing a member after it refutes.
    # This leaves out scene 1, whose packet loss never ends.
    - &aftermath
      says: Afterward, lists settle and no crashed member lingers
      measure: aftermath
      rules: [removes, settles]
      seeds: [2, 3, 4, 5, 6, 7, 8]
      hint: >-
        Every suspicion must end, with a refutation or with a timeout. An update that doesn't win must not cancel or restart
        the timer. When the timer fires, declare the member dead at the incarnation that your list has for it.

- name: 6-lifeguard
  title: Tolerate slow members
  ours: {<<: *suspecting, fixed_suspicion_timeout: 6s, lifeguard: {lha_suspicion: true, lha_probe: true, buddy: true}}
  scenes:
    - story: From 3 s on, for 30 s, the messages of member 4 of 6 wait in its queues, while its timers keep firing.
      members: 6
      duration: 25s
      network: *network
      faults: [{at: 2930ms, slow: {ids: [4], blocked: 30s, normal: 1s, for: 30s}}]
    - story: Five of 14 members crash, one by one.
      members: 14
      duration: 36s
      network: *network
      faults:
        - {at: 1300ms, crash: {ids: [11]}}
        - {at: 4100ms, crash: {ids: [3]}}
        - {at: 6900ms, crash: {ids: [8]}}
        - {at: 9700ms, crash: {ids: [0]}}
        - {at: 12500ms, crash: {ids: [6]}}
    - story: Members 0 and 1 are partitioned from the other six. Each side may declare the other dead.
      members: 8
      duration: 100s
      network: *network
      faults: [{at: 2s, partition: {ids: [0, 1]}}]
      sides: [[0, 1], [2, 3, 4, 5, 6, 7]]
    - story: One of 2 members crashes, so nobody can confirm the suspicion.
      members: 2
      duration: 100s
      network: *network
      faults: [{at: 2300ms, crash: {ids: [1]}}]
    - *no-helper
    - story: Member 5 of 6 crashes, and 1 to 4 start 6 s late. They hear of the suspicion before their own probes fail.
      members: 6
      duration: 30s
      network: *network
      faults: [{at: 1ms, crash: {ids: [5]}}, {at: 1ms, pause: {ids: [1, 2, 3, 4], for: 6s}}]
    - story: >-
        Member 5 of 6 pauses for 21 s. The clocks of members 1 to 4 have almost stopped, so they answer messages and
        forward gossip, but never probe. Only member 0's probes fail.
      members: 6
      duration: 23s
      network: *network
      faults:
        - {at: 1s, clock: &stopped {ids: [1, 2, 3, 4], speed: 0.001}}
        - {at: 2s, pause: {ids: [5], for: 21s}}
    - story: >-
        Member 5 of 6 pauses briefly several times, and refutes each suspicion. At 42 s it pauses for 19 s. By then the
        clocks of members 1 to 4 have almost stopped, so only member 0's probes fail.
      members: 6
      duration: 61s
      from: 42s
      network: *network
      faults:
        - {at: 1s, pause: &brief {ids: [5], for: 3s}}
        - {at: 7s, pause: *brief}
        - {at: 13s, pause: *brief}
        - {at: 19s, pause: *brief}
        - {at: 25s, pause: *brief}
        - {at: 41s, clock: *stopped}
        - {at: 42s, pause: {ids: [5], for: 19s}}
  promises:
    - says: A slow member declares no healthy member dead
      measure: verdicts_on_healthy
      seeds: [1]
      hint: >-
        If nobody confirms your suspicion, you may be the slow member, so wait about 36 s. Your own failed probes make you
        one author, however many there are.
    - <<: *everybody-learns
      seeds: [2, 6]
      hint: >-
        Each confirmation must shorten the timeout, measured from the start of the suspicion. Keep probing suspects, and
        gossip each update that adds an author, including your own.
    - says: Six authors of a suspicion wait at most BOUND as long as two
      measure: haste
      bound: 80
      unit: "%"
      seeds: [3]
      hint: >-
        The timeout must shrink gradually with the number of authors, and two authors must not reach the minimum. Gossip
        delivers duplicates, so count distinct authors instead of messages.
    - <<: *somebody-declares
      says: Without confirmations, a member still detects a crash within BOUND
      bound: 90
      seeds: [4]
      hint: >-
        Confirmations shorten a suspicion, but they aren't required. Declare the member dead when the maximum timeout
        expires.
    - <<: *refutes
      seeds: [5]
      hint: >-
        Refutations must still work as in course/5. A refutation makes all of that suspicion's timers obsolete.
    - says: Crashes get no running member declared dead
      measure: verdicts
      seeds: [2]
      hint: >-
        Several suspicions overlap in this scenario. Each needs its own authors, start time and timers.
    - <<: *load
      bound: 8
      seeds: [2]
      hint: >-
        Gossip a confirmation like any other update, and only if it adds an author.
    - says: Gossip alone doesn't confirm a suspicion
      measure: verdicts
      seeds: [7]
      hint: >-
        A member only becomes an author when its own probe fails. When you receive or forward a suspicion, keep the author
        that the update names, instead of adding yourself or the sender. Count each author once.
    - says: A new suspicion starts with the full timeout
      measure: verdicts
      seeds: [8]
      hint: >-
        If the previous check fails too, fix that first. Otherwise, something is left over from an earlier suspicion. After
        a refutation, discard the authors and the start time, and ignore the old timers.
    # This leaves out the last two scenes, whose clocks never start again.
    - <<: *aftermath
      seeds: [1, 2, 3, 4, 5, 6]
      hint: >-
        A suspicion must always have a timer that can end it. A confirmation only shortens the timeout, so it must not
        change the suspicion's start time or incarnation. Keep probing all of the others after you remove a member.

- name: 7-vivaldi
  title: Predict round-trip times
  optional: true
  ours: {<<: *suspecting, coordinates: {preset: paper}}
  scenes:
    - story: 20 members run all over the world for 150 s. Members 0 to 3 have no link to members 4 to 7.
      members: 20
      duration: 150s
      network:
        dataset: synthetic-internet
        rules: [{from: {ids: [0, 1, 2, 3]}, to: {ids: [4, 5, 6, 7]}, both_ways: true, block: everything}]
      sides: [[0, 1, 2, 3], [4, 5, 6, 7]]
      asks: true
  promises:
    - says: The median error of the estimated RTTs is at most BOUND
      measure: estimates
      bound: 20
      unit: "%"
      hint: >-
        Move your point after every direct ack: away from the target if the RTT is greater than the distance, and toward
        it otherwise. If the two points are equal, pick a random direction. Return the full round-trip time in seconds.
    - says: For pairs without a link, the median error is at most BOUND
      measure: unmeasured_estimates
      bound: 40
      unit: "%"
      hint: >-
        These RTTs can't be measured, so they have to come from the coordinates. Don't use an ack from an indirect probe
        as a measurement.
    - <<: *small
      measure: all_bytes # with a point only on acks, large acks would be mistaken for lists
      bound: 600
      hint: >-
        Send only your own point and error. Each member remembers the point from every peer's latest direct ack.
    - <<: *load
      bound: 8
      hint: >-
        Your existing probes provide enough measurements. RTTs are longer in this stage, so wait 0.5 s before probing
        indirectly.
    - says: No running member is declared dead
      measure: verdicts
      hint: >-
        Distant indirect probers may answer too late, so suspicions and refutations must still work as in course/5.

- name: 8-joining
  title: Join a cluster and heal partitions
  ours: &healing {protocol: swim, preset: lan, fixed_suspicion_timeout: 6s, push_pull_interval: 10s, reconnect_interval: 10s}
  scenes:
    - story: Four new members join a cluster of 6 through member 0, one every 2 s.
      members: 6
      duration: 45s
      from: 8s
      network: *network
      faults: [{at: 2s, join: {members: 4, every: 2s}}]
    - story: Member 4 joins a cluster of 4, but its seed member receives nothing for the first 3 s.
      members: 4
      duration: 45s
      from: 5s
      network: *network
      faults:
        - {at: 1900ms, rule: {to: {ids: [0]}, block: everything, for: 3100ms}}
        - {at: 2s, join: {members: 1}}
    - story: From 2 s to 62 s, a partition separates members 0 to 3 from members 4 to 7.
      members: 8
      duration: 155s
      from: 62s
      network: *network
      faults: [{at: 2s, partition: {ids: [0, 1, 2, 3], for: 60s}}]
    - story: From 2 s to 52 s, member 5 of 6 is cut off. Meanwhile, member 4 crashes and member 6 joins.
      members: 6
      duration: 145s
      from: 52s
      network: *network
      faults:
        - {at: 2s, partition: {ids: [5], for: 50s}}
        - {at: 10s, crash: {ids: [4]}}
        - {at: 20s, join: {members: 1}}
    - story: Member 5 of 6 crashes. Member 6 joins after all of the others have declared member 5 dead.
      members: 6
      duration: 45s
      network: *network
      faults: [{at: 1s, crash: {ids: [5]}}, {at: 35s, join: {members: 1}}]
    - story: Member 4 joins a cluster of 4, and crashes at 35 s.
      members: 4
      duration: 80s
      network: *network
      faults: [{at: 2s, join: {members: 1}}, {at: 35s, crash: {ids: [4]}}]
    # The RFC's lists omit tombstones after 30 s, so this partition ends while they are recent. After a shorter one,
    # members would still be gossiping about them, and merge_verdicts couldn't tell that gossip from a list.
    - story: From 2 s to 32 s, a partition separates members 0 to 3 from members 4 to 7.
      members: 8
      duration: 60s
      from: 32s
      network: *network
      faults: [{at: 2s, partition: {ids: [0, 1, 2, 3], for: 30s}}]
  promises:
    - says: Every list is complete within BOUND of the last join
      measure: complete_lists
      bound: 30
      unit: s
      seeds: [1]
      hint: >-
        Exchange full membership lists with the seed member. When you hear that an unknown member is alive, add it, call
        say with "alive", and gossip the update.
    - says: A join that loses its first messages completes within BOUND
      measure: complete_lists
      bound: 30
      unit: s
      seeds: [2]
      hint: >-
        Send your join request to the seed member again every second until it replies.
    - says: Every list is complete within BOUND of a partition ending
      measure: complete_lists
      bound: 90
      unit: s
      seeds: [3, 4]
      hint: >-
        Regularly start a push/pull with a dead member, and answer members that you consider dead. Include dead members in
        the list, so that they find out and refute. Alive at a higher incarnation must override dead.
    - says: Healing gets no running member declared dead
      measure: verdicts
      seeds: [3]
      hint: >-
        The other side's list says that all of your neighbors are dead. Treat such an entry as a suspicion, so
        that the member has time to refute it.
    - says: A join doesn't bring a dead member back
      measure: revivals
      seeds: [5]
      hint: >-
        Send each member's state along with its number. Only an alive update adds a member that you have never heard of,
        so ignore a suspect or dead entry for it.
    - says: A member averages at most BOUND messages per second, besides gossip
      measure: load
      bound: 4.5
      seeds: [1, 3]
      hint: >-
        Push/pull is expensive, so only contact one live and one dead member about every 10 s. Stop retrying the join once
        the seed member has replied.
    - <<: *everybody-learns
      says: Every member detects a new member's crash within BOUND
      bound: 40
      seeds: [6]
      hint: >-
        Choose probe targets from your current membership list, not from the members that you knew at startup.
    - says: Merging lists gets running members declared dead at most BOUND times
      measure: merge_verdicts
      bound: 7
      seeds: [7]
      hint: >-
        The other side's list has recent tombstones for all of your neighbors. Merge a dead entry as a suspicion without an
        author, so that the member has time to refute it.
    - &aftermath-with-lists
      says: Afterward, lists agree and no crashed member lingers
      measure: aftermath
      rules: [removes, settles, agrees, heals]
      hint: >-
        A suspicion that comes from a list needs a timer too. Probe every member that you add, including one that returns
        from the dead, and don't let a list entry turn a dead member back into a suspect.

- name: 9-leaving
  title: Leave and restart
  ours: *healing
  exam: 50
  scenes:
    - story: Two of 8 members leave, at 3 s and at 12 s.
      members: 8
      duration: 35s
      network: *network
      faults: [{at: 3s, leave: {ids: [6]}}, {at: 12s, leave: {ids: [1]}}]
    - story: Member 2 of 6 refutes many suspicions, which raises its incarnation. It crashes at 45 s and restarts at 75 s.
      members: 6
      duration: 100s
      from: 75s
      network: *network
      faults:
        - {at: 1s, rule: {from: {ids: [2]}, delay: 1100ms, for: 40s}}
        - {at: 45s, restart: {ids: [2], down: 30s, same_name: true}}
    - story: Member 2 of 6 refutes a few suspicions. At 30 s it restarts so quickly that nobody notices, and at 36 s it leaves.
      members: 6
      duration: 58s
      network: *network
      faults:
        - {at: 1s, rule: {from: {ids: [2]}, delay: 1100ms, for: 10s}}
        - {at: 30s, restart: {ids: [2], down: 1ms, same_name: true}}
        - {at: 36s, leave: {ids: [2]}}
    - story: Member 5 joins a cluster of 5 and leaves at 14 s. Some gossip about its arrival reaches member 1 up to 30 s after that.
      members: 5
      duration: 45s
      from: 22s
      network: *network
      faults:
        - {at: 2s, join: {members: 1}}
        - {at: 2s, rule: {from: {ids: [0, 2]}, to: {ids: [1]}, delay: {uniform: [20s, 34s]}, for: 8s}}
        - {at: 14s, leave: {ids: [5]}}
    - story: In a rolling restart, each of 5 members leaves and comes back 5 s later. The last one is back at 47 s.
      members: 5
      duration: 72s
      from: 47s
      network: *network
      faults: [{at: 2s, restart: {members: 5, every: 10s, down: 5s, leave: true, same_name: true}}]
  promises:
    - says: Every member removes a leaving member within BOUND
      measure: leaves
      bound: 7
      unit: s
      seeds: [1]
      hint: >-
        On the leave event, gossip that you are leaving, and tell a few members right away. Don't refute that update when it
        comes back to you.
    - says: Every list is complete within BOUND of the last restart
      measure: complete_lists
      bound: 20
      unit: s
      seeds: [2, 5]
      hint: >-
        The cluster remembers your incarnation from before the restart. Find your own entry in the seed member's list, and
        refute it with that incarnation plus one. A member that left must be able to come back in the same way.
    - says: A leave after a quick restart takes effect within BOUND
      measure: leaves
      bound: 5 # correct members need under 3 s, and the lan settings detect a crash in about 6 s
      unit: s
      seeds: [3]
      hint: >-
        After a restart, the cluster may list you as alive at a higher incarnation than your own. Move past that
        incarnation, or your announcement that you are leaving will look outdated.
    - says: Old gossip doesn't bring back a member that left
      measure: revivals
      seeds: [4]
      hint: >-
        Keep a tombstone with the incarnation of each dead member. Without it, an old alive update looks like a new member
        joining.
    - <<: *aftermath-with-lists
      hint: >-
        A restarted member must be probed and suspected like any other, so clear whatever you kept about its earlier life,
        except the incarnation. A member that left must stay removed until it announces a higher incarnation.
