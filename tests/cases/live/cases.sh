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
