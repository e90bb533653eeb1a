//go:build linux

// Command realnet measures the scenarios of the experiment agreement/real-network on the Linux kernel's network stack.
// It needs root, iproute2, and nftables, and prints one JSON object per run.
//
//	realnet                   # every scenario, six times (about 25 minutes)
//	realnet -runs 1 kill      # one short scenario
//
// Each member is a process in its own network namespace. A bridge in another namespace connects them and injects the
// faults. The namespaces have no names and no link to the host's network, and the kernel removes them when realnet exits.
// It runs eight clusters at a time beside one without faults, and repeats a batch if that control misses an ack.
package main
