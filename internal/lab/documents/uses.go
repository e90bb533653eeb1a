package documents

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
)

var generatedFile = regexp.MustCompile(`^(?:.*/)?(?:figures|tables)/`)

func (s *sourceFile) readsScorecard() bool {
	return strings.Contains(s.text, "scorecard.svg") || strings.Contains(s.text, "scorecard.json")
}

// FindExperiments returns the current definitions that the document cites, or whose figures, tables, values or scorecard it
// shows, and those whose claims such a figure or table quotes. A total such as all.trials selects nothing, because it
// comes from the lockfile.
func (d Document) FindExperiments(definitions []*define.Definition) []*define.Definition {
	current := slices.DeleteFunc(slices.Clone(definitions), func(e *define.Definition) bool { return e.Superseded() || e.Control() != nil })
	u := uses{definitions: slices.Clone(current), found: map[*define.Definition]bool{}}
	// The file mine-a-b belongs to mine/a-b rather than to a panel of mine/a.
	slices.SortStableFunc(u.definitions, func(a, b *define.Definition) int { return len(b.ID) - len(a.ID) })
	u.readsScorecard = slices.ContainsFunc(d.parts, (*sourceFile).readsScorecard)
	for _, part := range d.parts {
		for _, m := range part.listWords() {
			u.addWord(m[1], m[2] != "", m[3] != "")
		}
		// A document may use only some functions of a template that it imports.
		if part.readsScorecard() && !d.Mentions(`import "`+path.Base(part.file)+`"`) {
			u.addWhere(func(e *define.Definition) bool { return len(e.Scorecard) > 0 && d.IsIn(e.Root()) })
		}
	}
	return slices.DeleteFunc(current, func(e *define.Definition) bool { return !u.found[e] })
}

// uses collects the experiments that a document's words refer to.
type uses struct {
	definitions    []*define.Definition
	readsScorecard bool
	found          map[*define.Definition]bool
}

// addWord adds what one word refers to. If the word is only the beginning of a name, it adds every experiment that the
// name could belong to, because running one too many is safer than leaving a result out of date.
func (u uses) addWord(word string, isBeginning, endsString bool) {
	if endsString && u.readsScorecard { // as in scorecard("swim2002")
		u.addWhere(func(e *define.Definition) bool { return e.Source.Paper == word && len(e.Scorecard) > 0 })
	}
	if !strings.ContainsAny(word, "-/") { // Most words are prose, and the pattern below is slow.
		return
	}
	switch file := generatedFile.ReplaceAllString(word, ""); {
	case strings.Contains(file, "-") && !strings.Contains(file, "/"):
		u.addArtifact(strings.TrimRight(file, "."), isBeginning && (file != word || strings.HasSuffix(file, "-")))
	case strings.Contains(word, "/"):
		isBeginning = isBeginning || endsString && strings.HasSuffix(word, "/")
		u.addWhere(func(e *define.Definition) bool { // A dot follows the name in a value's ID, and in the definition's path.
			return strings.Contains("/"+word+".", "/"+e.ID+".") || isBeginning && strings.HasPrefix(e.ID, word)
		})
	}
}

// addArtifact adds the experiment that generates a figure or table, and the experiments that it quotes.
func (u uses) addArtifact(name string, isBeginning bool) {
	candidates := slices.DeleteFunc(slices.Clone(u.definitions), func(e *define.Definition) bool {
		return !strings.HasPrefix(name, path.Dir(e.ID)+"-")
	})
	owner, found := define.FindArtifact(candidates, name+".svg") // A dot in the name needn't start an extension.
	if !found {
		owner, found = define.FindArtifact(candidates, name)
	}
	if found && !isBeginning {
		candidates = []*define.Definition{owner}
	} else {
		candidates = slices.DeleteFunc(candidates, func(e *define.Definition) bool {
			files := strings.ReplaceAll(e.ID, "/", "-") + "-"
			return !isBeginning || !strings.HasPrefix(files, name) && !strings.HasPrefix(name, files)
		})
	}
	for _, owner := range candidates {
		u.found[owner] = true
		for _, q := range owner.Quotations() {
			u.addWhere(func(e *define.Definition) bool { return strings.HasPrefix(q.Claim, e.ID+".") })
		}
	}
}

func (u uses) addWhere(isUsed func(*define.Definition) bool) {
	for _, e := range u.definitions {
		if isUsed(e) {
			u.found[e] = true
		}
	}
}
