# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi

rule() { holds "r['reasons'][0]['rule'] == '$1'"; }

# Takes STATUS CALLS FLAG...
calls() { exits "$1" "$ORDAIN" test --cluster cluster.json --var "calls=$2" --format json "${@:3}"; }
