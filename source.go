// Package swimlab holds the repository's own files. The laboratory is package
// [github.com/swimlab/swimlab/experiments]; the protocols are swim, lifeguard and vivaldi.
package swimlab

import "embed"

// Go embeds what lies in the working tree, and refuses to build if a pattern matches nothing, or
// matches a symbolic link or a name with a character such as ' or :. So no pattern names a whole
// folder, and each one for generated files also matches a file that stays when they are deleted.
// source_test.go says when a tracked file needs a pattern.

//go:embed source.go source.txt go.mod go.sum Makefile LICENSE CITATION.cff
//go:embed README.md CHANGELOG.md CONTRIBUTING.md RESEARCH.md RFC.md

// Code. [^._]*.go is what the compiler reads. internal/peer is a module of its own, which Go cannot embed.
//go:embed cmd/repro/[^._]*.go cmd/repro/default.pgo experiments/[^._]*.go notebooks/nb/[^._]*.go
//go:embed swim/[^._]*.go swim/live/[^._]*.go swim/live/[a-z]*/[^._]*.go swim/live/[a-z]*/[a-z]*/[^._]*.go
//go:embed lifeguard/[^._]*.go lifeguard/[a-z]*/[^._]*.go vivaldi/[^._]*.go datasets/[^._]*.go datasets/importing/[^._]*.go
//go:embed internal/[a-oq-z]*/[^._]*.go internal/[a-oq-z]*/[a-z]*/[^._]*.go internal/[a-oq-z]*/[a-z]*/[a-z]*/[^._]*.go
//go:embed internal/publish/[^._]*.go internal/publish/[a-z]*/[^._]*.go internal/publish/[a-z]*/[a-z]*/[^._]*.go

// What that code embeds.
//go:embed internal/lab/toy/wait.yaml internal/lab/workspace/template/[A-Za-z]*.tmpl internal/publish/[a-z]*/[a-z]*.tmpl
//go:embed internal/publish/[a-z]*/[a-z]*/[a-z]*.*html internal/publish/[a-z]*/[a-z]*/[a-z]*.css
//go:embed internal/publish/[a-z]*/[a-z]*/[a-z]*.js internal/publish/serve/web/js/[a-z]*.js

// Manuals and notes.
//go:embed swim/[A-Z][A-Z]*[A-Z].md swim/live/[A-Z][A-Z]*[A-Z].md swim/live/detection.yml internal/publish/serve/attack.png
//go:embed datasets/README.md datasets/IMPORT.md experiments/[A-Z][A-Z]*[A-Z].md experiments/incidents/SCHEDULES.md
//go:embed notebooks/README.md notebooks/READING.md notebooks/slow-members.md notebooks/0[1-3]-*[a-z].ipynb
//go:embed notebooks/papers/[a-z]*[a-z0-9].md notebooks/papers/questions.yaml

// Datasets.
//go:embed datasets/cities.csv datasets/king1740/dataset.yaml datasets/synthetic-[gi]*/dataset.yaml
//go:embed datasets/aws2025/dataset.yaml datasets/aws2025/SHA256SUMS
//go:embed datasets/planetlab490/dataset.yaml datasets/planetlab490/SHA256SUMS
//go:embed datasets/seattle99/dataset.yaml datasets/seattle99/SHA256SUMS
//go:embed datasets/wondernetwork242/dataset.yaml datasets/wondernetwork242/SHA256SUMS
//go:embed datasets/recordings/loopback32-*/dataset.yaml datasets/recordings/loopback32-*/RECORDING.md datasets/recordings/loopback32-*/raw/matrix
//go:embed datasets/recordings/loopback32-*/members.json datasets/recordings/loopback32-*/[a-z]*.jsonl

// Experiments. Their folders are named, so that a user's own folder is not embedded.
//go:embed experiments/agreement/README.md experiments/agreement/[a-z]*[a-z0-9].yaml
//go:embed experiments/attacks2006/README.md experiments/attacks2006/[a-z]*[a-z0-9].yaml
//go:embed experiments/currey2019/README.md experiments/currey2019/[a-z]*[a-z0-9].yaml
//go:embed experiments/detectors/README.md experiments/detectors/[a-z]*[a-z0-9].yaml
//go:embed experiments/ideas/README.md experiments/ideas/[a-z]*[a-z0-9].yaml
//go:embed experiments/incidents/README.md experiments/incidents/[a-z]*[a-z0-9].yaml
//go:embed experiments/joining/README.md experiments/joining/[a-z]*[a-z0-9].yaml
//go:embed experiments/ledlie2007/README.md experiments/ledlie2007/[a-z]*[a-z0-9].yaml
//go:embed experiments/lifeguard2018/README.md experiments/lifeguard2018/[a-z]*[a-z0-9].yaml
//go:embed experiments/scale/README.md experiments/scale/[a-z]*[a-z0-9].yaml
//go:embed experiments/swim2002/README.md experiments/swim2002/[a-z]*[a-z0-9].yaml
//go:embed experiments/vivaldi2004/README.md experiments/vivaldi2004/[a-z]*[a-z0-9].yaml
//go:embed experiments/witness/README.md experiments/witness/[a-z]*[a-z0-9].yaml
//go:embed experiments/[a-z]*/superseded/[a-z]*.v*[0-9].yaml experiments/[a-z]*/re[cf][eo]r*/[a-z]*.json*[lz]

// The papers. The first line begins with Typst files or scorecard.svg. The second is README.md or claims.md, and refs.bib or repro.lock; the third is
// the SVG and Typst files of _keep/, figures/ and tables/.
//go:embed paper/[a-z]*[a-z].[st][vy][gp] paper/[a-z]*[a-z].json paper/build.mjs
//go:embed paper/[Rc][El][Aa]*[Es].md paper/re[fp][rs]*[bk]
//go:embed paper/[_ft][kia][egb]*/[a-z]*[a-z0-9].[st][vy][gp]

// Source is the repository: code, definitions, recordings, reference results, notes, and what
// paper/ has of the results. With it repro works outside a checkout, and knows the code that it
// was built from. Its file source.txt lists the project's own files; repro passes on no others.
var Source embed.FS
