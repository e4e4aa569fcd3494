# shellcheck shell=bash
. "$CASES/prelude.sh"

# Stalls expose a lost update between two critical sections. It shrinks to at most three stalls,
# which name their line, replay and stop a debugger. The twin passes, and a replay names a missing
# site.
case_between_locks() { # slow cpu=60
  cc -g -O1 -pthread race.c -o race
  exits 0 "$ORDAIN" test --cluster race.json --var mode=correct --nemesis stall --verify --no-store
  if grep -q 'only at system calls' stderr; then exit 0; fi
  exits 1 "$ORDAIN" test --cluster race.json --var mode=mutex --nemesis stall --runs 20 \
    --until-failure --jobs 1
  grep -qE 'db1 stalls for [0-9]+ ms in add \(race.c:[0-9]+\)' stdout
  python3 -c \
    'import json, sys; assert 1 <= json.load(open(sys.argv[1]))["repro"]["shrunk"]["faults"] <= 3' \
    "$(awk '/^reproduce/ {print $NF; exit}' stdout)"
  [[ $(grep -c 'completes .*, invoked at' stdout) -ge 2 ]] ||
    fail 'the racing operations are missing'
  repro=$(awk '/^reproduce/ {print $NF; exit}' stdout)
  exits 0 "$ORDAIN" replay --cluster race.json --var mode=mutex "$repro" --verbose
  event=$(grep -m1 -E '^ *#?[0-9]+ .*stalls for' stdout | grep -oE '[0-9]+' | sed -n 1p)
  exits 0 "$ORDAIN" replay --cluster race.json --var mode=mutex "$repro" --debug db1 --at "$event" \
    --debugger true
  grep -q 'where its thread stalls' stdout stderr
  strip race
  exits 1 "$ORDAIN" replay --cluster race.json --var mode=mutex "$repro"
  grep -q 'no thread reached offset' stderr
}

# A stall that cannot work is refused with its cause.
case_bad_stalls() {
  cp /bin/true race
  refused() {
    exits 2 "$ORDAIN" test --cluster race.json --no-store --set "/faults=[{\"at\": \"0s\", $1}]"
    grep -qF "$2" stderr
  }
  refused '"stall": "c1"' 'only to servers'
  refused '"stall": "db1", "for": "0s"' '0s'
  refused '"stall": {"target": "db1", "function": "add"}' 'require "offset"'
  refused '"stall": {"target": "db1", "call": "read", "offset": 1}' 'either'
}
