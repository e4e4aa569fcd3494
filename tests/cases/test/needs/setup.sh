# shellcheck shell=bash

# store BUG ARGUMENT...: the test must fail.
store() {
  exits 1 "$ORDAIN" test --cluster store.json --var "bug=$1" --jobs 1 \
    --out found --no-store "${@:2}"
}

# crash_at TIME MEMBERS: prints the setting for one power loss.
crash_at() { echo '/faults=[{"at": "'"$1"'", "crash": "db1", "for": "50ms", '"$2}]"; }

says() { tr -s ' \n' ' ' <stdout | grep -E -- "$1" >/dev/null || fail "no /$1/ in the output"; }
