package judge

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

func TestAMeasureThatAProtocolLacksHasNoSum(t *testing.T) {
	d, err := define.Parse("experiments/dice/wait.yaml", []byte(toy.Definition))
	require.NoError(t, err)
	r := Rehearse(d, nil)
	r.Plan.Cells[0].Spec.Measure = []string{"sixes"}
	sum, err := Compile("sum(wait)", d.Names())
	require.NoError(t, err)
	_, err = r.Evaluate([]int{1}, nil).Run(sum)
	require.NoError(t, err)
	lacking := r.Evaluate([]int{0}, nil)
	_, err = lacking.Run(sum)
	assert.ErrorAs(t, err, new(NoValue))

	wait, err := Compile("wait", d.Names())
	require.NoError(t, err)
	values, err := lacking.Distribution(wait)
	require.NoError(t, err, "a distribution is drawn without that line")
	assert.Empty(t, values.Values)
}
