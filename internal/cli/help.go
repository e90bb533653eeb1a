package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
)

const rootUsage = `Usage:
  repro COMMAND [flags]           # to list a command's flags, add --help

Examples:
%s
%s
Other commands:
%s
Flags:
%s`

// commandGroup is a section of `repro --help`.
type commandGroup struct {
	title       string
	isDescribed bool // otherwise, the help only names the commands
	commands    []*cobra.Command
}

// addCommandGroups adds the commands to root, and replaces its usage text with one that fits a screen.
func addCommandGroups(root *cobra.Command, groups []commandGroup) {
	var described, named strings.Builder
	for _, group := range groups {
		root.AddCommand(group.commands...)
		if !group.isDescribed {
			var names []string
			for _, c := range group.commands {
				names = append(names, c.Name())
			}
			fmt.Fprintf(&named, "  %s: %s\n", group.title, strings.Join(names, ", "))
			continue
		}
		fmt.Fprintf(&described, "\n%s:\n", group.title)
		for _, c := range group.commands {
			fmt.Fprintf(&described, "  %-10s %s\n", c.Name(), c.Short)
		}
	}
	printUsual := root.UsageFunc()
	root.SetUsageFunc(func(cmd *cobra.Command) error {
		if cmd != root { // Commands inherit this function.
			return printUsual(cmd)
		}
		_, err := fmt.Fprintf(cmd.OutOrStderr(), rootUsage, root.Example, &described, &named, root.LocalFlags().FlagUsages())
		return err
	})
}
