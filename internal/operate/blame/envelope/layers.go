package envelope

import (
	"regexp"
	"slices"
	"strings"
)

// peel strips the wrappers around a log message from the outside in, such as a syslog header, JSON, a timestamp, and
// "[WARN]". It saves their information in rec, and passes rec to Visit with the bare message.
func (r *Reader) peel(rec Record, text string) {
	inner := false // past the agent's own "[WARN]", so no collector prefix can follow
	for ; rec.layers < mostLayers; rec.layers++ {
		if text = strings.TrimLeft(text, " \t"); text == "" {
			break
		}
		if text[0] == '{' && r.nestedJSON(rec, text) || beginsLogfmt(text) && r.readLogfmt(rec, text) {
			return
		}
		rest, ok := rec.cutLevel(text)
		inner = inner || ok && text[0] == '['
		if !ok {
			rest, ok = rec.cutTime(text)
		}
		if !ok {
			rest, ok = rec.cutKlog(text)
		}
		if !ok && !inner {
			rest, ok = r.cutCollector(&rec, text)
		}
		if !ok {
			break
		}
		text = rest
	}
	if rec.Message = strings.TrimRight(text, " \n\r"); rec.Known == Untimed {
		rec.Stamp, rec.InText = findStamp(text), true
	}
	r.visit(rec)
}

// cutCollector strips one prefix that a log collector added: a syslog priority, Loki's labels, grep's file name, or a
// host or pod name. It saves the details in rec, and returns the rest of the line and whether there was a prefix.
func (r *Reader) cutCollector(rec *Record, text string) (string, bool) {
	switch text[0] {
	case '<':
		return rec.cutPriority(text)
	case '{':
		return r.cutLabels(rec, text)
	}
	if rest, ok := rec.cutFile(text); ok {
		return rest, true
	}
	return rec.cutNames(text)
}

func cutWord(text string) (word, rest string) {
	end := 0
	for end < len(text) && text[end] != ' ' && text[end] != '\t' {
		end++
	}
	word = text[:end]
	for end < len(text) && (text[end] == ' ' || text[end] == '\t') {
		end++
	}
	return word, text[end:]
}

// levelOf parses a log severity, such as "WARN" or "error", ignoring case.
func levelOf(word string) (level Level, ok bool) {
	var lower [8]byte
	if len(word) < 3 || len(word) > len(lower) {
		return 0, false
	}
	for i := range len(word) {
		lower[i] = word[i] | 0x20
	}
	level, ok = levels[string(lower[:len(word)])]
	return level, ok
}

// cutLevel strips a leading severity, such as "[WARN]" or "WARN", and saves it in rec. It reports whether there was
// one.
func (rec *Record) cutLevel(text string) (string, bool) {
	word, rest := cutWord(text)
	name := strings.Trim(word, "[]:")
	level, ok := levelOf(name)
	if !ok || word[0] != '[' && name != strings.ToUpper(name) {
		return text, false
	}
	rec.Level = level
	return rest, true
}

// cutTime strips a leading timestamp, and any syslog header ("db-1 consul: ") or container runtime prefix ("stdout F
// ") after it.
func (rec *Record) cutTime(text string) (string, bool) {
	s, rest := cutStamp(strings.TrimPrefix(text, "["))
	if s.Known == Untimed && digits(text) >= 10 {
		var word string
		word, rest = cutWord(text)
		s = epoch(word)
	}
	if s.Known == Untimed {
		return text, false
	}
	first := rec.Known == Untimed
	rec.addStamp(s)
	rest = strings.TrimLeft(rest, "]:,; \t")
	host, behind := cutWord(rest)
	tag, message := cutWord(behind)
	// "2026-12-25T13:04:05Z db-1 consul: " is a journal's, unlike "2026/12/25 13:04:05 closing stream: ".
	bySyslog := s.Known == Yearless || s.Known == HostLocal || first && s.Known == Complete && host == strings.ToLower(host)
	switch {
	case (host == "stdout" || host == "stderr") && (tag == "F" || tag == "P"):
		rec.Relayed = true
		return message, true
	case isSyslogTag(tag) && isName(host) && (strings.HasSuffix(tag, "]:") || bySyslog):
		rec.addWriter(host)
		rec.Program, _, _ = strings.Cut(strings.TrimSuffix(tag, ":"), "[")
		rec.Relayed = true
		if tag == "memberlist:" || tag == "serf:" { // also how the libraries begin a message
			return behind, true
		}
		return message, true
	}
	return rest, true
}

// isSyslogTag recognises "consul:" and "consul[700]:".
func isSyslogTag(word string) bool {
	word, ok := strings.CutSuffix(word, ":")
	program, _, _ := strings.Cut(word, "[")
	return ok && isName(program)
}

// cutPriority reads syslog's "<134>", and the header of RFC 5424 if that follows.
func (rec *Record) cutPriority(text string) (string, bool) {
	rest, ok := strings.CutPrefix(text[1+digits(text[1:]):], ">")
	if !ok {
		return text, false
	}
	if parts := strings.SplitN(rest, " ", 7); len(parts) == 7 && parts[0] == "1" {
		s, _ := cutStamp(parts[1])
		rec.addStamp(s)
		rec.addWriter(parts[2])
		rec.Program, rec.Relayed = parts[3], true
		if rest, ok = strings.CutPrefix(parts[6], "- "); !ok && strings.HasPrefix(rest, "[") {
			_, rest, _ = strings.Cut(rest, "] ")
		}
	}
	return rest, true
}

// cutKlog strips a header in Kubernetes' klog format, such as "I1225 11:44:35.044000 1 log.go:31] ", and saves its
// severity, time, and caller in rec. It reports whether there was one.
func (rec *Record) cutKlog(text string) (string, bool) {
	c := cursor{rest: text}
	letter := c.oneOf("IWEF")
	month, day := c.number(2, 2), c.number(2, 2)
	if c.oneOf(" "); c.bad {
		return text, false
	}
	s := c.clock(NoYear, month, day, Yearless)
	source, rest, ok := strings.Cut(c.rest, "] ")
	if c.bad || !ok {
		return text, false
	}
	rec.addStamp(s)
	rec.Level = [...]Level{Info, Warning, Error, Error}[strings.IndexByte("IWEF", letter)]
	rec.Fields = " caller=" + source[strings.LastIndexByte(source, ' ')+1:] + rec.Fields
	return rest, true
}

var label = regexp.MustCompile(`([\w.]+)"?\s*[=:]\s*"([^"]*)"`)

// cutLabels strips leading Loki labels, such as {pod="web-7", job="consul"}, and saves any host or pod name in rec. It
// reports whether there were any.
func (r *Reader) cutLabels(rec *Record, text string) (string, bool) {
	labels, rest, ok := strings.Cut(text, "} ")
	if !ok || labels != "{" && !strings.Contains(labels, `="`) {
		return text, false
	}
	rec.addWriters(r.labelsOf(labels))
	rec.Relayed = true
	return rest, true
}

// labelsOf parses a log collector's labels, such as {pod="web-7", job="consul"}, into fields.
func (r *Reader) labelsOf(text string) (fields []field) {
	for _, m := range label.FindAllStringSubmatch(text, mostFields) {
		fields = append(fields, r.field(m[1], m[2], true))
	}
	return fields
}

// cutFile reads what grep writes before a line: "agents/web-7.log:", "12:" or both.
func (rec *Record) cutFile(text string) (string, bool) {
	file, rest, ok := strings.Cut(text, ":")
	if !ok || file == "" || strings.ContainsAny(file, " \t\"=[") {
		return text, false
	}
	if digits(file) == len(file) {
		return rest, rec.layers <= 1 && beginsLine(strings.TrimLeft(rest, " "))
	}
	isFile := strings.Contains(file, ".log") && !strings.HasPrefix(file, "agent.") || strings.HasSuffix(file, ".txt") || strings.HasSuffix(file, ".json")
	// A name is followed by a space, as in "db-1: 2026/12/25 ...", and a file by its line, which may be indented.
	isHost := strings.HasPrefix(rest, " ") && !strings.Contains(file, "/")
	if rec.layers > 0 || !isFile && (isHost || !beginsLine(strings.TrimLeft(rest, " "))) {
		return text, false
	}
	rec.File = file
	return rest, true
}

// cutNames reads the names that compose, kubectl, stern, pdsh and their like write before a line:
// "web-7 | ", "[pod/web-7/consul] ", "[web-7]: ", "web-7 consul ". Unless a bar or "pod/" marks
// them, the start of a log line must follow.
func (rec *Record) cutNames(text string) (string, bool) {
	var words [4]string
	rest := text
	for i := range words {
		if words[i], rest = cutWord(rest); words[i] == "" {
			break
		}
		pod, isPod := strings.CutPrefix(words[i], "[pod/")
		if isPod {
			pod, rec.Program, _ = strings.Cut(pod, "/")
			rec.addWriter(strings.TrimSuffix(pod, "]"))
			return rest, true
		}
		bar := i == 1 && words[i] == "|"
		if !bar && !beginsLine(rest) {
			continue
		}
		for _, word := range slices.Backward(words[:i+1]) {
			name := strings.Trim(word, "[]:|")
			// A bare word of letters may be prose, or the name of a container that all pods have.
			if bar || i == 0 && name != word || strings.ContainsAny(name, "0123456789-") {
				rec.addWriter(name)
			} else if i > 0 && isName(name) {
				rec.Program = name
			}
		}
		return rest, true
	}
	return text, false
}

// beginsLine reports whether text starts as a log line does, for example with a timestamp, a JSON object, or "level=".
func beginsLine(text string) bool {
	for _, prefix := range [...]string{`{"`, "level=", "ts=", "time=", "==> "} {
		if strings.HasPrefix(text, prefix) {
			return true
		}
	}
	if s, _ := cutStamp(text); s.Known != Untimed {
		return true
	}
	if len(text) < 5 || digits(text[1:5]) < 4 {
		return false
	}
	_, isKlog := new(Record).cutKlog(text)
	return isKlog
}

func isNameByte(c byte) bool {
	return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '_' || c >= 0x80
}

// isName says whether a word can name a host, a pod, a program or a stream of a log service.
func isName(word string) bool {
	if _, isLevel := levelOf(word); word == "" || len(word) > 255 || isLevel || digits(word) == len(word) {
		return false
	}
	letters := false
	for _, c := range []byte(word) {
		if isNameByte(c) {
			letters = true
		} else if strings.IndexByte(".-/@+", c) < 0 {
			return false
		}
	}
	return letters
}

// programs lists names that many members share, and that therefore can't identify a writer.
var programs = map[string]bool{
	"agent": true, "alertmanager": true, "consul": true, "cortex": true, "docker": true, "dockerd": true, "localhost": true, "localhost.localdomain": true, "loki": true,
	"memberlist": true, "mimir": true, "nomad": true, "serf": true, "speaker": true, "stderr": true, "stdout": true, "tempo": true,
}

// addWriter records name as a candidate for the host or pod that logged the line, unless it's generic, like "consul".
// The newest goes first, because names closer to the message are more specific.
func (rec *Record) addWriter(name string) {
	if isName(name) && !programs[name] && !slices.Contains(rec.Writers[:], name) {
		rec.Writers = [3]string{name, rec.Writers[0], rec.Writers[1]}
	}
}
