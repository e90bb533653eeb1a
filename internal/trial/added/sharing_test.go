package added

import (
	"reflect"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
)

type gear struct {
	turns int //lint:ignore U1000 the analyzed source uses it
	teeth []int
}

type gearbox struct {
	gear *gear
	all  []*gear
}

// gearboxSource is a program whose layer runs the statements in body.
func gearboxSource(body string) fstest.MapFS {
	return fstest.MapFS{"main.go": {Data: []byte(`package added
type gear struct { turns int; teeth []int }
type gearbox struct { gear *gear; all []*gear }
type state struct { current *gear }
func (g *gear) turn() { g.turns++ }
func (g *gear) size() int { return len(g.teeth) }
func (k *gearbox) first() *gear { return k.gear }
func (k *gearbox) init() { k.gear.turns = 0 }
func reset(list []int) { list[0] = 0 }
func sum(list []int) (n int) { for _, v := range list { n += v }; return n }
func defaults() (k gearbox) { k.gear.teeth[0] = 1; return k }
func main() { run(defaults(), layer) }
func layer(k *gearbox) {` + body + `}`)}}
}

func TestFieldIsReadOnlyUnlessItsDataMayBeWritten(t *testing.T) {
	for body, readOnly := range map[string]bool{
		"if k.gear == low {}":                              true,
		"switch k.gear { case low: }":                      true,
		"name := names[k.gear]":                            true,
		"k.gear = low":                                     true,
		"use(k.gear.size(), sum(k.gear.teeth[1:]))":        true,
		"g := k.first(); use(g.teeth[g.turns])":            true,
		"g := *k.gear; g.turns++":                          true,
		"own := slices.Clone(k.gear.teeth); own[0]++":      true,
		"s := state{current: k.gear}; s.current.size()":    true,
		"s := state{current: k.gear}; s.current.turn()":    false,
		"s := state{k.gear}; s.current.turn()":             false,
		"k.init()":                                         false,
		"k.gear.turns++":                                   false,
		"*k.gear = gear{}":                                 false,
		"g := *k.gear; g.teeth[0]++":                       false,
		"k.first().turn()":                                 false,
		"later(k.gear.turn)":                               false,
		"var p = &k.gear.turns; go func() { *p = 1 }()":    false,
		"reset(k.gear.teeth[1:])":                          false,
		"use(append(k.gear.teeth[:0], 1))":                 false,
		"copy(own, k.gear.teeth)":                          true,
		"copy(k.gear.teeth, own)":                          false,
		"clear(k.gear.teeth)":                              false,
		"sort.Ints(k.gear.teeth)":                          false,
		"func() (g *gear) { g = k.gear; return }().turn()": false,
	} {
		use := indexSource(gearboxSource("k.first();"+body), true).findUse("gear", reflect.TypeFor[*gear](), []string{"main", "init"})
		assert.Equal(t, readOnly, use.isReadOnly(), body)
	}
}

func TestReadOnlyFieldSeesWritesThroughAnotherField(t *testing.T) {
	var warnings strings.Builder
	defer UseSource(gearboxSource("k.first().turn(); use(k.all[0].turns)"), true, &warnings)()
	low := &gear{}

	own := freshForMember(gearbox{low, []*gear{low}})

	assert.NotSame(t, low, own.gear)
	assert.Same(t, own.gear, own.all[0])
	assert.Empty(t, warnings.String())
}

func TestRiskyCopyWarnsOnceAndNamesTheField(t *testing.T) {
	for body, advice := range map[string]string{
		"if k.first() == low { k.gear.turn() }": "compare a name or a number",
		"other.IsLow(k.first())":                "compare a name or a number",
		"k.first().teeth[0]++":                  "package variable",
	} {
		var warnings strings.Builder
		restore := UseSource(gearboxSource(body), true, &warnings)
		for range 2 {
			freshForMember(gearbox{gear: &gear{teeth: make([]int, largeCopy/4)}})
		}
		restore()
		assert.Equal(t, 1, strings.Count(warnings.String(), "gearbox.gear"), body)
		assert.Contains(t, warnings.String(), advice, body)
	}
}

func TestWriteUnderAnotherNameIsNoticed(t *testing.T) {
	for _, body := range []string{
		"type wrapper struct{ *gear }; w := wrapper{gear: k.gear}; w.turns++",
		"type wrapper struct{ *gear }; var w wrapper; w.gear = k.gear; w.turn()",
		"type byName map[string]*gear; m := byName{current: k.gear}; m[current].turn()",
		"m := []map[string]*gear{{current: k.gear}}; m[0][current].turn()",
		"type report struct{ Counts []int }; other.Histogram{Counts: k.gear.teeth}.Add(1)",
		"type report struct{ Counts []int }; h := other.New(); h.Counts = k.gear.teeth; h.Add(1)",
		"sum := func(list []int) { list[0]++ }; sum(k.gear.teeth)",
		"apply(func(sum func([]int)) { sum(k.gear.teeth) })",
		"type hooks struct{ sum func([]int) }; newHooks().sum(k.gear.teeth)",
		"active[k.gear] = true; for g := range active { g.turn() }",
		"for g := range map[*gear]bool{k.gear: true} { g.turn() }",
	} {
		use := indexSource(gearboxSource("k.first();"+body), true).findUse("gear", reflect.TypeFor[*gear](), []string{"main", "init"})
		assert.False(t, use.isReadOnly(), body)
	}
}

func TestFieldIsCopiedIfCodeOutsideTheSourceMayWriteIt(t *testing.T) {
	type settings struct {
		Seen map[string]int `key:"-"`
	}
	const declaration = "; type settings struct{ Seen map[string]int }; "
	for source, shared := range map[string]bool{
		"package added" + declaration + "func layer(k *settings) { use(k.Seen[name]) }":       true,
		"package added" + declaration + "func layer(k *settings) { json.Unmarshal(data, k) }": false,
		"package unrelated" + declaration:                                                     false,
	} {
		restore := UseSource(fstest.MapFS{"main.go": {Data: []byte(source)}}, true, &strings.Builder{})
		defaults := settings{map[string]int{}}
		freshForMember(defaults).Seen["a"]++
		restore()
		assert.Equal(t, shared, len(defaults.Seen) > 0, source)
	}
}
