# shellcheck shell=bash
. "$CASES/prelude.sh"

# Of two bugs with one fingerprint, the shrunk run has that of the original, and the report names a
# changed loss.
case_sampled_kills() { # slow cpu=30
  . ./setup.sh
  python3 oracle.py "$ORDAIN" 4
}

# A later kill that hits the other bug only when it is alone does not replace the decisive one.
case_decisive_kill_stays() { # slow cpu=30
  . ./setup.sh
  fails early --set "/faults=[$(kill_at 100ms remove), $(kill_at 1500ms truncate)]"
  says 'needs one kill .*killed after removing even'
}

# A loss that needs two kills keeps them, although another kill alone hits the other bug.
case_two_kills_stay() { # slow cpu=30
  . ./setup.sh
  fails late --set "/faults=[$(kill_at 100ms send), $(kill_at 300ms truncate), $(kill_at 1s send), $(kill_at 1500ms remove), $(kill_at 2800ms send)]"
  says 'killed after removing even'
}

# If the decisive fault needs one that hits another bug by itself, the report says that the bug may
# have changed.
case_changed_bug_is_reported() { # slow cpu=30
  . ./setup.sh
  fails late --set "/faults=[$(kill_at 300ms truncate), $(kill_at 1500ms remove)]"
  says 'decisive fault came after removing even. This run has no such fault'
  grep -q 'may show another bug' found/*-*.html
}

# A stuck run shrinks with a short wait. If the result is only slow, the search starts again with
# the full wait and the remaining replays.
case_short_wait() { # slow cpu=30
  . ./setup.sh
  faults="/faults=[$(kill_at 300ms send), $(kill_at 600ms send), $(kill_at 900ms send)]"
  for each in 'stuck 8 2' 'slow 8 3' 'slow 24 2'; do
    read -r mode most left <<<"$each"
    fails "$mode" --set "$faults" --no-shrink --format json
    exits 0 "$ORDAIN" shrink "$(value 'r["repro"]')" --cluster cluster.json --var "mode=$mode" \
      --replays "$most" --out "$mode.json" --format json
    holds "r['property'] == 'recovers' and r['shrunk']['faults'] <= $left and r['replays'] <= $most"
    exits 0 "$ORDAIN" replay "$mode.json" --strict --cluster cluster.json --var "mode=$mode"
    says '3[0-9][0-9]s after the faults ended'
  done
}

# The shrinker leaves a fault of "keep_faults" as it is, and an unknown id is an error.
case_kept_faults() {
  idle='/faults/-={"id": 77, "at": "1ms", "pause": "n1", "for": "1us"}'
  shrinks() {
    exits "$1" "$ORDAIN" shrink "$SCENARIOS/mutants/raft/vote_volatile.json" --set "$idle" \
      --set "/keep_faults=$2" --replays 40 --out small.json
  }
  shrinks 0 '[77]'
  grep -qF "${idle#*=}" <(run_of small.json)
  shrinks 0 '[]'
  if grep -q '"1us"' <(run_of small.json); then fail 'the pause has stayed'; fi
  shrinks 2 '[78]'
  grep -q 'no fault has the id 78' stderr
  exits 2 "$ORDAIN" run raft --set 'keep_faults=[99]'
  echo '{"protocol": "raft", "nodes": 3, "faults": [{"at": "1s", "crash": "n1"}], "keep_faults": [0]}' >kept.json
  exits 0 "$ORDAIN" run kept.json --faults none
}
