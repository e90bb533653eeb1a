package judge

import (
	"bytes"
	"encoding/json"
	"math"
	"slices"
)

// ForJSON returns a claim's number or list of numbers with nil for each infinite one, which JSON can't hold.
func ForJSON(value any) any {
	switch v := value.(type) {
	case float64:
		if math.IsInf(v, 0) {
			return nil
		}
	case []float64:
		if slices.ContainsFunc(v, func(x float64) bool { return math.IsInf(x, 0) }) {
			items := make([]any, len(v))
			for i, x := range v {
				items[i] = ForJSON(x)
			}
			return items
		}
	}
	return value
}

// MarshalJSON writes null for an unbounded end, and for a ratio whose denominator is 0.
func (c Claim) MarshalJSON() ([]byte, error) {
	type plain Claim
	c.Measured, c.Low, c.High = ForJSON(c.Measured), ForJSON(c.Low), ForJSON(c.High)
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false) // The caller's encoder decides.
	err := enc.Encode(plain(c))
	return b.Bytes(), err
}
