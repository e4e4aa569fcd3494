# shellcheck shell=bash
. "$CASES/prelude.sh"

# new writes a valid scenario for each system, and never replaces a file.
case_new_scenario() {
  for system in raft paxos 2pc 3pc hashing sharding mapreduce spark; do
    exits 0 "$ORDAIN" new my/$system.json --protocol $system
  done
  exits 0 "$ORDAIN" validate my/*.json
  exits 0 "$ORDAIN" run my/paxos.json --seed 7
  exits 2 "$ORDAIN" new my/raft.json --protocol paxos
  grep -q raft my/raft.json
  exits 2 "$ORDAIN" new x.json --protocol rafd
  test ! -e x.json
  exits 0 "$ORDAIN" new x.json
  test -e x.json/CMakeLists.txt
  grep -q -e --protocol stderr
}

# The error for an empty cell names a filter, with which mean gives the means.
case_mean_with_empty_cell() {
  sed -i 's/average/mean/; s/a,30/a,/' scores.json
  remedy=$("$ORDAIN" run scores.json 2>&1 | grep -o "filter([^)]*)" || true)
  sed -i "s/text(t)/&.$remedy/" scores.json
  exits 0 "$ORDAIN" run scores.json --format json
  holds 'r["results"][0]["size"] == 2 and "15" in str(r["results"][0]["elements"])'
}

# Common names of settings and a bare verdict have their usual meaning.
case_common_words() {
  echo '{"protocol": "hashing", "nodes": 5, "config": {"vnodes": 7, "replicas": 4}, "expect": "violation"}' >a.json
  exits 1 "$ORDAIN" run a.json --seed 1 --set /duration=10ms --save-repro r.json
  grep -q '"tokens": 7' r.json
  grep -q '"n": 4' r.json
  sed -i 's/"vnodes"/"tokens": 3, &/' a.json
  exits 2 "$ORDAIN" validate a.json
}

# A setting that the swarm samples causes no warning in a run that ignores it.
case_sampled_setting() {
  echo '{"protocol": "mapreduce", "nodes": 3, "config": {"reducers": 2}, "swarm": {"config": {"/config/argument": {"any": ["a", "b"]}}}}' >a.json
  exits 0 "$ORDAIN" run a.json --seed 1 --timeline
  grep -q '^sampled  *argument' stdout
  [[ ! -s stderr ]]
}

# new writes a story that passes for each system, and never replaces a file.
case_new_story() {
  for system in raft paxos 2pc 3pc hashing sharding mapreduce spark multi_paxos fast_paxos pbft; do
    exits 0 "$ORDAIN" new my/$system --story --protocol $system
    grep -q '"expect"' my/$system.json
  done
  exits 0 "$ORDAIN" run my/*.json --seeds 1..3 --jobs 1
  exits 2 "$ORDAIN" new my/paxos.json --story
  grep -q propose my/paxos.json
  exits 2 "$ORDAIN" new x.json --story --protocol ping
  exits 2 "$ORDAIN" new x.json --story --cluster
  test ! -e x.json
  exits 0 "$ORDAIN" complete -- new x.json --protocol 2
  grep -q ^2pc stdout
}

# Each system's first example is one of its stories. No swarm, repro or playground is listed as one.
case_listed_stories() { # slow
  for system in raft paxos 2pc 3pc hashing sharding mapreduce spark multi_paxos pbft; do
    exits 0 "$ORDAIN" list $system
    first=$(awk '$1 == "ordain" { print $3; exit }' stdout)
    exits 0 "$ORDAIN" run "$first" --quiet
    exits 0 "$ORDAIN" list $system stories
    grep -q "^[a-z_]*/${first#*/}\b" stdout
    if grep /swarm stdout; then fail 'a swarm is no story'; fi
  done
  exits 0 "$ORDAIN" list stories --format json
  holds '"put_crash_get" in [row["name"] for row in r]'
  if grep -E '"path": .*/(swarm|regressions/|playgrounds/)' stdout; then fail 'no story'; fi
}

# A newcomer's guess works, or its error names what does.
case_guesses() {
  advises() {
    exits 2 "$ORDAIN" "${@:2}"
    grep -qF -- "$1" stderr || fail "${*:2} does not advise $1"
  }
  "$ORDAIN" new story.json --story --quiet
  advises 'ordain run story.json' story.json
  advises 'ordain run story.json' test story.json
  advises 'ordain run story.json' check story.json
  advises 'one of: put, get' run story.json --set '/events/0={"read": "x"}'
  exits 0 "$ORDAIN" new story
  grep -q -- --story stderr
  exits 0 "$ORDAIN" list leader_completeness
  grep -q 'entry committed' stdout
  exits 0 "$ORDAIN" list raft heartbeat
  grep -q 50ms stdout
}

# --at takes a time as the timeline prints it, and includes the events of that millisecond.
case_state_at_a_time() {
  state() { exits "$1" "$ORDAIN" replay saved.json --state "$node" --at "$2" --format json; }
  exits 0 "$ORDAIN" run raft/put_crash_get --save-repro saved.json
  read -r time node _ < <(grep 'is elected' stdout)
  state 0 "$time"
  holds 'r["state"]["role"] == "leader"'
  state 0 "$((10#${time//[.s]/} - 1))ms"
  holds 'r["state"]["role"] == "candidate"'
  state 2 1h
  grep -q 'last event is at' stderr
  state 2 -1s
}
