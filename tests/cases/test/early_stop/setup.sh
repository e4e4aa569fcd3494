# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi

# tested STATUS COMPARISON FLAG...: compares the number of operations, and checks the history too.
tested() {
  exits "$1" "$ORDAIN" test --no-store --history saved.edn --format json "${@:3}"
  holds "r['operations']['invoked'] $2"
  exits "$1" "$ORDAIN" check saved.edn
}

# scripted STATUS COMPARISON CHECK FIRST MIDDLE LAST: see client.py.
scripted() {
  cat >cluster.json <<END
{"variables": {"script": ""}, "servers": {"db": {"command": ["sleep", "1000"]}}, "check": {$3},
 "clients": {"count": 1, "command": ["/usr/bin/python3", "-S", "{{dir}}/client.py", "{{script}}"]},
 "startup": "1s", "time_limit": "2s"}
END
  tested "$1" "$2" --cluster cluster.json --faults-from boot --var "script=[[$4], $5, [$6]]"
}
stops() { scripted 1 '< 10' "$@"; }
passes() { scripted 0 '> 60' "$@"; }
