package compat

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

var (
	commandInHelp = regexp.MustCompile(`(?m)^  ([a-z]+)  +[A-Z]`)
	namesInHelp   = regexp.MustCompile(`(?m)^  [A-Z][a-z ]+: ([a-z]+(?:, [a-z]+)+)$`)
	flagInHelp    = regexp.MustCompile(`(?m)^  (?:(-[a-z]), |    )(--[a-z-]+)(?: ([a-zA-Z0-9]+))?  `)
)

// Commands lists the commands and flags that the program's help names:
//
//	command datasets show
//	flag datasets show --map string
func (p Program) Commands(ctx context.Context, path ...string) ([]string, error) {
	help, err := p.output(ctx, append(slices.Clone(path), "--help")...)
	if err != nil {
		return nil, err
	}
	_, help, _ = strings.Cut(help, "Usage:")
	name := strings.Join(path, " ")
	var offers []string
	for _, m := range flagInHelp.FindAllStringSubmatch(help, -1) {
		for _, flag := range m[1:3] {
			if flag != "" && m[2] != "--help" {
				offers = append(offers, strings.Join(strings.Fields(fmt.Sprint("flag ", name, " ", flag, " ", m[3])), " "))
			}
		}
	}
	var commands []string
	for _, m := range slices.Concat(commandInHelp.FindAllStringSubmatch(help, -1), namesInHelp.FindAllStringSubmatch(help, -1)) {
		commands = append(commands, strings.Split(m[1], ", ")...)
	}
	for _, command := range commands {
		if command == "help" || command == "completion" { // cobra's
			continue
		}
		below := append(slices.Clone(path), command)
		more, err := p.Commands(ctx, below...)
		if err != nil {
			return nil, err
		}
		offers = append(append(offers, "command "+strings.Join(below, " ")), more...)
	}
	return offers, nil
}

// valuesOfFlags has a value for each type of flag that "1" is not one of.
var valuesOfFlags = map[string]string{"duration": "1s", "string": "text", "stringArray": "text"}

// AcceptsCommand says whether the program accepts a command or flag of [Program.Commands] that its
// help does not name.
func (p Program) AcceptsCommand(ctx context.Context, offer string) bool {
	words := strings.Fields(offer)[1:]
	at := slices.IndexFunc(words, func(word string) bool { return word[0] == '-' })
	path := words
	if at >= 0 {
		path = words[:at]
	}
	if last := len(words) - 1; at >= 0 && at < last {
		value, special := valuesOfFlags[words[last]]
		if !special {
			value = "1"
		}
		words[last] = value
	}
	// The help of a command that is not there is its parent's.
	o := p.call(ctx, append(words, "--help")...)
	return o.status == 0 && strings.Contains(o.stdout, strings.TrimRight("Usage:\n  repro "+strings.Join(path, " "), " ")+" ")
}
