# shellcheck shell=bash
. "$CASES/prelude.sh"

# However the processes are scheduled, Raft violates no safety property, and each recorded input
# leads to the recorded state.
case_raft_is_safe_and_replays() { # slow
  crash='/faults=[{"when":{"fact":"elected","nth":1},"crash":"leader","for":"50ms"}]'
  exits 0 "$ORDAIN" live "$SCENARIOS/raft/leader_crash.json" --set "$crash" --set /duration=1500ms \
    --set /liveness=false --record recording --format json
  holds "r['violations'] == []"
  exits 0 "$ORDAIN" replay recording --strict --format json
  cp stdout first
  exits 0 "$ORDAIN" replay recording --strict --format json
  test -s first
  cmp first stdout
}

# However the processes are scheduled, Multi-Paxos violates no safety property, and each recorded
# input leads to the recorded state.
case_multi_paxos_is_safe_and_replays() { # slow
  crash='/faults=[{"when":{"fact":"elected","nth":1},"crash":"leader","for":"50ms"}]'
  exits 0 "$ORDAIN" live "$SCENARIOS/multi_paxos/leader_crash.json" --set "$crash" \
    --set /duration=1500ms --set /liveness=false --record recording --format json
  holds "r['violations'] == []"
  exits 0 "$ORDAIN" replay recording --strict --format json
  cp stdout first
  exits 0 "$ORDAIN" replay recording --strict --format json
  test -s first
  cmp first stdout
}

# However the processes are scheduled, two-phase commit violates no safety property, and each
# recorded input leads to the recorded state.
case_commit_is_safe_and_replays() { # slow
  crash='/faults=[{"at":"300ms","crash":"any","for":"50ms"}]'
  exits 0 "$ORDAIN" live "$SCENARIOS/two_phase_commit/happy_path.json" --set "$crash" \
    --set /duration=1500ms --set /liveness=false --record recording --format json
  holds "r['violations'] == []"
  exits 0 "$ORDAIN" replay recording --strict --format json
  cp stdout first
  exits 0 "$ORDAIN" replay recording --strict --format json
  test -s first
  cmp first stdout
}

# A server that restarts without its state is found. The crash follows an election, not a time, and
# the run ends at the violation.
case_lost_state_is_found() {
  crash='/faults=[{"when":{"fact":"elected","nth":1},"crash":"leader","for":"50ms"}]'
  exits 0 "$ORDAIN" live "$SCENARIOS/mutants/raft/amnesia_restart.json" --set "$crash" \
    --set /duration=60s --format json
  holds "r['violations'][0]['property'] == 'term_monotonic'"
}

in_feed() { grep -qzE -- "$1" feed; }

# Waits until the feed matches. It gives up after a minute, so that a broken run ends.
await() {
  local tries
  for ((tries = 0; tries < 600; tries++)); do
    if in_feed "$1"; then return; fi
    sleep 0.1
  done
}

# typing LINES PATTERN [OPTION...]: types LINES once Raft has a leader, and requires that the feed
# comes to match PATTERN.
typing() {
  echo '{"protocol": "raft", "nodes": 3, "duration": "600s", "clients": {"count": 1}}' >raft.json
  : >feed
  exits 4 "$ORDAIN" live raft.json --by-hand --format json --feed feed "${@:3}" \
    < <(await '"fact":"elected"' && echo "$1" && await "$2")
  in_feed "$2" || fail "the feed lacks $2"
}

# Events still appear while a node is paused.
# The election that follows the pause of the leader is shown.
case_live_pause_hides_events() {
  typing 'pause leader' '"kind":"pause".*"fact":"elected"'
}

# A typed crash ends after its duration.
case_live_crash_ends() {
  typing '{"crash": "n2", "for": "300ms"}' '"kind":"crash".*"kind":"start"'
}

# A typed partition heals after its duration.
case_typed_partition_ends() {
  typing '{"partition": {"isolate": "n3"}, "for": "300ms"}' '"kind":"partition".*"kind":"heal"'
}

# A refused fault is not part of the command that repeats the run.
case_live_unsupported_fault() {
  lines=$(printf '%s\n' 'drop {"to": "n1"}' 'hold {"message": "AppendEntries"}' 'byzantine n1' \
    'crash n1')
  typing "$lines" '"kind":"crash"'
  test "$(grep -c 'live mode cannot' stderr)" = 3
  holds "len(r['by_hand']) == 1 and r['faults']['crash'] == 1"
}

# The limit on crashes applies only to the rules of the scenario.
case_typed_crashes_ignore_max_down() {
  typing 'crash all' '("kind":"crash".*){3}' --set /max_down=1
}
