package run

import (
	"cmp"
	"os/exec"
	"strings"

	"github.com/swimlab/swimlab/internal/text/leftover"
)

// Commit is the git commit of the repository, with "+" behind it when files
// differ from it; "" where there is no git, or the enclosing repository ignores root.
func Commit(root string) string {
	head, err := exec.Command("git", "-C", root, "rev-parse", "HEAD").Output()
	if err != nil || exec.Command("git", "-C", root, "check-ignore", "-q", ".").Run() == nil {
		return ""
	}
	commit := strings.TrimSpace(string(head))
	changed, err := exec.Command("git", "-C", root, "status", "--porcelain", "--untracked-files=no").Output()
	if err == nil && len(changed) > 0 {
		commit += "+"
	}
	return commit
}

// noCommit stands for the commit of a folder that has none.
const noCommit = "uncommitted"

// ShortenCommit shortens what [Commit] returns, or a name such as a tag, to one word.
func ShortenCommit(commit string) string {
	if rest := strings.TrimLeft(commit, "0123456789abcdef"); len(commit)-len(rest) > 12 {
		commit = commit[:12] + rest
	}
	return cmp.Or(strings.Join(strings.Fields(commit), "_"), noCommit)
}

// Tree is the state of a Git working tree. A directory without a commit counts as clean.
type Tree struct {
	Commit string // shortened
	Edited string // a file that differs from the commit; empty if the tree is clean
}

// MarkIfEdited makes a result of [Commit] end in "+" if the tree has uncommitted changes.
func (t Tree) MarkIfEdited(commit string) string {
	if commit == "" || t.Edited == "" {
		return commit
	}
	return strings.TrimSuffix(commit, "+") + "+"
}

// ReadTree returns the Git state of root. It ignores changes to paper/ and to results, and untracked files other than Go
// code.
func ReadTree(root string) Tree {
	commit := Commit(root)
	tree := Tree{Commit: ShortenCommit(strings.TrimSuffix(commit, "+"))}
	if commit == "" {
		return tree
	}
	status, err := exec.Command("git", "-C", root, "status", "--porcelain", "--untracked-files=all", "--",
		".", ":!paper", ":!.repro", ":!experiments/*/reference/*", ":!experiments/*/recorded/*").Output()
	if err != nil {
		tree.Edited = "the tree, whose status Git cannot read,"
	}
	for line := range strings.Lines(string(status)) {
		name := strings.TrimSpace(line[2:])
		isCode := strings.HasSuffix(strings.Trim(name, `"`), ".go") && !leftover.Is(name)
		if line[0] != '?' || isCode {
			tree.Edited = cmp.Or(tree.Edited, name)
		}
	}
	return tree
}
