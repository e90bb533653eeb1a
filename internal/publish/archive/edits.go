package archive

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/diff"

	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/publish/public"
)

// Edits tell a reviewer how the archive's copy of swimlab differs from the one that its authors got.
type Edits struct {
	Since   string // identifies the original, such as "commit 1a2b3c"
	Files   []EditedFile
	Diff    []byte // a unified diff of the files that have InDiff set
	Unknown string // why not all edits can be listed; empty if they can
}

// EditedFile is one of swimlab's files that was "changed", "added" or "removed".
type EditedFile struct {
	Name, How string
	InDiff    bool // false for a binary file, one whose original is unavailable, and a removed one, which may be private
}

// findEdits compares the copy of swimlab in dir with its original. The workspace's folder is root.
func findEdits(ctx context.Context, root, dir string) (Edits, error) {
	edited, err := workspace.Workspace{Dir: root}.EditsOf(dir)
	switch {
	case err == nil:
		files, err := public.List(ctx, dir)
		if err != nil {
			return Edits{}, err
		}
		edited = slices.DeleteFunc(edited, func(e workspace.Edit) bool { return e.IsNew && files.Lacks(e.Name) })
		return describeEdits("`repro init` copied it", dir, edited), nil
	case !errors.Is(err, fs.ErrNotExist):
		return Edits{}, err
	case exists(dir, ".git"):
		return findEditsByGit(ctx, dir)
	case holds(root, dir) && !holds(filepath.Join(root, ".repro"), dir):
		return Edits{Unknown: "This copy of swimlab has no record of its original, so we cannot tell whether it was edited."}, nil
	case workspace.WasBuiltFromEdits():
		return Edits{Unknown: "The program was built from uncommitted edits to swimlab. They cannot be listed, because the original source is not available."}, nil
	}
	return Edits{}, nil
}

// findOriginalCommit returns the commit that a checkout's edits are measured from: the last one that it shares with
// swimlab's upstream repository. Without such a remote, isSwimlabs is false, and it falls back to origin (which may be a
// fork), and then to HEAD.
func findOriginalCommit(ctx context.Context, dir string) (commit string, isSwimlabs bool) {
	shared := func(branches ...string) string {
		for _, branch := range branches {
			if out, err := public.RunGit(ctx, dir, "merge-base", "HEAD", branch); err == nil {
				return strings.TrimSpace(string(out))
			}
		}
		return ""
	}
	remotes, _ := public.RunGit(ctx, dir, "remote", "--verbose") // An error is treated like having no remotes.
	for line := range strings.Lines(strings.ReplaceAll(string(remotes), ":", "/")) {
		words := strings.Fields(line)
		if len(words) > 1 && strings.HasSuffix(strings.TrimSuffix(words[1], ".git"), workspace.Module) {
			if commit = shared(words[0]+"/HEAD", words[0]+"/main"); commit != "" {
				return commit, true
			}
		}
	}
	return shared("origin/HEAD", "HEAD"), false
}

// findEditsByGit compares a checkout with its original commit. It ignores paper/, because changed results aren't edits to
// swimlab.
func findEditsByGit(ctx context.Context, dir string) (Edits, error) {
	base, isSwimlabs := findOriginalCommit(ctx, dir)
	if base == "" {
		return Edits{Unknown: "This checkout of swimlab has no commit, so we cannot tell whether it was edited."}, nil
	}
	changed, err := public.RunGit(ctx, dir, "diff", "--name-only", "--no-renames", "-z", base, "--", ".", ":!paper")
	if err != nil {
		return Edits{}, err
	}
	untracked, err := public.ListByGit(ctx, dir, "--others", "--exclude-standard", "*.go")
	if err != nil {
		return Edits{}, err
	}
	untracked = slices.DeleteFunc(untracked, func(name string) bool { return public.IsHidden(name) || isUnpacked(filepath.Join(dir, topOf(name))) })
	tracked, err := public.ListByGit(ctx, dir, "--cached")
	if err != nil {
		return Edits{}, err
	}
	var edited []workspace.Edit
	for _, name := range slices.Sorted(slices.Values(append(public.SplitNames(changed), untracked...))) {
		original, absent := public.RunGit(ctx, dir, "cat-file", "blob", base+":"+name)
		edited = append(edited, workspace.Edit{
			Name: name, IsNew: absent != nil, Original: original, HasOriginal: absent == nil,
			IsRemoved: !slices.Contains(tracked, name) && !slices.Contains(untracked, name),
		})
	}
	edits := describeEdits("commit "+base, dir, edited)
	if !isSwimlabs {
		edits.Unknown = "This checkout has fetched nothing from " + workspace.Module + ", so it may be a fork. " +
			"We cannot tell which edits were made up to commit " + base + "."
	}
	return edits, nil
}

// describeEdits labels each edited file in dir as changed, added or removed,
// and builds a unified diff of the text files for a reviewer. since
// identifies the original, such as "commit 1a2b3c".
func describeEdits(since, dir string, edited []workspace.Edit) Edits {
	edits := Edits{Since: since}
	for _, e := range edited {
		now, absent := os.ReadFile(filepath.Join(dir, filepath.FromSlash(e.Name)))
		if e.IsRemoved || absent != nil {
			edits.Files = append(edits.Files, EditedFile{Name: e.Name, How: "removed"})
			continue
		}
		file, from := EditedFile{Name: e.Name, How: "changed"}, "a/"+e.Name
		if e.IsNew {
			file.How, from = "added", "/dev/null"
		}
		isText := bytes.IndexByte(now, 0) < 0 && bytes.IndexByte(e.Original, 0) < 0
		file.InDiff = isText && (e.IsNew || e.HasOriginal)
		if file.InDiff {
			edits.Diff = append(edits.Diff, diff.Diff(from, e.Original, "b/"+e.Name, now)...)
		}
		edits.Files = append(edits.Files, file)
	}
	return edits
}
