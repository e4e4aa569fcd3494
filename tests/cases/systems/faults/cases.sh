# shellcheck shell=bash
. "$CASES/prelude.sh"

# A node paused from 1 s to 4 s stays paused when a shorter pause inside that interval ends.
# That pause has no effect.
case_overlapping_pauses() {
  exits 4 "$ORDAIN" run overlap_ends_early.json --trace t.ndjson --format json
  holds "not [e for e in trace('t.ndjson') if e['kind'] == 'send' and e['node'] == 'n1'
    and 1e9 < e['time_ns'] < 4e9]"
}

# A crashed node is not restarted by the end of a second, shorter crash, which has no effect.
case_overlapping_crashes() {
  exits 4 "$ORDAIN" run overlapping_crashes.json --trace t.ndjson --format json
  holds "not [e for e in trace('t.ndjson') if e['kind'] in ('start', 'restart', 'send')
    and e['node'] == 'n2' and 1e9 < e['time_ns'] < 4e9]"
}

# A link fault that only adds loss leaves the 80 ms delay of the links of n3 unchanged.
case_link_fault_keeps_the_rest() {
  exits 0 "$ORDAIN" run link_fault_replaces.json --trace t.ndjson --format json
  holds "min(e['delay_ns'] for e in trace('t.ndjson') if e['kind'] == 'send' and 'n3' in (e['node'],
    e['peer']) and e['node'] != e['peer'] and e['delay_ns'] and 2e9 < e['time_ns'] < 3e9) >= 80e6"
}

# The swarm's loss also applies to links that have a rule in network.links.
case_swarm_reaches_all_links() {
  exits 0 "$ORDAIN" run swarm_skips_link_rules.json --trace t.ndjson --format json
  holds "[e for e in trace('t.ndjson') if e['kind'] == 'drop' and e['cause'] not in ('partition',
    'receiver_down') and {e['node'], e['peer']} in ({'n1', 'n3'}, {'n2', 'n3'})]"
}

# A hold also delays messages that are in flight when it begins, as a partition drops them.
case_hold_in_flight() {
  exits 0 "$ORDAIN" run hold_misses_in_flight.json --trace t.ndjson --format json
  holds "min(e['time_ns'] for e in trace('t.ndjson') if e['kind'] == 'deliver'
    and e['node'] == 'n2') >= 510e6"
}

# A disk stall that began before healing does not get correct Raft reported for a liveness
# violation.
case_fault_outlives_healing() {
  exits 0,4 "$ORDAIN" run fault_outlives_healing.json --seeds 1..5 --format json
  holds "r['runs'] == 5"
}

# A partition that targets the leader while there is none has no effect, so the run is undecided.
case_inert_partition() {
  exits 4 "$ORDAIN" run inert_step_silent.json --format json
  holds "r['events'] > 0"
  holds "r['reasons'][0]['rule'] == 'faults'"
}

# The default swarm crashes a server in the middle of a broadcast, also if the protocol tolerates no
# message loss.
case_partial_broadcast() { # slow
  exits 0 "$ORDAIN" fuzz partial_broadcast.json --set '/mutants=[]' --runs 100 --until-failure \
    --no-shrink --jobs 1 --format json # control
  exits 1 "$ORDAIN" fuzz partial_broadcast.json --runs 1500 --until-failure --jobs 1
  grep -q 'crashes.* never reach' stdout
  grep -q unsent_to <(run_of ordain-failures/*.json)
}
