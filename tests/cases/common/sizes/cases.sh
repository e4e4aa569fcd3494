# shellcheck shell=bash
. "$CASES/prelude.sh"

# The table in limits.md has the values of the constants.
case_documented() {
  python3 documented.py "$SCENARIOS/.."
}

# Each scenario beyond a limit on a product is refused under a 1 GB cap, with its place, the product
# and the limit.
case_products() { # slow
  ulimit -v 1000000
  python3 refused.py "$ORDAIN"
}

# An RDD job completes on the largest cluster that limits.md allows.
case_rdd_executors() { # cpu=20
  exits 0 "$ORDAIN" run spark/word_count --set /nodes=10000 --quiet
}

# Large clusters and jobs stay valid.
case_large_but_sensible() {
  exits 0 "$ORDAIN" validate job.json --set /nodes=10000 --set /config/reduces=1000 \
    --set /config/text/lines=10000000
  echo '{"name": "s", "protocol": "raft", "groups": {"g": {"count": 1000, "nodes": 5, "clients": {"count": 10, "outstanding": 10}}}}' >groups.json
  exits 0 "$ORDAIN" validate groups.json
}

# validate neither evaluates a program nor generates its text; the commands that run it refuse too
# much data.
case_validate_evaluates_nothing() { # slow
  exits 0 "$ORDAIN" validate rdd_joins.json
  (
    ulimit -v 150000
    exits 0 "$ORDAIN" validate job.json --set /config/text/lines=10000000
  )
  (
    ulimit -v 150000
    exits 0 "$ORDAIN" validate job.json --set /protocol=rdd --set /config/text/lines=10000000
  )
  ulimit -v 1000000
  for command in run fuzz; do
    exits 2 "$ORDAIN" $command rdd_joins.json
    grep -q '/config/program.*too much data' stderr
  done
  exits 2 "$ORDAIN" run rdd_joins.json --set /config/compare=false
  grep -q '/config/program.*too much data' stderr
}

# A join that writes the square of its input is refused.
case_join_explodes() { # slow
  python3 -c 'print(("k " + "x" * 500 + "\n") * 1000, end="")' >table.txt
  echo '{"name": "s", "protocol": "mapreduce", "nodes": 3, "inputs": {"a": "table.txt", "b": "table.txt"}, "config": {"job": "join"}}' >join.json
  ulimit -v 1000000
  exits 2 "$ORDAIN" run join.json
  grep -q '/config/job.*limit' stderr
  exits 4 "$ORDAIN" run join.json --set /config/compare=false --set /config/block=1000000 \
    --set /config/map_speed=1000000000 --set /config/reduce_speed=1000000000 --format json
  holds "'reduce task writes' in r['undecided']"
}

# The reference of a job does not start again for each record at which the job fails.
case_many_bad_records() { # cpu=4
  exits 4 "$ORDAIN" run job.json --set /config/text/lines=30000 --set /config/fails_at=ba \
    --set /limits/events=10
}

# A fault that triggers itself ends the run as undecided.
case_fault_triggers_itself() {
  exits 4 "$ORDAIN" run fault_loop.json --set /limits/faults=2000 --format json
  holds "'/limits/faults' in r['undecided']"
}

# A run or a search without memory is undecided: neither a violation nor an internal error.
case_out_of_memory() {
  ulimit -v 150000
  exits 4 "$ORDAIN" run raft.json --set /protocol=ping --set /nodes=1000 --format json
  holds "'memory' in r['undecided'] and not r['violations']"
  exits 4 "$ORDAIN" explore raft.json --set /protocol=ping --set /nodes=64 --format json
  holds "r['cut_by'] == 'memory'"
}

# explore refuses a cluster that it cannot search.
case_explore_many_nodes() {
  exits 2 "$ORDAIN" explore raft.json --set /nodes=101
  grep -q '/nodes.*101 servers' stderr
}

# A seed whose drawn values together exceed a limit draws again.
case_swarm_product() {
  exits 0 "$ORDAIN" run job.json --runs 8 --set /config/text/lines=2000 \
    --set '/swarm={"chance": 1, "config": {"/config/block": {"any": [1, 65536]}, "/config/reduces": {"any": [3, 100000]}}}' \
    --set /limits/events=10 --set '/expect={"verdict": "undecided"}'
}

# A range that sets the swarm's ranges is refused.
case_swarm_in_swarm() {
  exits 2 "$ORDAIN" validate raft.json \
    --set '/swarm={"config": {"/swarm/config": {"any": [{"/nodes": [3, 5]}]}}}'
  grep -q 'own ranges' stderr
}

# Deeply nested scenarios and histories are refused without a stack overflow.
case_deep_nesting() {
  nest() { python3 -c 'import sys; print(sys.argv[1] + sys.argv[2] * 300000)' "$2" "$3" >"$1"; }
  for open in '[' '{"a":'; do
    nest s.json '{"about":' "$open"
    exits 2 "$ORDAIN" validate s.json
    nest h.json '[{"type":"invoke","process":0,"f":"read","value":' "$open"
    exits 2 "$ORDAIN" check h.json
  done
  for open in '[' '(' '{:a ' '#{' '#a ' '#_ ' '^a '; do
    nest h.edn '{:type :invoke :process 0 :f :read :value ' "$open"
    exits 2 "$ORDAIN" check h.edn
  done
}

# A posted scenario that takes long to read blocks neither other requests nor SIGTERM.
case_serve_slow_scenario() {
  python3 serve.py "$ORDAIN" slow_scenario
}

# SIGHUP ends the server and its jobs.
case_serve_hangup() {
  python3 serve.py "$ORDAIN" hangup
}

# A job that outlives the server does not keep its port.
case_serve_port_is_freed() {
  python3 serve.py "$ORDAIN" port_is_freed
}
