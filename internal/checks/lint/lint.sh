#!/usr/bin/env bash
# Lints the Go, JavaScript and Python files that exempt.txt does not name, or only those that are given:
# staticcheck for Go; ESLint, and TypeScript on the JSDoc types, for JavaScript. go.mod and
# package-lock.json beside this file pin these tools. flake8 and mypy, for Python, are the system's.
set -euo pipefail
cd "$(dirname "$0")/../../.."
root=$PWD tools=internal/checks/lint
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

git ls-files --cached --others --exclude-standard -- "${@:-.}" | grep -vxFf $tools/exempt.txt | grep -v "/testdata/\|^$tools/" |
  while read -r file; do [ ! -f "$file" ] || echo "$file"; done >"$scratch/new" || true
status=0

# Tools check whole packages and follow imports. Findings in exempt files do not count; all else does.
report() {
  if awk -F'[:(]' 'NR == FNR { exempt[$0]; next } /^[^ \t]/ { skip = $1 in exempt && !/\(compile\)$/ } !skip' $tools/exempt.txt "$scratch/findings" | grep .; then
    status=1
  fi
}

check_types() {
  $tools/node_modules/.bin/tsc --noEmit --allowJs --checkJs --strict --skipLibCheck --target esnext --module esnext --moduleResolution bundler \
    --pretty false "$@" >"$scratch/findings" 2>&1 || true
  report
}

module_of() {
  local dir=$1
  while [ ! -f "$dir/go.mod" ]; do dir=$(dirname "$dir"); done
  echo "$dir"
}

grep '\.go$' "$scratch/new" | sed 's,^,./,; s,/[^/]*$,,' | sort -u |
  while read -r dir; do echo "$(module_of "$dir") $root/$dir"; done >"$scratch/packages" || true
if [ -s "$scratch/packages" ]; then
  # "go tool" would ignore GOFLAGS, and compile the standard library once more.
  staticcheck=$scratch/staticcheck
  go -C $tools build -o "$staticcheck" honnef.co/go/tools/cmd/staticcheck
  for module in $(cut -d' ' -f1 "$scratch/packages" | sort -u); do
    prefix=${module#.}/
    mapfile -t packages < <(awk -v module="$module" '$1 == module { sub(/^[^ ]* /, ""); print }' "$scratch/packages")
    # With no check that fails it, staticcheck's exit status says whether it could run.
    (cd "$module" && "$staticcheck" -fail none "${packages[@]}") >"$scratch/found" || status=1
    sed "s,^\([^ 	]\),${prefix#/}\1," "$scratch/found" >"$scratch/findings"
    report
  done
fi

mapfile -t scripts < <(grep '\.m\?js$' "$scratch/new")
if [ "${#scripts[@]}" -gt 0 ]; then
  cmp -s $tools/package-lock.json $tools/node_modules/.installed ||
    (cd $tools && npm ci --silent --no-audit --no-fund && cp package-lock.json node_modules/.installed)
  $tools/node_modules/.bin/eslint --config $tools/eslint.config.mjs "${scripts[@]}" || status=1
  # Members run in Node.js, and all other scripts in a browser.
  mapfile -t members < <(printf '%s\n' "${scripts[@]}" | grep '/member\.js$')
  mapfile -t pages < <(printf '%s\n' "${scripts[@]}" | grep -v '/member\.js$')
  [ "${#pages[@]}" -eq 0 ] || check_types --typeRoots $tools/none "${pages[@]}"
  [ "${#members[@]}" -eq 0 ] || check_types --typeRoots $tools/node_modules/@types --types node --lib esnext --moduleDetection force "${members[@]}"
fi

mapfile -t programs < <(grep '\.py$' "$scratch/new")
if [ "${#programs[@]}" -gt 0 ]; then
  flake8 --max-line-length 130 "${programs[@]}" || status=1
  mypy --strict --no-error-summary --cache-dir "$scratch/mypy" "${programs[@]}" || status=1
fi
exit $status
