# shellcheck shell=bash
. "$CASES/prelude.sh"
. "$CASES/stories/stories/story.sh"

# Bundled stories pass under the default swarm, and a wrong expectation does not.
case_bundled() {
  exits 0 "$ORDAIN" fuzz raft/put_crash_get sharded_store/one_move 2pc/blocked --faults auto \
    --runs 8 --jobs 1 --format json
  holds 'all(s["story"]["disturbed_runs"] == 6 and 2 <= s["story"]["runs_as_written"] < 8
    for s in r["scenarios"])'
  exits 1 "$ORDAIN" fuzz raft/put_crash_get --set /events/2/expect=2 --faults auto --runs 2 \
    --no-shrink
  prints 'expected 2, but got 1'
}

# An undisturbed seed has neither the faults of the default swarm nor its limits.
case_undisturbed() {
  cp "$SCENARIOS/paxos/bound_by_a_vote.json" s.json # its swarm needs a longer duration
  exits 0 "$ORDAIN" run s.json --seed 6 --format json
  digest=$(value 'r["digest"]')
  exits 0 "$ORDAIN" run s.json --seed 6 --format json --faults auto
  holds "r['digest'] == '$digest'"
  "$ORDAIN" validate s.json --set /swarm=default --print >expanded.json
  exits 0 "$ORDAIN" run expanded.json --seed 6 --format json
  holds "r['digest'] == '$digest'"
  exits 0 "$ORDAIN" run expanded.json --seed 7 --save-repro saved.json
  grep -q '"duration"' saved.json
}

# Expectations apply if the swarm samples no fault.
case_nothing_sampled() {
  keys='"swarm": {"chance": "0%", "loss": ["1%", "2%"]},' ends 1 '"get": "x", "expect": 2'
}

# A workload stays one when it is saved or shrunk, whatever its seed.
case_saved() { # slow
  keys='"properties": ["linearizable"], "swarm": {"chance": "100%", "faults": [{"every": "1s", "crash": "all", "for": "10ms"}]},'
  story '"get": "x", "expect": 2' '"put": {"x": 1}' '"at": "3s", "get": "x", "expect": 1'
  exits 0 "$ORDAIN" run s.json --save-repro saved.json
  exits 0 "$ORDAIN" replay --strict saved.json; prints 'excused line'
  exits 0 "$ORDAIN" run saved.json --seed 2
  exits 1 "$ORDAIN" run s.json --mutant amnesia_restart --save-repro failure.json
  exits 0,1 "$ORDAIN" shrink failure.json --out shrunk.json
  grep -q '"disturbed": true' <(run_of shrunk.json)
  ! grep -q '"every"' <(run_of shrunk.json) || fail 'it must be a workload with plain faults'
  exits 0,1 "$ORDAIN" replay --strict shrunk.json --format json
  holds 'r["story"]["disturbed"]'
}

# Shrinking shortens a workload's counterexample, under a placed fault and under random ones.
case_fewer_steps() { # slow
  story '"put": {"x": 1}' '"crash": "leader"' '"get": "x", "expect": 1'
  exits 1 "$ORDAIN" explore s.json --mutant no_uptodate --jobs 1 --save-repro placed.json
  exits 1 "$ORDAIN" fuzz s.json --mutant no_uptodate --jobs 1 --faults auto --until-failure \
    --no-shrink --out random
  for failure in placed.json random/*.json; do
    exits 0 "$ORDAIN" shrink "$failure" --unshrunk --jobs 1 --out shrunk.json
    exits 0 "$ORDAIN" replay shrunk.json --set '/mutants=[]' --expect-pass
    mv shrunk.json stdout
    holds 'r["repro"]["shrunk"]["steps"] <= min(60, r["repro"]["original"]["steps"])'
  done
}

# A workload skips the faults that its protocol does not tolerate, and goes on.
case_tolerance() {
  keys='"disturbed": true,'
  story '"put": {"x": 1}' '"crash": "n1"' '"wipe": "n1"' '"restart": "n1"' '"restart": "n2"' \
    '"get": "x", "expect": 2'
  exits 0 "$ORDAIN" run s.json --format json
  holds '[(n["entry"], n["outcome"]) for n in r["account"] if n["outcome"] != "held"] == [
    (2, "not_exercised"), (4, "not_exercised"), (5, "excused")]'
  protocol=3pc ends 0 '"partition": {"isolate": "n2"}' '"put": {"x": 1}'
  prints 'does not declare that it tolerates'
}

# A campaign is undecided if an expectation held in no run, also when resumed or merged.
case_never_held() {
  keys='"disturbed": true,' story '"put": {"x": 1}, "expect": "ok"' '"get": "x", "expect": 2'
  undecided() {
    exits 4 "$ORDAIN" "$@"; prints '0 of 4 runs went as written'
    prints 'the expectation of line 3 (get x) held in no run'
  }
  undecided run s.json --runs 4
  exits 4 "$ORDAIN" fuzz s.json --runs 2 --resume state
  undecided fuzz s.json --runs 4 --resume state
  for shard in 0 1; do
    exits 0 "$ORDAIN" fuzz s.json --runs 4 --shard $shard/2 --report reports/
  done
  undecided merge reports
}

# Background clients excuse only what their writes explain.
case_background() { # slow
  python3 background.py 40
}

# A background write excuses a transaction's result only for its own key.
case_background_transactions() {
  keys='"clients": {"count": 2, "operations": 30, "keys": 2},'
  write='"at": "8s", "put": {"y": 1}' read='"transaction": {"read": ["x", "y"]}'
  protocol=2pc ends 4 "$write" "$read"', "expect": {"x": 1, "y": 1}'
  prints "after a background client's write"
  protocol=2pc ends 1 "$write" "$read"', "expect": {"x": 1, "y": 2}'
  keys='"clients": {"count": 1, "operations": 1},' protocol=paxos ends 4 \
    '"at": "2s", "propose": "red", "expect": "red"'
  prints 'excused line 2'
}
