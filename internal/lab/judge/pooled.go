package judge

import "strings"

// labelPooled marks a measured claim or value that combines the values of axes added by --set.
// The definition doesn't know those axes, so none of its expressions can keep their values apart.
func (r *Evidence) labelPooled(c *Claim) {
	if c.Measured == nil {
		return
	}
	for _, axis := range r.Plan.AddedAxes() {
		c.PooledOver = append(c.PooledOver, axis.Key)
	}
	if c.PooledOver != nil {
		label := " (pooled over " + strings.Join(c.PooledOver, " and ") + ")"
		c.Statement, c.Reason = strings.TrimSpace(c.Statement+label), strings.TrimSpace(c.Reason+label)
	}
}
