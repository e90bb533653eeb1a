// Package judge turns what trials observed into numbers and verdicts.
//
//	run.Results
//	      │ EvidenceOf
//	      ▼
//	Evidence ── Evaluate ──▶ Evaluation: what a measure's name and an axis's are worth in some cells
//	      │                  evaluation.go sample.go (a measure's values, reduced once) value.go (numbers, lists)
//	      │ Compile          expression.go functions.go statistic.go     the language of definitions
//	      │                  interval.go grid.go                         how sure each number is
//	      ▼
//	Claim                    claim.go judge.go order.go
//	                         agreement.go papers.go                      the one rule for published numbers (RFC-11)
//	                         control.go                                  what a negative control shows
//
// Two checks need no results: [Rehearse] tries expressions on made-up ones, and
// [UnitOf] finds expressions that mix units.
package judge
