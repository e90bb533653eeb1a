module github.com/swimlab/swimlab/examples

go 1.27.0
