# shellcheck shell=bash
# run STATUSES MODE FAULTS [FLAGS...]
run() {
  exits "$1" "$ORDAIN" test --cluster cluster.json --var "mode=$2" --set "/faults=[$3]" \
    --no-shrink --jobs 1 "${@:4}"
}
disk() { echo "{\"at\": \"1s\", \"for\": \"${2-1s}\", \"disk\": {\"target\": \"db1\", $1}}"; }
damage() { echo "{\"at\": \"1s\", \"for\": \"100ms\", \"kill\": ${2-\"db1\"}, \"damage\": {$1}}"; }
restart() { sed -i "s/\"db\": {.*\"count\"/\"db\": {\"restart\": $1, \"count\"/" cluster.json; }
logged() { grep -rqE -- "$1" store/latest/node-logs/ || fail "no log has /$1/"; }
said() { cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" || fail "the output lacks /$1/"; }
never_said() { if (said "$1") 2>/dev/null; then fail "the output has /$1/"; fi; }
# nemesis STATUSES FAULTS [FLAGS...]
nemesis() { exits "$1" "$ORDAIN" test --cluster cluster.json --no-shrink --jobs 1 --nemesis "${@:2}"; }
