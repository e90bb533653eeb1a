package public

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// listEntries lists what isn't ignored in dir, and says of each entry whether Git tracks it. A link or a nested
// repository is a single entry.
func listEntries(ctx context.Context, dir string, useGit bool) (map[string]bool, error) {
	var tracked, others []string
	isManaged := useGit && findRepository(dir) != ""
	if isManaged {
		var err error
		if tracked, err = ListByGit(ctx, dir, "--cached"); err == nil {
			others, err = ListByGit(ctx, dir, "--others", "--exclude-standard")
		}
		if err != nil {
			return nil, err
		}
		// To ignore a whole workspace only keeps it out of the enclosing repository.
		_, unignored := RunGit(ctx, dir, "check-ignore", "--quiet", "--no-index", resolve(dir))
		isManaged = len(tracked)+len(others) > 0 && (unignored != nil || exists(dir, ".git"))
	}
	if !isManaged {
		others = listUnignored(os.DirFS(dir))
	}
	entries := map[string]bool{}
	for _, name := range others {
		entries[name] = false
	}
	for _, name := range tracked {
		entries[name] = true
	}
	return entries, nil
}

// findRepository returns the nearest directory at or above dir that has a .git, or "". It doesn't run Git, which may be
// missing or may reject the repository.
func findRepository(dir string) string {
	at := resolve(dir)
	for ; !exists(at, ".git"); at = filepath.Dir(at) {
		if filepath.Dir(at) == at {
			return ""
		}
	}
	return at
}

// IsInOtherRepository reports whether dir is in a repository that is neither root's nor one of its submodules.
func IsInOtherRepository(ctx context.Context, root, dir string) bool {
	top := findRepository(dir)
	if top == "" || top == findRepository(root) {
		return false
	}
	outer, _ := RunGit(ctx, top, "rev-parse", "--show-superproject-working-tree") // After an error, it is no submodule.
	return len(outer) == 0 || IsInOtherRepository(ctx, root, strings.TrimSuffix(string(outer), "\n"))
}

// ListByGit returns the paths that `git ls-files` prints in dir with the given flags.
func ListByGit(ctx context.Context, dir string, flags ...string) (files []string, err error) {
	out, err := RunGit(ctx, dir, append([]string{"ls-files", "-z"}, flags...)...)
	if err != nil {
		return nil, fmt.Errorf("%s: cannot list the files that Git ignores: %w; make sure that `git status` works in that directory", dir, err)
	}
	for _, file := range SplitNames(out) {
		files = append(files, strings.TrimSuffix(file, "/"))
	}
	return files, nil
}

// SplitNames splits the NUL-separated file names that Git prints with -z.
func SplitNames(out []byte) []string {
	return strings.FieldsFunc(string(out), func(r rune) bool { return r == 0 })
}

// RunGit returns Git's output. Its error is the first line of Git's message.
func RunGit(ctx context.Context, dir string, args ...string) ([]byte, error) {
	var problems strings.Builder
	cmd := exec.CommandContext(ctx, "git", append([]string{"-C", dir}, args...)...)
	cmd.Stderr = &problems
	out, err := cmd.Output()
	if first, _, _ := strings.Cut(problems.String(), "\n"); err != nil && first != "" {
		err = errors.New(first)
	}
	return out, err
}
