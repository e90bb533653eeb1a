// Package publish puts the report together: a page for each experiment, and an index with the scorecard.
//
// Package figures turns an experiment's trials into figures and tables, and package report lays out the HTML. A run draws
// only the pages of its own experiments (report.go). The index lists the others with the outcomes that are known without
// any work, and `repro serve` draws their pages when it needs them. Package paper writes the files that are committed.
package publish
