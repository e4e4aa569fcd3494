# shellcheck shell=bash
. "$CASES/prelude.sh"

# Without --verbose, a 2PC run shows Prepare, votes, decisions, deadlock victims and wait-for cycles
# that close at their victim.
case_deadlocks() {
  "$ORDAIN" run "$SCENARIOS"/two_phase_commit/deadlocks.json | tr -s '\n ' ' ' >text
  for line in 'sends Prepare for t' 'votes yes on t' 'decides to commit t' ': deadlock victim'; do
    grep -qF "$line" text || fail "the timeline lacks: $line"
  done
  txn='t[0-9.]+' lock='\(k[0-9]+ at n[0-9]+\)'
  grep -qE "($txn) waits for ($txn) $lock, \2 waits for \1 $lock; the victim is \1 " text ||
    fail 'no cycle is shown'
}

# With wait-die, a run shows aborts from lock conflicts, and no deadlock.
case_deadlock_prevention() {
  "$ORDAIN" run "$SCENARIOS"/two_phase_commit/deadlocks.json --set /config/deadlocks=wait_die |
    tr -s '\n ' ' ' >text
  grep -qF 'lock conflict with an older transaction' text || fail 'no conflict is shown'
  if grep -qE 'deadlock victim|the victim is t[0-9]' text; then fail 'a deadlock is shown'; fi
}

# A 3PC timeline shows the pre-commit phase and both sides' decisions in a partition.
case_three_phases() {
  "$ORDAIN" run "$SCENARIOS"/three_phase_commit/partition.json | tr -s '\n ' ' ' >text
  for line in 'pre-commits t' 'decides to commit t' 'decides to abort t'; do
    grep -qF "$line" text || fail "the timeline lacks: $line"
  done
}

# A report does not put the transactions of two clients into one session.
case_session_of_two_clients() {
  echo '{"protocol":"2pc","nodes":3,"properties":["strict_serializable"],"liveness":false,"duration":"3s","mutants":["tp.abort_after_prepared"],"network":{"loss":"10%"},"clients":{"count":3,"workload":"kv","keys":3,"operations":30}}' >mine.json
  exits 1 "$ORDAIN" run mine.json --seed 32 --format json
  grep -q -e '-realtime->' stdout
  if grep -E 'in its session|-process->' stdout; then fail 'the report names a session'; fi
}

# A coordinator that is the only participant is not said to send itself a Prepare.
case_single_participant() {
  "$ORDAIN" run "$SCENARIOS"/playgrounds/two_phase_commit.json --timeline \
    --set '/events=[{"transaction": {"write": {"x": 1}}}]' | tr -s '\n ' ' ' >text
  grep -qE '(n[0-9]) starts the vote on t1, whose only participant is \1' text ||
    fail 'the vote is not shown'
  if grep -qE 'sends Prepare' text; then fail 'it sends to itself'; fi
}
