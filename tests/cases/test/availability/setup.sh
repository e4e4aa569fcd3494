# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
cc -w -pthread "${server:-node}.c" -o server
released=$SCENARIOS/../tests/released/0.11

says() { tr -s ' \n' ' ' <stdout | grep -E -- "$1" >/dev/null || fail "no /$1/ in $(<stdout)"; }

use_released_modules() { cp --remove-destination "$released"/procfile/ordain_c*.py .; }

# gateways MODE CLASS OPTIONS PORT...: the gateway `left` has the mode, and `right` is correct.
gateways() {
  printf '%s\n' 'db: ./server 7000 db' "left: ./server 7001 $1" 'right: ./server 7002 correct' \
    "client: /usr/bin/python3 -S workload.py $2 '$3' ${*:4}" >Procfile
}

# These take STATUS FLAG...
tested() {
  exits "$1" "$ORDAIN" test --cluster Procfile --jobs 1 --seed 1 --time-limit 4 --no-shrink "${@:2}"
}
isolated() { tested "$@" --set '/faults=[{"at": "4s", "partition": {"isolate": "left"}, "for": "2s"}]'; }
killed() { tested "$@" --set '/faults=[{"at": "4s", "kill": "left", "for": "1s"}]'; }
