# shellcheck shell=bash
# The functions that every case may use. Each cases.sh starts with this file.
set -Eeuo pipefail
shopt -s inherit_errexit
trap '[[ $BASH_COMMAND == python3* ]] || echo "${BASH_SOURCE[0]-}:$LINENO: $BASH_COMMAND" >&2' ERR
fail() { echo "$*" >&2; exit 1; }

# exits 0,4 COMMAND...: runs COMMAND and requires one of these exit statuses.
# Leaves the files `stdout` and `stderr`, and the variable $status.
exits() {
  local allowed=$1; shift; status=0
  "$@" >stdout 2>stderr || status=$?
  [[ ,$allowed, == *,$status,* ]] || fail "${2-}: status $status, not $allowed. $(head -n 1 stderr)"
  ((status != 2)) || fits_screen stderr
}

# fits_screen FILE: requires that a single error fills at most 24 lines of 80 columns, with all that
# follows it. Ordain wraps only for a terminal, and then indents by the width of "error: ".
fits_screen() {
  local start='^(error|[^ ]+:[0-9]+:[0-9]+): ' rows
  [[ $(grep -acE "$start" "$1") == 1 ]] || return 0
  rows=$(sed -nE "/$start/,\$ { s/^error: //; p }" "$1" | fold -s -w 74 | wc -l)
  ((rows <= 24)) || fail "an error fills $rows lines: $(grep -aE "$start" "$1")"
}

# or_refused PATTERN: after status 2 the case ends here. It is right if stderr names the cause.
or_refused() {
  ((status == 2)) || return 0
  grep -qiE -- "$1" stderr || fail "the refusal does not name /$1/. $(head -n 1 stderr)"
  exit 0
}

# run_of REPRO...: prints the repros without their key "repro", which describes other runs too.
run_of() { sed '/^  "repro": {$/,/^  }/d' "$@"; }

# value EXPRESSION prints a Python expression; holds EXPRESSION requires it to be true.
# `r` is the JSON object in `stdout`, and trace(FILE) is the list of events in an .ndjson file.
value() {
  python3 -S -c 'import json, sys
r = json.load(open("stdout"))
def trace(path): return [json.loads(line) for line in open(path)]
print(eval(sys.argv[1]))' "$1"
}
holds() { [[ $(value "bool($1)") == True ]] || fail "not true: $(tr -s '\n ' ' ' <<<"$1")"; }
