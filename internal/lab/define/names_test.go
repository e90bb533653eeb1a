package define

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const named = "title: Names\nsystem: {protocol: swim}\nsweep: {members: [8, 16]}\ntrials: 2\nmeasure: [flaps]\n"

func TestValueStandsForItsExpression(t *testing.T) {
	d, err := Parse("names.yaml", []byte(named+`
values:
  - {id: twice, value: 2 * value("sum")}
  - {id: sum, value: mean(flaps) + 1}
tables: [{name: t, columns: [{label: value("sum"), value: value('sum')}]}]
figures: [{name: f, x: members, y: ['value("twice") / 2']}]
claims: [{id: c, statement: value("sum"), measured: 'value("sum") > mean(where(flaps, {members: "value(x)"}))'}]
`))
	require.NoError(t, err)
	assert.Equal(t, "2 * (mean(flaps) + 1)", d.Values[0].Value)
	assert.Equal(t, ColumnSpec{Label: `value("sum")`, Value: "mean(flaps) + 1"}, d.Tables[0].Columns[0])
	assert.Equal(t, "(2 * (mean(flaps) + 1)) / 2", d.Figures[0].Y[0].Value)
	assert.Equal(t, `(mean(flaps) + 1) > mean(where(flaps, {members: "value(x)"}))`, d.Claims[0].Measured)
	assert.True(t, d.Claims[0].IsHypothesis())
}

func TestAHypothesisCanBeRepeatedForEachValue(t *testing.T) {
	d, err := Parse("names.yaml", []byte(named+"claims: [{id: calm, each: members, statement: '{} are calm', measured: 'mean(where(flaps, {members: {}})) < 1'}]"))
	require.NoError(t, err)
	require.Len(t, d.Claims, 2)
	assert.Equal(t, "calm-16", d.Claims[1].ID)
	assert.Equal(t, "mean(where(flaps, {members: 16})) < 1", d.Claims[1].Measured)
}

func TestMistakesInNamesSayWhatToDo(t *testing.T) {
	const claim = "claims: [{id: c, statement: s, measured: mean(flaps) > 1, "
	for text, want := range map[string]string{
		`values: [{id: mean, value: 1}, {id: b, value: value("meen")}]`:    `names.yaml:6: value("meen"): no entry under this file's ` + "`values`" + ` has the id "meen" (did you mean mean?)`,
		`values: [{id: a, value: value("b")}, {id: b, value: value("a")}]`: "refers to itself (b → a → b)",
		`values: [{id: a}]`: "set exactly one of `value`",
		`values: [{id: a, parameter: members, unit: s}]`:   "printed with its own unit",
		`labels: {member: Size}`:                           "labels.member: there is no axis or metric member (did you mean members?)",
		claim + "published: 3, known: read, kind: order}]": "claims.0.location: missing",
		claim + "published: 3}]":                           "claims.0.location: missing",
		claim + "location: table 1}]":                      "claims.0.known: missing",
		claim + "expect: 3}]":                              "claims.0.kind: missing",
	} {
		_, err := Parse("names.yaml", []byte(named+text))
		assert.ErrorContains(t, err, want, text)
	}
}

func TestValuesCannotGrowWithoutBound(t *testing.T) {
	text := named + "values:\n  - {id: v, value: mean(flaps)}\n"
	for id := "v"; len(id) < 60; id += "v" {
		text += `  - {id: ` + id + `v, value: value("` + id + `") + value("` + id + `")}` + "\n"
	}
	_, err := Parse("names.yaml", []byte(text))
	assert.ErrorContains(t, err, "more than 4096 bytes")
}

func TestAHypothesisWithEachMustSelectItsValue(t *testing.T) {
	_, err := Parse("names.yaml", []byte(named+"claims: [{id: calm, each: members, statement: '{} are calm', measured: 'mean(flaps) < 1'}]"))
	require.ErrorContains(t, err, "claims.0.measured: `each` would test the same condition for every value of members")
	_, err = Parse("names.yaml", []byte(named+"claims: [{id: calm, each: members, statement: s, kind: at_most, measured: mean(flaps), expect: '{}'}]"))
	require.NoError(t, err)
}
