package judge

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestQuotedPercentageStillEqualsItsLevel(t *testing.T) {
	for text, want := range map[string]bool{"10%": true, "20%": false} {
		got, err := operate("==", 0.1, text)
		require.NoError(t, err)
		assert.Equal(t, want, got)
	}
}
