# shellcheck shell=bash

# app STATUS HABITS KEYS [FLAG...]: tests the application with further keys in its cluster file.
app() {
  local habits="\"${2// /\", \"}\""
  cat >cluster.json <<END
{"servers": {"db": {"ports": {"api": 7000}, "forbidden_log": ["PANIC"],
                    "command": ["/usr/bin/python3", "-S", "server.py", $habits]}},
 "clients": {"command": ["/usr/bin/python3", "-S", "client.py", $habits]},
 "startup": "0s", "time_limit": "1s", "recovery": "1s" ${3:+, $3}}
END
  exits "$1" "$ORDAIN" test --cluster cluster.json --seed 1 --jobs 1 "${@:4}"
}

killed() { app "$@" --set '/faults=[{"at": "800ms", "kill": "db1", "for": "100ms"}]'; }

says() {
  cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/ in $(<stdout)"
}
