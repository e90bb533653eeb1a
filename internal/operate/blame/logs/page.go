package logs

import (
	"fmt"
	"strings"
)

const pageHead = `# What the log line means

For people who search for a line that Consul, Nomad, Serf, Alertmanager or Loki has logged about members. NAME stands for a member.
Where a line has several forms, versions differ. This command [reads whole logs](BLAME.md) and lists the faults that they show:

    go run ./cmd/repro blame consul.log agents/*.log
`

// Page is the operators' page of log lines, in Markdown.
func Page() string {
	var b strings.Builder
	b.WriteString(pageHead)
	for _, section := range Lines {
		fmt.Fprintf(&b, "\n## %s\n\n| log line | what it means | what to do |\n|---|---|---|\n", section.Title)
		for _, l := range section.Lines {
			fmt.Fprintf(&b, "| `%s` | %s | %s |\n", strings.Join(l.Forms, "`<br>`"), l.Means, l.Do)
		}
	}
	b.WriteString("\nWhat to do about slow hosts, firewalls and new addresses: [operating guide](OPERATING.md#from-symptom-to-setting).\n")
	return b.String()
}
