// Package figures builds the figures and tables of one experiment from its results.
//
// [OutcomeOf] and [Evaluator] compute what each figure and table shows. Packages draw/figure and text/table
// render them, and package publish writes the files.
package figures
