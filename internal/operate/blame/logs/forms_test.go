package logs_test

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// said is a message that a member logged.
type said struct {
	at      time.Time
	by      string
	message string
}

func (s said) consul() string {
	return s.at.Format("2006-01-02T15:04:05.000Z0700") + " [INFO]  agent.client: " + s.message
}

func toJSON(value any) string {
	text, _ := json.Marshal(value)
	return string(text)
}

type object = map[string]any

// form is a way in which logs arrive.
type form struct {
	name string
	// file is the name of the file that has a member's lines; HOST stands for the member.
	file  string
	write func([]said) string
}

func lines(line func(said) string) func([]said) string {
	return func(all []said) string {
		var b strings.Builder
		for _, s := range all {
			b.WriteString(line(s) + "\n")
		}
		return b.String()
	}
}

func list(element func(said) any, whole func([]any) string) func([]said) string {
	return func(all []said) string {
		var elements []any
		for _, s := range all {
			elements = append(elements, element(s))
		}
		return whole(elements)
	}
}

func table(separator rune, header []string, row func(said) []string) func([]said) string {
	return func(all []said) string {
		var b strings.Builder
		w := csv.NewWriter(&b)
		w.Comma = separator
		rows := [][]string{header}
		for _, s := range all {
			rows = append(rows, row(s))
		}
		_ = w.WriteAll(rows) // a builder has no errors
		return b.String()
	}
}

func serf(s said) string { return s.at.Format("    2006/01/02 15:04:05") + " [INFO] " + s.message }

var forms = []form{
	{"Serf", "HOST.log", lines(serf)},
	{"Consul, a folder a host", "logs.zip/HOST/var/log/consul.log", lines(said.consul)},
	{"a longer file name", "consul-HOST.log.1", lines(said.consul)},
	{"Consul as JSON", "HOST.json", lines(func(s said) string {
		return toJSON(object{"@level": "info", "@message": s.message, "@timestamp": s.at.Format(time.RFC3339Nano)})
	})},
	{"JSON with seconds since 1970", "HOST.log", lines(func(s said) string { return toJSON(object{"ts": s.at.Unix(), "msg": s.message}) })},
	{"logfmt", "HOST.txt", lines(func(s said) string {
		return fmt.Sprintf("ts=%s level=info msg=%q", s.at.Format(time.RFC3339), s.message)
	})},
	{"klog", "HOST.log", lines(func(s said) string { return s.at.Format("I0102 15:04:05.000000") + "       1 log.go:31] " + s.message })},
	{"Kubernetes' files", "pods/prod_HOST_4f2a/consul/0.log", lines(func(s said) string {
		return s.at.UTC().Format(time.RFC3339Nano) + " stderr F " + serf(s)
	})},
	{"Docker's files", "HOST.log", lines(func(s said) string {
		return toJSON(object{"log": serf(s) + "\n", "stream": "stderr", "time": s.at.UTC()})
	})},
	{"syslog", "all.log", lines(func(s said) string {
		return s.at.Format(time.Stamp) + " " + s.by + ".example.net serf[412]: " + s.message
	})},
	{"syslog of RFC 5424", "all.log", lines(func(s said) string {
		return fmt.Sprintf("<30>1 %s %s serf 412 - - %s", s.at.Format(time.RFC3339), s.by, s.message)
	})},
	{"journalctl -o json", "journal.json", lines(func(s said) string {
		return toJSON(object{"__REALTIME_TIMESTAMP": fmt.Sprint(s.at.UnixMicro()), "_HOSTNAME": s.by, "MESSAGE": s.message})
	})},
	{"docker compose", "", lines(func(s said) string { return s.by + "  | " + serf(s) })},
	{"kubectl logs --prefix", "", lines(func(s said) string { return "[pod/" + s.by + "/consul] " + s.consul() })},
	{"stern", "", lines(func(s said) string { return s.by + " consul " + s.consul() })},
	{"grep -rn", "", lines(func(s said) string { return "hosts/" + s.by + "/consul.log:17:" + serf(s) })},
	{"logcli", "all.log", lines(func(s said) string {
		return fmt.Sprintf("%s {job=\"consul\", pod=%q} %s", s.at.Format(time.RFC3339), s.by, s.consul())
	})},
	{"aws logs tail", "all.log", lines(func(s said) string { return s.at.Format(time.RFC3339) + " consul/" + s.by + "/f3a9 " + s.consul() })},
	{"CSV with hosts", "export.csv", table(',', []string{"Date", "Host", "Service", "Content"}, func(s said) []string {
		return []string{s.at.Format(time.RFC3339), `"` + s.by + `"`, "consul", s.message}
	})},
	{"CSV with streams and semicolons", "export.csv", table(';', []string{"timestamp", "message", "logStreamName"}, func(s said) []string {
		return []string{fmt.Sprint(s.at.UnixMilli()), s.consul(), s.by}
	})},
	{"Kibana's CSV", "export.csv", table(',', []string{"@timestamp", "kubernetes.pod.name", "message"}, func(s said) []string {
		return []string{s.at.UTC().Format("Jan 2, 2006 @ 15:04:05.000"), s.by, s.message}
	})},
	{"indented JSON", "events.json", list(func(s said) any {
		return object{"logStreamName": s.by, "timestamp": s.at.UnixMilli(), "message": s.consul()}
	}, func(all []any) string {
		text, _ := json.MarshalIndent(object{"events": all, "nextToken": "f3"}, "", "  ")
		return string(text)
	})},
	{"JSON on one line", "explore.json", list(func(s said) any {
		return object{"line": s.consul(), "timestamp": fmt.Sprint(s.at.UnixNano()), "fields": object{"pod": s.by}}
	}, func(all []any) string { return toJSON(all) })},
	{"Loki's API", "query.json", list(func(s said) any {
		return object{"stream": object{"instance": s.by}, "values": [][]string{{fmt.Sprint(s.at.UnixNano()), s.message}}}
	}, func(all []any) string { return toJSON(object{"data": object{"result": all}}) })},
	{"Elasticsearch's API", "search.json", list(func(s said) any {
		return object{"_source": object{"@timestamp": s.at, "host": object{"name": s.by}, "message": s.message}}
	}, func(all []any) string { return toJSON(object{"hits": object{"hits": all}}) })},
	{"CloudWatch Logs Insights", "results.json", list(func(s said) any {
		return []object{{"field": "@logStream", "value": s.by}, {"field": "@message", "value": s.consul()}}
	}, func(all []any) string { return toJSON(object{"results": all}) })},
}

// files are messages as a form has them.
func (f form) files(all []said) map[string]string {
	byFile := map[string][]said{}
	for _, s := range all {
		name := strings.ReplaceAll(f.file, "HOST", s.by)
		byFile[name] = append(byFile[name], s)
	}
	files := map[string]string{}
	for name, part := range byFile {
		files[name] = f.write(part)
	}
	return files
}

// disorder returns messages oldest first, newest first, shuffled, or in two pieces that overlap.
func disorder(all []said, draw *rand.Rand) []said {
	all = slices.Clone(all)
	switch draw.IntN(4) {
	case 1:
		slices.Reverse(all)
	case 2:
		draw.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	case 3:
		all = slices.Concat(all[:2*len(all)/3], all[len(all)/3:])
	}
	return all
}

// elsewhere puts a member's clock into a zone of its own.
func elsewhere(all []said, member string, draw *rand.Rand) []said {
	zone := time.FixedZone("", []int{-8 * 3600, 3600, 2 * 3600, 5*3600 + 45*60}[draw.IntN(4)])
	all = slices.Clone(all)
	for i, s := range all {
		if s.by == member {
			all[i].at = s.at.In(zone)
		}
	}
	return all
}
