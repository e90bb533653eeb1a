name: test
on:
  push: {branches: [main]}
  pull_request:
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      matrix: {target: [test, platforms]}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-go@v6
        with: {go-version: '1.27', check-latest: true, cache-dependency-path: "**/go.sum"}
      - uses: actions/setup-node@v6
        with: {node-version: 26}
      # The script installs packages, and some tests need root. Root uses the caches that setup-go
      # restores, and hands them back to be saved. No test result is taken from them.
      - run: sudo env "PATH=$PATH" "GOCACHE=$(go env GOCACHE)" "GOMODCACHE=$(go env GOMODCACHE)" GOFLAGS=-count=1 .ci/run ${{ matrix.target }}
      - run: sudo chown -R "$USER" "$(go env GOCACHE)" "$(go env GOMODCACHE)"
