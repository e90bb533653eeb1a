// Package publish turns results into figures, tables, the report and paper/.
//
//	run.Results
//	      │ OutcomeOf    outcome.go               figures.go figure_*.go  tables.go  pictures.go
//	      ▼
//	Outcome
//	      │ Update       update.go since.go       after a run: the report, the check for regressions, paper/
//	      ├ Site.Write   site.go                  report/: every figure and table, a page an experiment
//	      ├ Write        artifacts.go locking.go  paper/figures, paper/tables, paper/repro.lock
//	      │              values.go readme.go      paper/values.*, paper/claims.md, README.md
//	      ├ Verify       verify.go                the same, compared instead of written
//	      └ Diff         diff.go                  what moved between two locks
package publish
