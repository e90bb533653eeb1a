package rfcrules

// The rules in RFC.md's section "Local health".

// score changes the health score within its bounds.
func (m *member) score(change int) {
	if m.guard.LHAProbe {
		m.health = min(max(m.health+change, 0), m.guard.S)
	}
}

// Only the events in the RFC's table change the health score.
func (m *member) healthChangesOnlyAsListed() {
	m.require(m.policy.Health().Score() == m.health, "health score %d, not %d", m.policy.Health().Score(), m.health)
}
