package added

import (
	"io"
	"os"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

func TestACopyOfKeysSharesOnlyWhatOtherPackagesHide(t *testing.T) {
	type keys struct {
		Lists     map[string][]int
		Low, High *int
		seen      map[int]int
		anything  any
		pair      [1][]int
		file      *os.File
		err       error
	}
	newKeys := func() keys {
		one := new(1)
		return keys{map[string][]int{"a": {1}}, one, one, map[int]int{}, []int{1}, [1][]int{{1}}, os.Stderr, io.EOF}
	}
	defaults := newKeys()

	own := fresh(defaults)

	assert.Equal(t, defaults, *own)
	own.Lists["a"][0], *own.Low, own.seen[1], own.anything.([]int)[0], own.pair[0][0] = 2, 2, 2, 2, 2
	assert.Equal(t, newKeys(), defaults)
	assert.Equal(t, 1, *own.High)
	assert.NoError(t, checkCopyable(defaults))
	assert.Same(t, os.Stderr, own.file)
	assert.Same(t, io.EOF, own.err)
}

func TestACopyOfKeysSharesWhatIsMadeForSharing(t *testing.T) {
	type logger struct{ sync.Mutex }
	type counter struct{ atomic.Int64 }
	type keys struct {
		log   *logger
		calls *counter
	}
	defaults := keys{&logger{}, &counter{}}

	own := fresh(defaults)

	assert.NoError(t, checkCopyable(defaults))
	assert.Same(t, defaults.log, own.log)
	assert.Same(t, defaults.calls, own.calls)
}

func TestAPointerThatNoDefinitionCanSetIsRejected(t *testing.T) {
	type zone struct{ next *zone }
	type common struct{ Gain *int }
	type keys struct {
		common
		Skipped any `key:"-"`
		home    *zone
		all     []*zone
		costs   map[*zone]int
		nested  struct{ Zone *zone }
	}
	east := &zone{}
	east.next = east
	assert.NoError(t, checkCopyable(keys{common: common{new(1)}, Skipped: []int{1}, all: []*zone{nil}}))
	for field, k := range map[string]keys{
		"Skipped": {Skipped: east}, "home": {home: east}, "all": {all: []*zone{east}}, "costs": {costs: map[*zone]int{east: 1}},
		"nested": {nested: struct{ Zone *zone }{east}},
	} {
		assert.ErrorContains(t, checkCopyable(k), "the settings field "+field+" holds a pointer")
		_, err := Register([]Addition{Layer("zoned", k, func(*keys, *swim.Env) (swim.Layer, error) { return swim.Layer{}, nil })}, "", nil)
		assert.ErrorContains(t, err, "layer zoned: the settings field "+field)
	}
}

func TestAPointerThatIsAddedAfterRegistrationIsRejected(t *testing.T) {
	type keys struct{ byName map[string]*int }
	defaults := keys{map[string]*int{}}
	_, err := Keys("here", true, defaults)
	require.NoError(t, err)
	defaults.byName["eu"] = new(1)
	_, err = Keys("here", true, defaults)
	assert.ErrorContains(t, err, "the settings field byName holds a pointer")
}

// prepared fills its fields in Check.
type prepared struct {
	Points bool `key:"points"`
	starts map[string]int
	pace   *int
}

func (p *prepared) Check() error {
	if p.starts = map[string]int{}; p.Points {
		p.pace = new(3)
	}
	return nil
}

func TestMembersShareNothingThatCheckPrepares(t *testing.T) {
	remove, err := Register([]Addition{Layer("prepared", prepared{}, func(p *prepared, _ *swim.Env) (swim.Layer, error) {
		p.starts["member"]++
		assert.Equal(t, 1, p.starts["member"])
		assert.Nil(t, p.pace)
		return swim.Layer{}, nil
	})}, "", nil)
	require.NoError(t, err)
	defer remove()

	newLayer, err := NewLayer(scenario.Layer{Name: "prepared"})
	require.NoError(t, err)
	for range 2 {
		_, err := newLayer(&swim.Env{})
		assert.NoError(t, err)
	}
	_, err = NewLayer(scenario.Layer{Name: "prepared", Keys: map[string]any{"points": true}})
	assert.ErrorContains(t, err, "the settings field pace holds a pointer")
}
