# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# --expect-pass moves a fault that was not injected, and prints the command of a nearby failure.
case_renamed_file_is_no_fix() {
  sed -i 's/name="wal"/name="log"/' store.py
  exits 1 with rewrite replay repro.json --expect-pass
  says 'still violated in a nearby schedule'
  exits 1 bash -c "\"\$ORDAIN\" $(sed -n 's/^reproduce *[^ ]*//p' stdout | uniq) --format json"
  holds "r['verdict'] == 'violation' and not r['also_tried']"
}

# --expect-pass fails if all faults occur, but a harmless call has taken one of them.
case_shifted_schedule_is_no_fix() {
  sed -i 's/^        os.ftruncate(self.file, 0)/        os.ftruncate(self.file, os.fstat(self.file).st_size + 1)\n&/' store.py
  exits 1 with rewrite replay repro.json --expect-pass --format json
  holds "not r['missed_faults'] and r['also_tried'][-1]['property'] == 'set_converges'"
}

# A fix that removes the call of a crash point passes, but only with the unshrunk run.
case_removed_call_is_a_fix() { # slow
  exits 4 with correct replay repro.json --expect-pass; says 'no longer fits'
  add_original
  exits 0 with correct replay repro.json --expect-pass
  says 'without 1 of its faults.* the unshrunk run, or in a new search'
}

# Runs of programs divide evenly, also beyond the first batch, and merge to the unsharded result.
case_shards_take_single_runs() { # slow
  exits 0 with correct test -w g-set --node-count 1 --time-limit 5 --nemesis process-kill \
    --no-shrink --jobs 1 --no-store --save-scenario s.json
  for rank in 0 1 2 3; do
    OMPI_COMM_WORLD_RANK=$rank OMPI_COMM_WORLD_SIZE=4 exits 0,1 with rewrite fuzz s.json \
      --runs 20 --report reports/
    says "shard $rank/4: 5 runs"
  done
  exits 0,1 with rewrite fuzz s.json --runs 20 --shard 1/4 --report reports/
  says '5 of these runs came'
  exits 1 with rewrite merge reports --no-shrink --format json
  value "r['scenarios']" >merged
  mv ordain-failures of_merge
  exits 1 with rewrite fuzz s.json --runs 20 --jobs 2 --no-shrink --format json
  value "r['scenarios']" >whole
  diff merged whole
  diff <(ls of_merge) <(ls ordain-failures)
}

# A failure's repro is saved during the search, and replays after kill -9.
case_killed_campaign_keeps_its_failure() { # slow
  "$ORDAIN" test -w g-set --node-count 1 --time-limit 5 --nemesis process-kill --no-shrink \
    --jobs 1 --runs 1000000 --bin /usr/bin/python3 --arg=-S node.py rewrite 2>log &
  until grep -qs 'saved as' log; do
    kill -0 $! || fail "$(cat log)"
    sleep 0.02
  done
  kill -9 $!
  wait
  exits 0 with rewrite replay store/latest --quiet; says 'the digest is the same'
}

# --expect-pass is undecided for a node that answers nothing, and fails for one that crashes in the
# unshrunk run.
case_broken_fix_does_not_pass() { # slow
  node=(--bin /usr/bin/python3 --arg=-S set.py)
  exits 1 "$ORDAIN" test -w g-set --node-count 1 --time-limit 6 --nemesis process-kill --jobs 1 \
    --out found "${node[@]}" forgets
  fix() { exits "$1" "$ORDAIN" replay found --expect-pass "${node[@]}" "$2"; }
  fix 0 correct
  fix 4 mute; says 'the unshrunk run is undecided.*--expect-pass.*--unshrunk'
  fix 1 crashes; says 'the unshrunk run violates another property'
}

# --until-failure goes on after a run in which too little happened, in `test`, `run` and merged
# shards.
case_until_failure_after_undecided() {
  cc -w "$SCENARIOS/../tests/programs/agreement/counter.c" -o counter
  idle() { exits "$1" "$ORDAIN" "${@:2}" --cluster idle.json; }
  idle 4 test --seed 1 --save-scenario s.json
  search=(--seeds 1..30 --until-failure --jobs 2)
  idle 1 test "${search[@]}" --no-shrink
  idle 1 run s.json "${search[@]}"; says ' 1 failed'
  idle 0,1 fuzz s.json "${search[@]}" --shard 0/1 --report shard
  idle 1 merge shard --no-shrink
}

# A campaign ends after one run if the cluster does not start without faults.
case_cluster_that_never_starts() {
  sed -i 's|"./counter", "server", "forgets"|"sleep", "1000"|; s|{{dir}}/counter|true|' idle.json
  exits 1,4 "$ORDAIN" test --cluster idle.json --runs 5 --no-shrink --format json
  holds "r['runs'] == 1"
}
