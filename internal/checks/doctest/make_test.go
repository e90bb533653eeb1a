package doctest

import (
	"crypto/sha256"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/publish/archive"
)

// paperInput is one of the author's files, with an edit that must change the PDF.
type paperInput struct {
	file, text string
	from, to   string
}

var paperInputs = []paperInput{
	{file: "experiments/study/cited.yaml", from: "members: 5", to: "members: 9", text: `title: Cited by the text
system: {protocol: swim, preset: lan, members: 5}
faults: [{at: {uniform: [3s, 4s]}, crash: {members: 1}}]
run: {duration: 30s}
trials: 4
measure: [first_detection_s]
values: [{id: mean, value: mean(first_detection_s), digits: 3}]
`},
	{file: "experiments/study/scripted.yaml", from: "trials: 4", to: "trials: 6", text: `title: Read only by the script
system: {protocol: swim, preset: lan, members: 6}
faults: [{at: {uniform: [3s, 4s]}, crash: {members: 1}}]
run: {duration: 30s}
trials: 4
measure: [first_detection_s]
`},
	{file: "data/office.csv", from: "c,d,30", to: "c,d,300", text: "source,destination,rtt\na,b,10\na,c,20\na,d,25\nb,c,12\nb,d,21\nc,d,30\n"},
	{file: "experiments/study/measured.yaml", from: "--unit ms", to: "--unit us", text: `title: On the author's dataset
datasets: {office: {from: data/office.csv, import: --unit ms}}
system: {protocol: vivaldi, pattern: random}
network: {dataset: office}
run: {samples: 50}
trials: 4
measure: [rms_error_ms]
values: [{id: error, value: mean(rms_error_ms), digits: 3}]
`},
	{file: "analysis.py", from: ":.3f", to: ":.1f", text: `import csv
from pathlib import Path

with open(".repro/exports/study/scripted.csv") as file:
    total = sum(float(row["value"]) for row in csv.DictReader(file))
Path("paper/script-output/total.tex").write_text(f"{total * float(Path('factor.txt').read_text()):.3f}")
`},
	{file: "factor.txt", from: "2", to: "3", text: "2\n"},
	{file: "paper/refs.bib", from: "2002", to: "2003", text: "@misc{swim, author={A. Das}, title={A protocol}, year=2002}\n"},
	{file: "paper/paper.tex", from: "Detection", to: "Noticing", text: `\documentclass{article}
\input{values}
\begin{document}
Detection takes \result{study/cited.mean} s, and \input{script-output/total} s in all~\cite{swim}.
The error is \result{study/measured.error} ms.
\bibliographystyle{plain}\bibliography{refs}
\end{document}
`},
}

func TestMakeRebuildsThePaperFromEachInput(t *testing.T) {
	for _, program := range []string{"git", "make", "pdflatex", "bibtex"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skipf("no %s here, so the paper is not compiled", program)
		}
	}
	author := newWalk(t)
	author.usePython("import csv")
	author.installRepro()
	author.env = append(author.env, "REPRO_OFFLINE=1", "SOURCE_DATE_EPOCH=0", "FORCE_SOURCE_DATE=1") // The time must not change the PDF.
	author.command("repro init study && rm study/experiments/study/accused.yaml", 0)
	author.enter("study")
	for _, input := range paperInputs {
		author.writeFile(input.file, block{lines: []string{input.text}})
	}
	author.command("git init -q && git add .", 0)
	author.makePaper()
	author.command("git add . && git -c user.name=Ada -c user.email=ada@example.org -c commit.gpgsign=false commit -qm Paper", 0)
	assert.NotRegexp(t, `script-output|exports|\.bbl|\.blg`, author.command("git ls-files", 0))

	t.Run("clone", func(t *testing.T) {
		w := author.moveToNewDirectory(t)
		w.command("git clone -q '"+author.dir+"' .", 0)
		assert.Contains(t, w.command("make verify", 0), "skipped    paper/script-output/total")
		w.command("rm -r .repro", 0)
		w.editEachInput()
	})
	t.Run("archive", func(t *testing.T) {
		w := author.moveToNewDirectory(t)
		w.command("make -C '"+author.dir+"' pack", 0)
		w.dir = filepath.Join(w.dir, "artifact")
		require.NoError(t, archive.Extract(filepath.Join(author.dir, "artifact.zip"), w.dir))
		require.NoError(t, os.Remove(filepath.Join(w.dir, "paper", "paper.pdf")))
		require.NoError(t, os.Remove(filepath.Join(w.bin, "repro"))) // A reviewer hasn't installed it.
		w.editEachInput()
	})
}

// moveToNewDirectory returns a shell in an empty directory, with an empty cache.
func (w *walk) moveToNewDirectory(t *testing.T) *walk {
	moved := *w
	moved.T, moved.dir = t, t.TempDir()
	moved.env = append(w.env[:len(w.env):len(w.env)], "XDG_CACHE_HOME="+t.TempDir())
	return &moved
}

// editEachInput checks that the PDF changes with each edit, and not without one.
func (w *walk) editEachInput() {
	before := w.makePaper()
	require.Equal(w, before, w.makePaper(), "no input changed")
	for _, input := range paperInputs {
		require.Contains(w, input.text, input.from)
		w.writeFile(input.file, block{lines: []string{strings.Replace(input.text, input.from, input.to, 1)}})
		after := w.makePaper()
		assert.NotEqual(w, before, after, "the PDF ignores %s", input.file)
		before = after
	}
}

// makePaper returns the checksum of the PDF.
func (w *walk) makePaper() [sha256.Size]byte {
	assert.NotContains(w, w.command("make -j4", 0), "undefined")
	pdf, err := os.ReadFile(filepath.Join(w.dir, "paper", "paper.pdf"))
	require.NoError(w, err)
	return sha256.Sum256(pdf)
}
