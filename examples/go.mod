module github.com/swimlab/swimlab/examples

go 1.26.0
