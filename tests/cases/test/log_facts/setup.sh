# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi

cluster_test() { exits "$1" "$ORDAIN" test --cluster cluster.json --jobs 1 "${@:2}"; }
logs() { printf '%s\n' "$@" >lines; }
# Changes the cluster file with a Python statement on `c`, `db` or `facts`.
edit() {
  /usr/bin/python3 -Sc 'import json, sys
c = json.load(open("cluster.json"))
db, facts = c["servers"]["db"], c["facts"]
exec(sys.argv[1])
json.dump(c, open("cluster.json", "w"), indent=1)' "$1"
}
says() {
  cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/ in the output"
}
refused() {
  edit "$1"
  exits 2 "$ORDAIN" validate cluster.json
  says "$2"
}
# chooses TARGET NODES [OPTION...]: after five lines, many pauses of the target hit exactly these.
chooses() {
  cluster_test 0 \
    --set '/faults=[{"from": "5500ms", "every": "50ms", "for": "1ms", "pause": "'"$1"'"}]' "${@:3}"
  local paused
  paused=$(cd store/latest/node-logs && grep -l pause -- * | xargs)
  [[ ${paused//.log/} == "$2" ]] || fail "paused $paused, not $2"
}

# assertion TYPE HIT MUST_HIT CONDITION MESSAGE [DETAILS]
assertion() {
  printf '{"antithesis_assert": {"details": %s, "assert_type": "%s", "hit": %s, "must_hit": %s, ' \
    "${6:-null}" "${@:1:3}"
  printf '"condition": %s, "message": "%s", "location": {"file": "db.go", "begin_line": 7}}}\n' \
    "$4" "$5"
}
node_test() {
  exits "$1" "$ORDAIN" test -w echo --node-count 1 --time-limit 3 --no-shrink "${@:2}" \
    --bin /usr/bin/python3 sdk.py "$PWD/records"
}
