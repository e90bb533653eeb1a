package publish

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
)

var (
	// wordInDocument is anything that may name a value, a figure or a table. The second group matches if a macro or a
	// Typst expression completes it, as in \result{mine/#1} and "mine/" + name, and the third if it ends a string.
	wordInDocument = regexp.MustCompile(`([\w./-]+)(?:(#[1-9]|\\[a-zA-Z]|"\s*\+)|("))?`)
	generatedFile  = regexp.MustCompile(`^(?:.*/)?(?:figures|tables)/`)
	scorecardUse   = regexp.MustCompile(`\bscorecard\.(?:svg|json)\b`)
)

// FindExperiments returns the current definitions whose results appear in the document. These are the experiments behind
// its figures, tables, values and scorecard, and those whose claims such a figure or table quotes. A mere mention of an
// experiment selects nothing, and neither does a total such as all.trials, which comes from the lockfile.
func (d Document) FindExperiments(definitions []*define.Definition) []*define.Definition {
	current := slices.DeleteFunc(lab.Current(definitions), func(e *define.Definition) bool { return e.Control() != nil })
	u := uses{definitions: slices.Clone(current), found: map[*define.Definition]bool{}}
	// The file mine-a-b belongs to mine/a-b rather than to a panel of mine/a.
	slices.SortStableFunc(u.definitions, func(a, b *define.Definition) int { return len(b.ID) - len(a.ID) })
	u.readsScorecard = slices.ContainsFunc(d.parts, func(p documentPart) bool { return scorecardUse.MatchString(p.text) })
	for _, part := range d.parts {
		for _, m := range wordInDocument.FindAllStringSubmatch(part.text, -1) {
			u.addWord(m[1], m[2] != "", m[3] != "")
		}
		if !part.isLibrary && scorecardUse.MatchString(part.text) {
			u.addWhere(func(e *define.Definition) bool { return len(e.Scorecard) > 0 })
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
	id, value, hasValue := u.splitValue(word)
	if endsString && u.readsScorecard { // as in scorecard("swim2002")
		u.addWhere(func(e *define.Definition) bool { return e.Source.Paper == word && len(e.Scorecard) > 0 })
	}
	switch file := generatedFile.ReplaceAllString(word, ""); {
	case strings.Contains(file, "-") && !strings.Contains(file, "/"):
		u.addArtifact(strings.TrimRight(file, "."), isBeginning && (file != word || strings.HasSuffix(file, "-")))
	case !strings.Contains(id, "/"):
	case !hasValue && (isBeginning || endsString && strings.HasSuffix(id, "/")):
		u.addWhere(func(e *define.Definition) bool { return strings.HasPrefix(e.ID, id) })
	case isBeginning, endsString, value != "" && strings.TrimRight(value, ".") != "yaml":
		u.addWhere(func(e *define.Definition) bool { return e.ID == id })
	}
}

// splitValue separates a value's ID into the experiment and the rest. Both can have dots, as in mine/loss0.5.mean.
func (u uses) splitValue(word string) (id, value string, hasValue bool) {
	for _, e := range u.definitions {
		if value, hasValue = strings.CutPrefix(word, e.ID+"."); hasValue {
			return e.ID, value, true
		} else if word == e.ID {
			return e.ID, "", false
		}
	}
	return strings.Cut(word, ".")
}

// addArtifact adds the experiment that generates a figure or table, and the experiments that it quotes.
func (u uses) addArtifact(name string, isBeginning bool) {
	candidates := slices.DeleteFunc(slices.Clone(u.definitions), func(e *define.Definition) bool {
		return !strings.HasPrefix(name, path.Dir(e.ID)+"-")
	})
	owner, found := FindArtifact(candidates, name+".svg") // A dot in the name needn't start an extension.
	if !found {
		owner, found = FindArtifact(candidates, name)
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
