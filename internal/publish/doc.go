// Package publish writes the report and paper/, and verifies them.
//
//	run.Results
//	      │ figures.OutcomeOf
//	      ▼
//	figures.Outcome
//	      │ Update       update.go since.go       after a run: the report, the check for regressions, paper/
//	      ├ Site.Write   site.go                  report/: every figure and table, a page an experiment
//	      ├ Write        artifacts.go locking.go  paper/figures, paper/tables, paper/repro.lock
//	      │              values.go readme.go      paper/values.*, paper/claims.md, README.md
//	      ├ Verify       verify.go                the same, compared instead of written
//	      │              compare.go digest.go     which numbers changed, whatever the wording
//	      └ Diff         diff.go                  what moved between two locks
package publish
