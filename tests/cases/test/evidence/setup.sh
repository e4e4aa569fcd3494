# shellcheck shell=bash

# app SUBCOMMAND MODE ARGUMENT...
app() { "$ORDAIN" "$1" "${@:3}" --cluster app.json --var "mode=$2"; }

says() { tr -s ' \n' ' ' <stdout | grep -E -- "$1" >/dev/null || fail "no /$1/ in the output"; }

# raft_scenario MEMBERS: writes s.json.
raft_scenario() { echo '{"protocol": "raft", "duration": "1s", "liveness": false, '"$1}" >s.json; }
