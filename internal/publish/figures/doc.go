// Package figures builds the figures and tables of one experiment from its results.
//
// [OutcomeOf] and [Evaluator] compute what each figure and table shows. Packages draw/figure and text/table
// render them, and package publish writes the files.
//
// # New axes
//
// A figure or table pools over the axes that it doesn't name, but only over those of the definition in which it was
// written. Its author can't name an axis that someone adds later, so without that limit, extending swim2002/fig4 with
// two loss rates would plot their average under the original title. We rejected these alternatives:
//
//   - Pooling can't be forbidden, because Lifeguard's Table IV pools over its sweep on purpose.
//   - One figure file per value would break the papers and scripts that refer to the existing file name.
//   - One claim per value would break programs that depend on claim IDs, so a claim stays whole and is labeled as pooled.
//   - If --set measure replaced the list of metrics, the definition's figures and claims would lose those that they need.
package figures
