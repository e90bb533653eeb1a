package run

import (
	"cmp"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// Sources is the code that trials run.
type Sources struct {
	// Module is the path of the module that the code belongs to.
	Module string
	// Trees hold its Go files, by the folder of the module that they lie in; "." is its root.
	Trees map[string]fs.FS
	// Versions are those of the other modules, by path.
	Versions map[string]string
}

// SourcesOf are those of a module whose root is files.
func SourcesOf(module string, files fs.FS) Sources {
	return Sources{Module: module, Trees: map[string]fs.FS{".": files}, Versions: map[string]string{}}
}

// Code is the source code that trials run. It reads a package once, when a fingerprint first reaches it.
type Code struct {
	Sources
	*parsedPackages
}

type parsedPackages struct {
	mu       sync.Mutex
	packages map[string]*codePackage // by import path; nil for one that is not among the Sources
}

type codePackage struct {
	declarations []string // a hash each
	places       []string // of each declaration: its package, its file's build constraint, its hash, and the module's packages that it names
	imports      []string
	constrained  bool // one of its files has a build constraint
}

// embeddedPackages holds the [parsedPackages] of each embedded module, so that a notebook, a server or a test parses the
// simulator once, however many labs it sets up.
var embeddedPackages sync.Map

// NewCode reads nothing yet.
func NewCode(from Sources) *Code {
	parsed := &parsedPackages{packages: map[string]*codePackage{}}
	// Only embedded files can't change while the program runs. Sharing any others could hide an edit from the fingerprint.
	if files, isEmbedded := from.Trees["."].(embed.FS); isEmbedded && len(from.Trees) == 1 {
		shared, _ := embeddedPackages.LoadOrStore([2]any{from.Module, files}, parsed)
		parsed = shared.(*parsedPackages)
	}
	return &Code{from, parsed}
}

// readPackage reads a package's Go files, except tests. It returns nil if the Sources have none.
func (c *Code) readPackage(imported string) (*codePackage, error) {
	if p, read := c.packages[imported]; read {
		return p, nil
	}
	var p *codePackage
	for folder, tree := range c.Trees {
		below, within := strings.CutPrefix(imported+"/", path.Join(c.Module, folder)+"/")
		if !within {
			continue
		}
		names, err := fs.Glob(tree, below+"*.go")
		if err != nil {
			return nil, err
		}
		for _, name := range names {
			if strings.HasSuffix(name, "_test.go") {
				continue
			}
			text, err := fs.ReadFile(tree, name)
			if err != nil {
				return nil, err
			}
			p = cmp.Or(p, &codePackage{})
			if err := p.read(path.Join(folder, name), text, c.Module); err != nil {
				return nil, err
			}
		}
	}
	c.packages[imported] = p
	return p, nil
}

// read adds a file's declarations and imports. What is hashed of a declaration is
// its sequence of tokens, without comments and layout. So a declaration that moves to
// another file stays the same.
func (p *codePackage) read(name string, text []byte, module string) error {
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, name, text, 0)
	if err != nil {
		return err
	}
	offset := set.File(file.Package).Offset
	imported := map[string]string{} // paths by the names that the file has for them
	for _, spec := range file.Imports {
		whole, err := strconv.Unquote(spec.Path.Value)
		if err != nil {
			return err
		}
		p.imports = append(p.imports, whole)
		called := packageName(whole)
		if spec.Name != nil {
			called = spec.Name.Name
		}
		imported[called] = whole
	}
	// The import paths for the names before a dot that mean a package, by their place. The
	// parser leaves those without an object that the file does not declare.
	qualifiers := map[int]string{}
	ast.Inspect(file, func(n ast.Node) bool {
		if s, is := n.(*ast.SelectorExpr); is {
			if x, is := s.X.(*ast.Ident); is && x.Obj == nil && imported[x.Name] != "" {
				qualifiers[offset(x.Pos())] = imported[x.Name]
			}
		}
		return true
	})
	constraint := string(buildConstraint.Find(text[:offset(file.Package)]))
	p.constrained = p.constrained || constraint != ""
	for _, d := range file.Decls {
		if g, is := d.(*ast.GenDecl); is && g.Tok == token.IMPORT {
			continue
		}
		from, to := offset(d.Pos()), offset(d.End())
		place := path.Dir(name) + constraint
		hash := hashTokens(text[from:to], func(at int) string {
			word := qualifier(qualifiers[from+at], module)
			if word == "own" {
				place += " " + strings.TrimPrefix(qualifiers[from+at], module)
			}
			return word
		})
		p.declarations, p.places = append(p.declarations, hash), append(p.places, place+" "+hash)
	}
	return nil
}

var buildConstraint = regexp.MustCompile(`(?m)^//go:build [^\r\n]*`)

var majorVersion = regexp.MustCompile(`/v[0-9]+$`)

// packageName is how a package is called unless a file says otherwise.
func packageName(imported string) string {
	return path.Base(majorVersion.ReplaceAllString(imported, ""))
}

// qualifier stands for an imported package in what is hashed: one word for all of
// the module's own.
func qualifier(imported, module string) string {
	if imported == module || strings.HasPrefix(imported, module+"/") {
		return "own"
	}
	return imported
}

// hashTokens hashes a piece of Go source that has been parsed. qualifier says what
// to take for the name at an offset if that means a package, and "" if not.
func hashTokens(text []byte, qualifier func(at int) string) string {
	file := token.NewFileSet().AddFile("", -1, len(text))
	var s scanner.Scanner
	s.Init(file, text, nil, 0)
	separator := token.ILLEGAL // one that has not been written yet
	own := false               // the token before was a package of the module
	lines := make([]byte, 0, 2*len(text))
	for {
		pos, tok, literal := s.Scan()
		if tok == token.EOF {
			sum := sha256.Sum256(lines)
			return hex.EncodeToString(sum[:16])
		}
		if own { // its dot
			own = false
			continue
		}
		// Before a closing bracket a separator is a matter of layout.
		closes := tok == token.RBRACE || tok == token.RPAREN || tok == token.RBRACK
		if separator != token.ILLEGAL && !closes {
			lines = append(strconv.AppendInt(lines, int64(separator), 10), '\n')
		}
		separator = token.ILLEGAL
		of := ""
		if tok == token.IDENT {
			of = qualifier(file.Offset(pos))
		}
		switch {
		case of == "own":
			own = true
			continue
		case of != "":
			literal = of
		case tok == token.SEMICOLON || tok == token.COMMA:
			separator = tok
			continue
		}
		lines = append(append(append(strconv.AppendInt(lines, int64(tok), 10), ' '), literal...), '\n')
	}
}

// Fingerprint hashes the code that can run in trials of a package: its
// declarations, and those of all that it imports. If these are of several packages or under a build constraint, a second
// part after a dash covers where each declaration stands, and which packages it names.
func (c *Code) Fingerprint(of string) (string, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	var declarations, places, versions []string
	reached := map[string]bool{}
	var reach func(imported string) error
	reach = func(imported string) error {
		if reached[imported] {
			return nil
		}
		reached[imported] = true
		p, err := c.readPackage(imported)
		if err != nil {
			return err
		}
		if p == nil {
			if imported == of || imported == c.Module || strings.HasPrefix(imported, c.Module+"/") {
				return fmt.Errorf("cannot hash the code for trials of %s, because the source of %s is not available", of, imported)
			}
			if module := c.moduleOf(imported); module != "" {
				versions = append(versions, module+" "+c.Versions[module])
			}
			return nil
		}
		declarations, places = append(declarations, p.declarations...), append(places, p.places...)
		for _, other := range p.imports {
			if err := reach(other); err != nil {
				return err
			}
		}
		return nil
	}
	if err := reach(of); err != nil {
		return "", err
	}
	slices.Sort(declarations)
	slices.Sort(versions)
	fingerprint := HashLines(slices.Concat(declarations, slices.Compact(versions)))
	if len(declarations) > len(c.packages[of].declarations) || c.packages[of].constrained {
		slices.Sort(places)
		fingerprint += "-" + HashLines(places)
	}
	return fingerprint, nil
}

// FormerCode is the first part of a fingerprint. It is all that releases up to 2e2ed7c4 wrote into recordings and stored results.
func FormerCode(fingerprint string) string {
	former, _, _ := strings.Cut(fingerprint, "-")
	return former
}

// HashLines is a part of a fingerprint.
func HashLines(lines []string) string {
	h := sha256.New()
	for _, line := range lines {
		fmt.Fprintln(h, line)
	}
	return hex.EncodeToString(h.Sum(nil)[:16])
}

// moduleOf finds the module that holds a package, "" for the standard library.
func (c *Code) moduleOf(imported string) string {
	best := ""
	for module := range c.Versions {
		if (imported == module || strings.HasPrefix(imported, module+"/")) && len(module) > len(best) {
			best = module
		}
	}
	return best
}
