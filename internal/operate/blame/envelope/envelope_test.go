package envelope

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// records are those of a text, each as "line|file|writers|time|message and fields".
func records(t *testing.T, text string) (all []string) {
	t.Helper()
	r := Reader{Visit: func(rec *Record) error {
		at := ""
		if rec.Known != Untimed {
			at = rec.At.UTC().Format("15:04:05.999")
		}
		writers := strings.TrimSpace(strings.Join(rec.Writers[:], " "))
		all = append(all, fmt.Sprintf("%d|%s|%s|%s|%s", rec.Line, rec.File, writers, at, rec.Message+rec.Fields))
		return nil
	}, Damaged: func(line int) { all = append(all, fmt.Sprint("damaged at ", line)) }}
	require.NoError(t, r.Read(strings.NewReader(text)))
	return all
}

func TestTimesAreReadInAllSpellings(t *testing.T) {
	for known, spellings := range map[Known][]string{
		Complete: {"2026-12-25T13:04:05Z", "2026-12-25T14:04:05+01:00", "2026-12-25 08:04:05,000 -0500 EST", "Fri 2026-12-25 13:04:05 UTC", "25/Dec/2026:13:04:05 +0000", "Fri, 25 Dec 2026 13:04:05 GMT"},
		Zoneless: {"2026/12/25 13:04:05", "Dec 25, 2026 @ 13:04:05.000", "Fri Dec 25 13:04:05 2026", "25.12.2026 13:04:05", "12/25/2026 1:04:05 PM", "25/12/2026 13:04:05", "2026-12-25 13:04:05 CST"},
	} {
		for _, text := range spellings {
			s, rest := cutStamp(text + " hello")
			assert.Equal(t, []any{known, "2026-12-25 13:04:05", " hello"}, []any{s.Known, s.At.UTC().Format(time.DateTime), rest}, text)
		}
	}
	for _, text := range []string{"1798203845", "1798203845000", "1798203845000000", "1798203845000000000", "1.798203845e+09"} {
		assert.Equal(t, "2026-12-25 13:04:05", epoch(text).At.Format(time.DateTime), text)
	}
	for _, text := range []string{
		"2026-13-25 13:04:05", "2026-12-25 25:04:05", "10.0.0.1:7946", "Decent 25", "2026-12-25",
		"2026-12-25 13:04", "2026-00-25 13:04:05", "2026-12-00 13:04:05", "2026-12-32 13:04:05",
		"2026-12-25 13:60:05", "2026-12-25 13:04:61",
	} {
		s, _ := cutStamp(text)
		assert.Equal(t, Untimed, s.Known, text)
	}
}

func TestLayersAreRemoved(t *testing.T) {
	const line = "2026/12/25 13:04:05 [INFO] hello"
	for text, want := range map[string]string{
		"[db-1]: " + line:           "1||db-1|13:04:05|hello",
		"consul: " + line:           "1|||13:04:05|hello",
		"the log says " + line:      "1|||13:04:05|hello",
		"db-1/a.log:7:" + line:      "1|db-1/a.log||13:04:05|hello",
		"==> db-1.log <==\n" + line: "2|db-1.log||13:04:05|hello",
		"2026-12-25T13:04:05Z [INFO]  agent.server.raft: 2026/12/25 13:04:05 hello":                     "1|||13:04:05|agent.server.raft: 2026/12/25 13:04:05 hello",
		`db-1 | ts=2026-12-25T13:04:05Z msg="no answer" host=db-9 err="a b"`:                            "1||db-1|13:04:05|no answer err=a b",
		`{"time":"2026-12-25T13:04:35Z","log":"2026/12/25 15:04:05 [INFO] hello"}`:                      "1|||13:04:05|hello",
		`{"_HOSTNAME":"db-1","MESSAGE":[27,91,49,109,104,105]}`:                                         "1||db-1||hi",
		`{"log":"{\"msg\":\"hello\",\"node\":\"db-9\"}","kubernetes":{"host":"n-1","pod_name":"db-1"}}`: "1||db-1 n-1||hello node=db-9",
	} {
		assert.Equal(t, []string{want}, records(t, text), text)
	}
}

func TestOnlyAHostAndAProgramMakeSyslogsPrefix(t *testing.T) {
	for text, want := range map[string]string{
		"2026/12/25 13:04:05 db-1 consul[7]: hello":                     "1||db-1|13:04:05|hello",
		"Dec 25 13:04:05 db-1 consul: hello":                            "1||db-1|13:04:05|hello",
		"2026-12-25T13:04:05Z db-1 consul: hello":                       "1||db-1|13:04:05|hello",
		"Dec 25 13:04:05 [INFO] agent: hello":                           "1|||13:04:05|agent: hello",
		"2026/12/25 13:04:05 closing stream: EOF":                       "1|||13:04:05|closing stream: EOF",
		"2026-12-25T13:04:05Z Closing stream: EOF":                      "1|||13:04:05|Closing stream: EOF",
		"2026-12-25T13:04:06Z 2026-12-25T13:04:05Z closing stream: EOF": "1|||13:04:05|closing stream: EOF",
	} {
		assert.Equal(t, []string{want}, records(t, text), text)
	}
}

func TestFilesAreToldFromNamesAndMessages(t *testing.T) {
	const line = "2026/12/25 13:04:05 [INFO] hello"
	for text, want := range map[string]string{
		"db-1:" + line:                              "1|db-1||13:04:05|hello",
		"logs/db-1:    " + line:                     "1|logs/db-1||13:04:05|hello",
		"küche | " + line:                           "1||küche|13:04:05|hello",
		"10.0.0.1:7946 is down":                     "1||||10.0.0.1:7946 is down",
		"2026/12/25 13:04:05 peers.json: not found": "1|||13:04:05|peers.json: not found",
		"trace_id=7 msg=hello":                      "1||||hello trace_id=7",
	} {
		assert.Equal(t, []string{want}, records(t, text), text)
	}
}

func TestATemplateIsNoJSON(t *testing.T) {
	assert.False(t, beginsJSON([]byte("{{.Node}} is down")))
}

func TestAHeaderNamesAColumnOfMessages(t *testing.T) {
	for text, want := range map[string][]string{
		"Time,Message\n2026-12-25 13:04:05,hello": {"2|||13:04:05|hello"},
		"Host,Message\ndb-1,hello":                {"2||db-1||hello"},
		"Message\n\"no, thanks\"":                 {"2||||no, thanks"},
		"Time,Host\nnow,db-1":                     {"1||||Time,Host", "2||||now,db-1"},
		"message, again\nno, thanks":              {"1||||message, again", "2||||no, thanks"},
		"log\nno, thanks":                         {"1||||log", "2||||no, thanks"},
	} {
		assert.Equal(t, want, records(t, text), text)
	}
}

func TestDamagedJSONLosesNoLine(t *testing.T) {
	assert.Equal(t, []string{`1||||{"msg":"cut sho`, "2||||whole"}, records(t, `{"msg":"cut sho`+"\n"+`{"msg":"whole"}`)[:2])
	assert.Equal(t, []string{"2||||one", "3||||two", "damaged at 4"}, records(t, "[\n"+`{"msg":"one"},`+"\n"+`{"msg":"two"},`+"\n"+`{"msg":`)[:3])
}

func TestATableMayHaveATitleAndUnquotedCommas(t *testing.T) {
	assert.Equal(t, []string{"1||||Export of today", "4||db-1|13:04:05|no, thanks"}, records(t, "Export of today\n\nTime,Message,Pod Name\n2026-12-25 13:04:05,no, thanks,db-1\n"))
}

func TestLongLinesAreCutUnlessTheyAreJSON(t *testing.T) {
	assert.Len(t, records(t, strings.Repeat("x", 3*longestLine)+"\nnext"), 2)
	assert.Len(t, records(t, "["+strings.Repeat(`{"msg":"hello"},`, longestLine/4)+`{"msg":"last"}]`+"\nnext"), longestLine/4+2)
}

func TestNestingCanBeRefused(t *testing.T) {
	deep := errors.New("too deep")
	r := Reader{Visit: func(*Record) error { return nil }, CheckNesting: func(depth int) error {
		if depth > 8 {
			return deep
		}
		return nil
	}}
	assert.NoError(t, r.Read(strings.NewReader("[[[[[[[[]]]]]]]]")))
	assert.ErrorIs(t, r.Read(strings.NewReader(strings.Repeat("[", 1<<20))), deep)
}
