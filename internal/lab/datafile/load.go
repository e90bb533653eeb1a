package datafile

import (
	"bytes"
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/datasets/importing"
	"github.com/swimlab/swimlab/internal/lab/memo"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/text/leftover"
)

// load imports a dataset, unless a memo has the import of the same content with the same flags. A missing file that may be
// private only makes the dataset unavailable. Any other error is a [define.FileError].
func (s *supplier) load(name string, file *File) (files map[string][]byte, err error) {
	d := file.Definitions[0]
	flags, err := parseFlags(d.Datasets[name].Import)
	if err != nil {
		return nil, d.Blame("datasets."+name+".import", "%v; see `repro datasets import --help`", err)
	}
	if len(file.Inputs) == 0 {
		err := fmt.Errorf("%s reads the dataset %s from %s, which is missing from the workspace; "+
			"restore it, or set datasets.%[2]s.from to its path from the workspace's root, or to a URL", d.File(), name, file.Path)
		if s.IsExpected != nil && s.hasDirectoryOf(file.Path) && s.IsExpected(file.Path) {
			err = d.Blame("datasets."+name+".from", "%s is missing; restore it, correct the path, list it in .gitignore if it is private, or write a note as a sentence", file.Path)
		}
		return nil, err
	}
	isPrivate := s.IsPrivate != nil && slices.ContainsFunc(file.Inputs, s.IsPrivate)
	stamp := func() string {
		text := fmt.Sprintln(file.Path, d.Datasets[name].Import, isPrivate)
		for _, input := range s.listInputs(file.Path) {
			text += fmt.Sprintln(input, memo.FileSum(filepath.Join(s.Dir, input)))
		}
		return text
	}
	memos, before := memo.Folder{Dir: filepath.Join(s.Dir, ".repro", "datasets")}, stamp()
	if s.Code != nil {
		memos.Program, _ = run.ProgramOf(s.Code, workspace.Module) // The command has reported any error.
	}
	if saved, found := memo.PeekBytes(memos, name, before); found && gob.NewDecoder(bytes.NewReader(saved)).Decode(&files) == nil {
		return files, nil
	}
	if files, err = s.read(name, file.Path, flags, isPrivate); err != nil {
		return nil, d.Blame("datasets."+name, "%w (put any flags in datasets.%s.import, or if from is only a note, write it as a sentence)", err, name)
	}
	var saved bytes.Buffer // JSON would take several times as long to read.
	if gob.NewEncoder(&saved).Encode(files) == nil && stamp() == before {
		memo.PutBytes(memos, name, before, saved.Bytes())
	}
	return files, nil
}

// read does what `repro datasets import` would do in the workspace's root.
func (s *supplier) read(name, file string, flags *Flags, isPrivate bool) (map[string][]byte, error) {
	o, err := flags.Options(datasets.NewStore(""), name)
	if err != nil {
		return nil, err
	}
	o.Dir = s.Dir
	read, err := importing.ReadFiles(s.ctx, []string{file}, nil, o)
	if err != nil {
		return nil, err
	}
	set := flags.Describe(name, []string{file}, read)
	if isPrivate {
		set.Reading = nil
	}
	return datasets.Encode(set, read.Matrix)
}

// listInputs returns a file, or those in a directory that aren't hidden. It includes what can't be read, so that the import
// reports it.
func (c Config) listInputs(file string) (inputs []string) {
	_ = fs.WalkDir(os.DirFS(c.Dir), file, func(name string, entry fs.DirEntry, err error) error { // It never returns an error.
		isHidden := name != file && leftover.Is(name)
		switch {
		case errors.Is(err, fs.ErrNotExist):
		case isHidden && entry.IsDir():
			return fs.SkipDir
		case err != nil, !isHidden && !entry.IsDir():
			inputs = append(inputs, name)
		}
		return nil
	})
	return inputs
}

// parseFlags reads the value of the key import.
func parseFlags(text string) (*Flags, error) {
	if strings.ContainsAny(quoted.ReplaceAllString(text, ""), `'"`) {
		return nil, errors.New("a quote isn't closed")
	}
	set := pflag.NewFlagSet("import", pflag.ContinueOnError)
	set.SetOutput(io.Discard)
	flags := AddFlags(set)
	err := set.Parse(splitWords(text))
	if err == nil && set.NArg() > 0 {
		err = fmt.Errorf("%q is not a flag; quote a value that has spaces, and name a directory in from to read several files", set.Arg(0))
	}
	return flags, err
}

var (
	quoted = regexp.MustCompile(`'[^']*'|"[^"]*"`)
	word   = regexp.MustCompile(`(?:` + quoted.String() + `|\S)+`)
)

// splitWords splits text at the spaces outside quotes, and removes the quotes.
func splitWords(text string) []string {
	words := word.FindAllString(text, -1)
	for i := range words {
		words[i] = quoted.ReplaceAllStringFunc(words[i], func(part string) string { return part[1 : len(part)-1] })
	}
	return words
}
