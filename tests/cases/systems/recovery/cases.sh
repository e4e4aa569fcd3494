# shellcheck shell=bash
. "$CASES/prelude.sh"

# A fault's name belongs to its crash, and not to the fact of a write that survives it.
case_crash_keeps_its_name() {
  exits 0 "$ORDAIN" run sharded_store/new_owner_crash --seed 1 --verbose
  grep -q 'crashes ("n3 crashes while' stdout
}

# Agreement covers an abort that reached the disk during a crash, except under the rules of engine
# 0.8.
case_surviving_abort() {
  run() {
    exits "$1" "$ORDAIN" run surviving_abort.json --set '/properties=["ac1_agreement"]' "${@:2}"
  }
  run 1
  run 0,4 --set '/fault_semantics="0.8"'
}

# A shard that reached the disk during a crash arrives once.
case_surviving_shard() {
  exits 0 "$ORDAIN" run "$SCENARIOS/sharded_store/new_owner_crash.json" --trace t.ndjson \
    --format json
  holds "len([e['time_ns'] for e in trace('t.ndjson') if e.get('fact') == 'shard_arrived'
    and e['node'] == 'n3']) == 1"
}

# A replaced server catches up despite a reply from before its removal, and no property objects.
case_replaced_server() {
  for catch_up in false true; do
    exits 0 "$ORDAIN" run "$SCENARIOS/raft/replaced_server.json" \
      --set /config/membership/catch_up=$catch_up --trace t.ndjson --format json
    holds "any(1e9 < t < 2.5e9 for t in [e['time_ns']
      for e in trace('t.ndjson') if e.get('fact') == 'committed' and e['node'] == 'n3'])"
  done
}

# A follower catches up under load after a few snapshots, and a Multi-Paxos replica after one.
case_snapshots_under_load() { # slow
  exits 0 "$ORDAIN" run "$SCENARIOS/mutants/raft/snap_loop.json" --set '/mutants=[]' \
    --set '/expect={"verdict": "pass"}' --trace t.ndjson --format json
  holds "1 <= len([e['time_ns'] for e in trace('t.ndjson') if e.get('fact') == 'snapshot_installed'
    and e['node'] == 'n3']) <= 3"
  exits 0 "$ORDAIN" run distant_replica.json --trace t.ndjson --format json
  holds "len([e['time_ns'] for e in trace('t.ndjson') if e.get('fact') == 'snapshot_installed'
    and e['node'] == 'n3']) == 1"
}
