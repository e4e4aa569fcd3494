# shellcheck shell=bash
. "$CASES/prelude.sh"

# The shrunk ReadIndex bug marks the late request, and the delayed refusal that answers it.
case_late_refusal_is_marked() {
  exits 0 "$ORDAIN" replay late_refusal.json --lenient --format json
  holds "r['counterexample']['steps'][-1]['late'].startswith('sent in step 18')"
}

# A client does not report a transaction as failed that its coordinator committed before a restart.
case_abort_after_restart() {
  exits 0 "$ORDAIN" run abort_after_restart.json --quiet
}

# With local reads, a replica does not miss a write that the previous Multi-Paxos leader
# acknowledged.
case_read_lease_after_election() {
  exits 0 "$ORDAIN" run read_lease_after_election.json --format json
  holds "r['probes']['lease_acquired'] == 2 and r['probes']['values_reported'] == 1"
}

# quorum_intersection follows a snapshot that replaces a configuration at the same index.
case_snapshot_replaces_configuration() {
  exits 0 "$ORDAIN" run snapshot_replaces_configuration.json --format json
  holds "r['probes']['snapshot_installed'] > 0"
}

# The liveness check of Multi-Paxos knows a configuration that only a snapshot passes on.
case_change_known_by_snapshot() {
  exits 0 "$ORDAIN" run change_known_by_snapshot.json --seed 8529 --quiet
}

# A swarm finds a mutant that needs a setting which only some seeds draw, and refuses one that no
# seed can trigger.
case_drawn_setting_triggers_mutant() {
  search=(fuzz "$SCENARIOS/raft/swarm.json" --runs 50 --until-failure --no-shrink --jobs 1
    --format json)
  exits 1 "$ORDAIN" "${search[@]}" --set '/mutants=["rf.next_le_match"]'
  holds "r['failures'][0]['property'] == 'next_gt_match'"
  exits 2 "$ORDAIN" "${search[@]}" --set '/mutants=["rx.lease_drift"]'
}

# The default swarm finds a bug that needs an early inquiry, and merged reports keep the cluster
# sizes.
case_varied_setting_finds_mutant() {
  echo '{"name": "x", "protocol": "two_phase_commit", "nodes": 3, "swarm": "default"}' >x.json
  exits 1 "$ORDAIN" fuzz x.json --mutant presumes_while_voting --runs 500 --until-failure \
    --no-shrink --jobs 1
  exits 0 "$ORDAIN" fuzz x.json --runs 20 --jobs 1 --shard 0/1 --report x.report
  exits 0 "$ORDAIN" merge x.report --format json
  holds "sorted(r['cluster_sizes']) == ['3', '4', '5'] and sum(r['cluster_sizes'].values()) == 20"
}

# A shipped swarm reaches its required probes in the shortest campaign that requires them.
case_shipped_swarm_reach() {
  exits 0 "$ORDAIN" fuzz "$SCENARIOS/raft/swarm_stability.json" --seed 5550001 --runs 200 --jobs 1
}

# A drawn story's failure recurs with its seed, and shrinks to an ordinary story of one entry.
case_drawn_story() {
  echo '{"protocol": "two_phase_commit", "nodes": 3,
    "swarm": {"actions": [{"put": {"x": 1}}, {"get": "x", "timeout": "1us"}]}}' >drawn.json
  exits 1 "$ORDAIN" fuzz drawn.json --runs 10 --jobs 1 --out found --format json
  holds "len(r['failures']) == 1"
  repro=$(value "r['failures'][0]['repro']")
  exits 1 "$ORDAIN" run drawn.json --seed "$(value "r['failures'][0]['seed']")"
  grep -q 'expected any response' stdout
  cp "$repro" stdout
  holds "'swarm' not in r and len(r['events']) == 1 and 'get' in r['events'][0]"
}
