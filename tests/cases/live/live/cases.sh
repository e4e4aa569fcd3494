# shellcheck shell=bash
. "$CASES/prelude.sh"

# On a busy machine, a run in real time may end before its crash or its first success.
is_safe() {
  holds "r['violations'] == [] and {each['rule'] for each in r['reasons']} <= {'faults', 'progress'}"
}

# However the processes are scheduled, Raft violates no safety property, and each recorded input
# leads to the recorded state.
case_raft_is_safe_and_replays() { # slow
  crash='/faults=[{"when":{"fact":"elected","nth":1},"crash":"leader","for":"50ms"}]'
  exits 0,4 "$ORDAIN" live "$SCENARIOS/raft/leader_crash.json" --set "$crash" --set /duration=1500ms \
    --set /liveness=false --record recording --format json
  is_safe
  exits 0 "$ORDAIN" replay recording --strict
  cp stdout first
  exits 0 "$ORDAIN" replay recording --strict
  test -s first
  cmp first stdout
}

# However the processes are scheduled, Multi-Paxos violates no safety property, and each recorded
# input leads to the recorded state.
case_multi_paxos_is_safe_and_replays() { # slow
  crash='/faults=[{"when":{"fact":"elected","nth":1},"crash":"leader","for":"50ms"}]'
  exits 0,4 "$ORDAIN" live "$SCENARIOS/multi_paxos/leader_crash.json" --set "$crash" \
    --set /duration=1500ms --set /liveness=false --record recording --format json
  is_safe
  exits 0 "$ORDAIN" replay recording --strict
  cp stdout first
  exits 0 "$ORDAIN" replay recording --strict
  test -s first
  cmp first stdout
}

# However the processes are scheduled, two-phase commit violates no safety property, and each
# recorded input leads to the recorded state.
case_commit_is_safe_and_replays() { # slow
  crash='/faults=[{"at":"300ms","crash":"any","for":"50ms"}]'
  exits 0,4 "$ORDAIN" live "$SCENARIOS/two_phase_commit/happy_path.json" --set "$crash" \
    --set /duration=1500ms --set /liveness=false --record recording --format json
  is_safe
  exits 0 "$ORDAIN" replay recording --strict
  cp stdout first
  exits 0 "$ORDAIN" replay recording --strict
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

# typed_early LINES [OPTION...]: the whole input, without a final newline, precedes the start.
typed_early() {
  echo '{"protocol": "raft", "nodes": 3, "duration": "600s", "clients": {"count": 1}}' >raft.json
  printf %s "$1" >lines
  COLUMNS='' exits 4 "$ORDAIN" live raft.json --by-hand --format json "${@:2}" <lines
}

answers() { grep -qE -- "$1" stderr || fail "the answers lack $1"; }

# Early lines wait for the start, and the last ones are shown before the run ends.
case_early_lines_are_queued() {
  typed_early $'pause n2\n crash n1 \ncrash n3\nrestart n3'
  holds "len(r['by_hand']) == 4"
  for text in 'are running' 'n2 pauses' 'n1 crashes' 'n3 restarts'; do answers "$text"; done
}

# A line after healing gets an answer, and is not repeated. No election ends the liveness check.
case_line_after_healing() {
  : >feed
  COLUMNS='' exits 4 "$ORDAIN" live raft --by-hand --format json --feed feed --duration 1ms \
    --set /liveness/bound=600s --set 'election_timeout=["300s","400s"]' \
    < <(await '"kind":"phase"' && echo 'crash n1')
  answers 'crash n1.: this changed nothing: .*duration is over'
  holds "'by_hand' not in r"
}

# The printed settings inject each typed crash, and keep max_down if they can.
case_typed_crashes_are_reproduced() {
  typed_early 'crash n1' --set /max_down=1
  holds "len(r['by_hand']) == 1"
  printf 'crash %s\n' n1 n2 n3 >lines
  exits 4 "$ORDAIN" live raft.json --by-hand --set /max_down=1 <lines
  test "$(grep -c 'exceeds "max_down"' stderr)" = 1
  sed -n 's/^reproduce .* live //p' stdout >arguments
  exits 0 xargs -a arguments "$ORDAIN" run --set /liveness=false --set /expect/blocked=true \
    --format json
  holds "r['faults']['crash'] == 3"
}

# An error quotes the line and shows what can be typed. It blames no file or option.
case_typed_errors() {
  typed_early "$(printf '%s\n' 'crash leader for 1s' 'stall n1' help 'crsh n1' '{"crash"' \
    'crash [' '{"crash": "n1", "fro": "1s"}' '{"crash": "n1", "every": "1s"}')" --quiet
  answers '^error: .crash leader for 1s.: /crash: expected a target'
  answers 'crsh n1.: unknown fault.*did you mean "crash"'
  answers 'remove "every"'
  test "$(grep -cF '{"pause": "leader", "for": "2s"}' stderr)" = 8
  ! grep -E -- '--set|raft.json|/faults|"at"' stderr || fail 'an error names what was not typed'
}

# An ignored key gets a warning, and is not repeated.
case_typed_keys_are_ignored() {
  typed_early '{"crash": "n1", "at": "500s", "after": "500s", "unsent_to": "n2"}'
  for key in at after unsent_to; do answers "\"$key\" is ignored"; done
  answers 'n1 crashes'
  holds "'500s' not in r['by_hand'][0] and 'unsent_to' not in r['by_hand'][0]"
}

# A fault that hits no node gets a warning. So does a bare `crash`, which hits all servers.
case_typed_targets() {
  typed_early $'resume n2\nrestart crashed\ncrash'
  answers 'resume n2.: this changed nothing'
  answers 'restart crashed.: this changed nothing'
  answers 'this means .crash all'
  test "$(grep -c '^warning: `' stderr)" = 3
  test "$(grep -c 'n[123] crashes' stderr)" = 3
}
