package archive

import (
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/documents"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/paper"
	"github.com/swimlab/swimlab/internal/publish/public"
	"github.com/swimlab/swimlab/internal/text/table"
)

// Check returns an error if the workspace has files that may be private, or if a reviewer couldn't verify the plans
// without a file that Git ignores. definitions are all of the workspace's.
func Check(ctx context.Context, project *lab.Project, definitions []*define.Definition, plans []*run.Plan, p Program) error {
	if project.Borrowed { // The archive gets none of the user's files.
		return nil
	}
	c, err := chooseFiles(ctx, project.Root, project.Results)
	if err != nil {
		return err
	}
	for i, name := range c.strays {
		if target := c.files.ResolveLink(name); target != "" {
			c.strays[i] += " (a link to " + target + ")"
		}
	}
	if c.strays != nil {
		return fmt.Errorf("these files may be private, because Git neither tracks nor ignores them: %s; "+
			"run `git add` on those that reviewers should get (after `git init`, if they aren't in a repository), "+
			"and list the others in .gitignore", joinNames(c.strays))
	}
	toVerify, err := findIgnoredInputs(project, definitions, plans, c.files)
	if err != nil {
		return err
	}
	toBuild, err := p.findPrivateSource(ctx)
	ignored := slices.Concat(toVerify, toBuild)
	if err != nil || len(ignored) == 0 {
		return err
	}
	remedy := "run `git add -f` on them or stop ignoring them, or else move them out of the workspace and run `repro all`"
	if slices.ContainsFunc(ignored, func(name string) bool { return c.files.Status(name) == public.Foreign }) {
		remedy = foreignRemedy
	}
	return fmt.Errorf("reviewers couldn't verify the archive without these files, which Git ignores or doesn't track: %s; %s", joinNames(ignored), remedy)
}

// joinNames lists files on one line. It abbreviates what can only be a directory of dependencies or data.
func joinNames(names []string) string {
	const most = 100
	names = slices.Compact(slices.Sorted(slices.Values(names)))
	if len(names) > most {
		names = append(names[:most], fmt.Sprintf("and %d more", len(names)-most))
	}
	return table.Printable(strings.Join(names, ", "))
}

// findIgnoredInputs returns the files that `repro verify` reads, but that aren't public.
func findIgnoredInputs(project *lab.Project, definitions []*define.Definition, plans []*run.Plan, files *public.Files) (needed []string, err error) {
	var ids []string
	for _, p := range plans {
		ids, needed = append(ids, p.Definition.ID), append(needed, p.Definition.File())
	}
	for _, d := range definitions {
		for _, base := range d.Lineage() {
			if files.Has(d.File()) {
				needed = append(needed, base.File)
			}
		}
	}
	// An author who ignores all of paper/ keeps the paper private, and reviewers check only that the trials repeat.
	if _, isPrivate := fs.Stat(files, "paper"); isPrivate == nil {
		lock, err := project.Lock()
		if err != nil {
			return nil, err
		}
		for _, e := range lock.Experiments {
			ids, needed = append(ids, e.ID), append(needed, "experiments/"+e.ID+".yaml")
			if e.Reference != nil {
				needed = slices.AppendSeq(needed, maps.Keys(e.Reference.Files))
			}
		}
		omitted, err := paper.FindOmitted(project, lab.Current(definitions), files)
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(documents.Find(project.Root), func(d documents.Document) bool { return files.Has(d.File) }) {
			// In an archive without documents, the lockfile says which files they use.
			omitted = slices.DeleteFunc(omitted, func(name string) bool {
				return files.Status(name) == public.Foreign && !documents.IsInGeneratedDirectory(name)
			})
		}
		if len(lock.Experiments) > 0 {
			needed = append(append(needed, lockfile.Path), omitted...)
		}
	}
	for _, id := range ids {
		recordings, _ := fs.Glob(os.DirFS(project.Root), path.Join("experiments", path.Dir(id), "recorded", path.Base(id)+".*.jsonl"))
		needed = append(needed, recordings...)
	}
	if project.Swimlab != "" {
		needed = append(needed, "repro.yaml") // Without it, the archive is no workspace.
	}
	return slices.DeleteFunc(needed, func(name string) bool { return !files.Lacks(name) }), nil
}

// listSource returns the files that the program is built from, by their module's directory. It looks at the program's own
// module, and at those that go.mod replaces with a directory.
func (p Program) listSource(ctx context.Context) (map[string][]string, error) {
	modules, err := p.listReplacements()
	if err != nil {
		return nil, err
	}
	needed := map[string][]string{p.Module: {"go.mod", "go.sum"}}
	out, err := runGo(ctx, p.Module, "list", "-e", "-deps", "-json=ImportPath,Module,GoFiles,CgoFiles,SFiles,EmbedFiles", p.Package)
	for packages := json.NewDecoder(strings.NewReader(out)); err == nil && packages.More(); {
		var pkg struct {
			ImportPath string
			Module     struct {
				Path string
				Main bool
			}
			GoFiles, CgoFiles, SFiles, EmbedFiles []string
		}
		err = packages.Decode(&pkg)
		dir := modules[pkg.Module.Path]
		if pkg.Module.Main {
			dir = p.Module
		}
		for _, name := range slices.Concat(pkg.GoFiles, pkg.CgoFiles, pkg.SFiles, pkg.EmbedFiles) {
			needed[dir] = append(needed[dir], path.Join(".", strings.TrimPrefix(pkg.ImportPath, pkg.Module.Path), name))
		}
	}
	delete(needed, "") // The other modules are published already.
	return needed, err
}

// findPrivateSource returns those of [Program.listSource] that aren't public.
func (p Program) findPrivateSource(ctx context.Context) (private []string, err error) {
	needed, err := p.listSource(ctx)
	if err != nil {
		return nil, err
	}
	for dir, names := range needed {
		files, err := public.List(ctx, dir)
		if err != nil {
			return nil, err
		}
		way, _ := filepath.Rel(p.Module, dir) // On another drive, the names alone must do.
		for _, name := range names {
			if files.Lacks(name) {
				private = append(private, path.Join(filepath.ToSlash(way), name))
			}
		}
	}
	return private, nil
}
