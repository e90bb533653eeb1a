package run

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/run/reference"
	"github.com/swimlab/swimlab/internal/trial"
)

// StoredFile is the content of a recording or a file of stored results, read without its definition.
type StoredFile struct {
	Path           string
	Experiment     string
	Version        int
	Configurations []StoredConfiguration
}

// StoredConfiguration has a configuration's label, and its trials in order from seed 1.
type StoredConfiguration struct {
	Label  string
	Trials []trial.Observations
}

// NamesStoredFile reports whether a path has the extension of a recording or of stored results.
func NamesStoredFile(path string) bool {
	return strings.HasSuffix(strings.TrimSuffix(path, ".gz"), ".jsonl")
}

// ReadStoredFile reads all trials of a recording or a file of stored results, and verifies their checksums.
func ReadStoredFile(path string) (StoredFile, error) {
	if _, err := os.Stat(path); err != nil {
		return StoredFile{}, fmt.Errorf("%w; expected a file in a reference/ or recorded/ directory", err)
	}
	if strings.HasSuffix(path, ".gz") {
		return readStoredResults(path)
	}
	r, err := readRecording("", filepath.ToSlash(path))
	if err != nil {
		return StoredFile{}, err
	}
	if r.cells == nil {
		return StoredFile{}, fmt.Errorf("%s has no lines with trials; restore the recording from Git", path)
	}
	file := StoredFile{Path: path, Experiment: r.Experiment, Version: r.Version}
	for _, cell := range r.cells {
		byNumber, err := decodeTrials(path, cell.lines)
		if err != nil {
			return file, err
		}
		c := StoredConfiguration{Label: cell.name}
		for number := range len(byNumber) {
			c.Trials = append(c.Trials, byNumber[number+1])
		}
		file.Configurations = append(file.Configurations, c)
	}
	return file, nil
}

func readStoredResults(path string) (StoredFile, error) {
	f, err := reference.Open(os.DirFS(filepath.Dir(path)), filepath.Base(path))
	if err != nil {
		return StoredFile{}, err
	}
	cells, err := f.Cells()
	if err != nil {
		return StoredFile{}, err
	}
	file := StoredFile{Path: path, Experiment: f.Experiment, Version: f.Version}
	for _, cell := range cells {
		c := StoredConfiguration{Label: cell.Name, Trials: make([]trial.Observations, len(cell.Lines))}
		for i, line := range cell.Lines {
			if err := json.Unmarshal(line, &c.Trials[i]); err != nil {
				return file, fmt.Errorf("%s: seed %d of %s: %w", path, i+1, cell.Name, err)
			}
		}
		file.Configurations = append(file.Configurations, c)
	}
	return file, nil
}
