// Package lab has a project, which finds and checks experiment definitions, and returns their results. A command puts
// three values together, and none of them changes once it's built:
//
//	Project       where the definitions, the lockfile, the datasets and the cache are    project.go
//	run.Request   what the command's flags ask for                                       run/request.go
//	Result        an experiment's claims and notes                                       result.go
//
// A definition passes these packages from top to bottom:
//
//	define     reads experiments/<paper>/<name>.yaml, which a [Catalog] finds by its name
//	sweep      expands it into configurations
//	run        decides where each one's trials come from, and runs the missing ones in a world
//	judge      evaluates expressions over the trials, and gives each claim an outcome
//	notes      says what a reader must know about those
//	publish    draws figures and tables, and writes the report and paper/
package lab
