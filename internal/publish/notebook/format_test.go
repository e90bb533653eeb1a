package notebook

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const saved = `{
 "cells": [
  {
   "attachments": {
    "pasted.png": {
     "image/png": "iVBORw0KGgo="
    }
   },
   "cell_type": "markdown",
   "id": "title",
   "metadata": {},
   "source": [
    "# a < b & c\n",
    "text"
   ]
  },
  {
   "cell_type": "code",
   "execution_count": 1,
   "id": "code",
   "metadata": {
    "tags": []
   },
   "outputs": [
    {
     "name": "stdout",
     "output_type": "stream",
     "text": [
      "hello\n"
     ]
    },
    {
     "data": {
      "image/svg+xml": [
       "<svg/>"
      ]
     },
     "metadata": {},
     "output_type": "display_data"
    },
    {
     "ename": "failed",
     "evalue": "exit status 1",
     "output_type": "error",
     "traceback": []
    }
   ],
   "source": [
    "%%\n",
    "println(1)"
   ]
  },
  {
   "cell_type": "code",
   "execution_count": null,
   "id": "new",
   "metadata": {},
   "outputs": [],
   "source": []
  }
 ],
 "metadata": {
  "kernelspec": {
   "display_name": "Go (gonb)",
   "language": "go",
   "name": "gonb"
  }
 },
 "nbformat": 4,
 "nbformat_minor": 5
}
`

func TestReadingAndWritingKeepsEveryByte(t *testing.T) {
	path := filepath.Join(t.TempDir(), "book.ipynb")
	require.NoError(t, os.WriteFile(path, []byte(saved), 0o644))
	n, err := Read(path)
	require.NoError(t, err)
	assert.EqualValues(t, "# a < b & c\ntext", n.Cells[0].Source)
	require.NoError(t, n.Write(path))
	again, err := os.ReadFile(path)
	require.NoError(t, err)
	assert.Equal(t, saved, string(again))
	assert.Empty(t, Diff(n, n))
}

func TestReadRefusesWhatIsNoNotebook(t *testing.T) {
	for text, want := range map[string]string{
		`{`:                                    "not a notebook",
		`{"nbformat": 4, "shells": []}`:        `unknown field "shells"`,
		`{"nbformat": 4, "nbformat_minor": 4}`: "nbformat 4.4 is not supported; save the notebook as 4.5 or later",
		`{"nbformat": 4, "nbformat_minor": 5, "cells": [{"cell_type": "code", "source": ""}]}`:                                         `cell 1: id "" is not valid; expected 1 to 64 letters`,
		`{"nbformat": 4, "nbformat_minor": 5, "cells": [{"cell_type": "poem", "id": "a"}]}`:                                            `cell_type "poem" is not valid; expected code, markdown or raw`,
		`{"nbformat": 4, "nbformat_minor": 5, "cells": [{"cell_type": "code", "id": "a", "outputs": [{"output_type": "smell"}]}]}`:     `output_type "smell" is not valid; expected`,
		`{"nbformat": 4, "nbformat_minor": 5, "cells": [{"cell_type": "code", "id": "a"}, {"cell_type": "markdown", "id": "a"}]}`:      `cell 2: id "a" is also the id of cell 1`,
		`{"nbformat": 4, "nbformat_minor": 5, "cells": []} {}`:                                                                         "unexpected data after the end",
		`{"nbformat": 4, "nbformat_minor": 5, "cells": [{"cell_type": "markdown", "id": "a", "outputs": [], "source": ["no place"]}]}`: `a markdown cell cannot have "outputs"`,
	} {
		path := filepath.Join(t.TempDir(), "book.ipynb")
		require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
		_, err := Read(path)
		require.Error(t, err, text)
		assert.Contains(t, err.Error(), path)
		assert.Contains(t, err.Error(), want)
	}
}

func TestDiffNamesEachDifference(t *testing.T) {
	was, now := bookOf("a", "b"), bookOf("a", "b")
	was.Cells[1].Outputs = []Output{{Kind: "stream", Name: "stdout", Text: "one\ntwo\n"}}
	assert.Equal(t, "cell 2 (id b): output 1 (stream) recorded, none now", Diff(was, now))
	assert.Equal(t, "cell 2 (id b): output 1 (stream) not recorded", Diff(now, was))
	now.Cells[1].Outputs = []Output{{Kind: "stream", Name: "stdout", Text: "one\nthree\n"}}
	assert.Equal(t, `cell 2 (id b): output 1: "two" recorded, "three" now`, Diff(was, now))
	now.Cells[0].Count = 1
	assert.Regexp(t, `^cell 1 \(id a\): execution count 0 recorded, 1 now\ncell 2 `, Diff(was, now))
}

// A picture is one long line, and differs far behind its beginning.
func TestDiffSeesTheEndOfALongLine(t *testing.T) {
	was, now := bookOf("a"), bookOf("a")
	picture := func(x string) []Output {
		return []Output{{Kind: "stream", Name: "stdout", Text: Text("<svg>" + strings.Repeat("<path/>", 100) + x + "</svg>\n")}}
	}
	was.Cells[0].Outputs, now.Cells[0].Outputs = picture("<circle r='1'/>"), picture("<circle r='2'/>")
	d := Diff(was, now)
	assert.Contains(t, d, "<circle r='1'/></svg>\" recorded")
	assert.Contains(t, d, "<circle r='2'/></svg>\" now")
}

func TestAnUnwritableFolderLeavesTheNotebookWhole(t *testing.T) {
	assert.Error(t, bookOf("a").Write(filepath.Join(t.TempDir(), "no", "such", "book.ipynb")))
}
