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
}

# or_refused PATTERN: after status 2 the case ends here. It is right if stderr names the cause.
or_refused() {
  ((status == 2)) || return 0
  grep -qiE -- "$1" stderr || fail "the refusal does not name /$1/. $(head -n 1 stderr)"
  exit 0
}

# value EXPRESSION prints a Python expression; holds EXPRESSION requires it to be true.
# `r` is the JSON object in `stdout`, and trace(FILE) is the list of events in an .ndjson file.
value() {
  python3 -S -c 'import json, sys
r = json.load(open("stdout"))
def trace(path): return [json.loads(line) for line in open(path)]
print(eval(sys.argv[1]))' "$1"
}
holds() { [[ $(value "bool($1)") == True ]] || fail "not true: $(tr -s '\n ' ' ' <<<"$1")"; }
