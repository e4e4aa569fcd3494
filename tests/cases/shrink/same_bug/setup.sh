# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
cc -o store store.c

says() { cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/ in $(<stdout)"; }

# fails MODE FLAG...
fails() {
  rm -rf found
  exits 1 "$ORDAIN" test --cluster cluster.json --jobs 1 --no-store --out found --var "mode=$1" "${@:2}"
}

# kill_at TIME CALL
kill_at() { echo '{"at": "'"$1"'", "kill": "db1", "for": "10ms", "crash_point": {"call": "'"$2"'"}}'; }
