package live

// To work with memberlist and Serf, a member follows these rules, which aren't in the papers:
//
//   - Start at incarnation 1, because memberlist silently ignores incarnation 0.
//   - Increment the incarnation when tags change, and refute any alive message about yourself that has different
//     metadata.
//   - Reject and report a new address for a known name, unless that member has left or has been dead long enough.
//   - Forward IPv4 addresses unchanged, because memberlist treats the 4-byte and 16-byte encodings as different
//     addresses.
//   - Match acks by sequence number, because they don't identify their sender.
//   - Name yourself in a ping, because memberlist can't ack it otherwise if RequireNodeNames is set.
//   - Send Serf's leave intent before leaving, or Serf reports a failure.
//   - Stop reconnecting after a force-leave, recover missed user events through syncs, acknowledge queries, and follow
//     key changes.
//
// A dead member normally needs a higher incarnation number to rejoin. memberlist waives this if it allows the member
// to change address, or has forgotten the member (after at least 30 s). This package waives it too, but only after the
// member acks a ping, and doesn't gossip that the member was dead. It also rejects Serf logical clock values more than
// 2³² ahead of its own.
