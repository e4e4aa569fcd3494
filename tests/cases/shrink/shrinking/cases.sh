# shellcheck shell=bash
. "$CASES/prelude.sh"

# A livelock shows a whole turn, even if its state last recurred within one step.
case_livelock_within_a_step() { # slow
  exits 0 "$ORDAIN" run livelock.json --save-repro found.json
  exits 0 "$ORDAIN" replay found.json
  sed -n '/^ *cycle /,$p' stdout >turn
  grep -q 'n1 promises' turn
  grep -q 'n2 promises' turn
}

# A livelock that violates two properties is shrunk only for the first.
case_storm_is_shrunk_once() {
  exits 1 "$ORDAIN" fuzz livelock.json --runs 1 --seed 46429 --strategy random --shrink-replays 1 \
    --set /clients/operations=4 --set '/liveness={"bound": "1s", "grace": "0s"}' \
    --set '/expect={"verdict": "pass"}' --format json
  holds "[each['shrunk'] is not None for each in r['failures']] == [True, False]
    and r['failures'][1]['repro']"
}

# A storm that misses its deadline is shown as its cycle, after a short search.
case_late_storm() { # slow cpu=30
  exits 0 "$ORDAIN" shrink mapreduce/swarm_throttling --mutant mr.clone_storm --seed 28 \
    --out small.json
  grep -A6 '^ *cycle ' stdout >turn
  grep -q 'a lost replica' turn
  grep -q 'as failed' turn
  grep -qE '^search +[0-9]{1,2} replays' stdout
}

# shrink --seed starts from the same run as run --seed, including the settings that the swarm draws.
case_shrink_same_seed() { # slow
  same=("$SCENARIOS/raft/swarm.json" --set '/mutants=["rf.no_uptodate"]' --format json)
  exits 1 "$ORDAIN" run "${same[@]}" --seeds 1..30
  seeds=$(value "' '.join(f['seed'] for f in r['failures'][:4])")
  test -n "$seeds"
  for seed in $seeds; do
    exits 1 "$ORDAIN" run "${same[@]}" --seed "$seed"
    events=$(value "r['events']")
    exits 0 "$ORDAIN" shrink "${same[@]}" --seed "$seed" --replays 2 --jobs 1 --out small.json
    holds "r['original']['events'] == $events"
  done
}

# run --compare makes the same run as run, including the settings that the swarm draws.
case_compare_same_seed() {
  exits 0 "$ORDAIN" run swarm_config.json --format json
  sent=$(value "r['messages']['sent']")
  exits 0 "$ORDAIN" run swarm_config.json --compare ping --format json
  holds "r['contenders'][0]['messages']['sent'] == $sent"
}

# A livelock caused by too short a lost_after does not shrink into a job that is merely slow: a
# longer lost_after also cures the shrunk scenario.
case_shrink_keeps_the_cause() {
  cure=(--set /config/lost_after=2s --set '/expect={"verdict": "pass"}' --format json)
  exits 0 "$ORDAIN" run timeout_too_short.json "${cure[@]}"
  exits 0 "$ORDAIN" shrink timeout_too_short.json --replays 200 --jobs 1 --out small.json
  exits 0 "$ORDAIN" run small.json "${cure[@]}"
  holds "r['verdict'] == 'pass'"
}

# fuzz keeps the failing run as it was found, inside the shrunk one's file.
case_fuzz_keeps_the_found_run() {
  exits 1 "$ORDAIN" fuzz fails.json --runs 3 --shrink-replays 60 --jobs 1 --out found --format json
  events=$(value "r['failures'][0]['original']['events']")
  file=$(value "r['failures'][0]['repro']")
  exits 0 "$ORDAIN" replay "$file" --unshrunk --format json
  holds "r['recurs'] and r['events'] == $events"
}

# A failure that needs several groups shrinks to a file that replays.
case_shrink_groups() {
  same=("$SCENARIOS/sharded_store/groups.json" --set '/mutants=["sh.write_after_copy"]'
    --format json)
  exits 1 "$ORDAIN" run "${same[@]}" --seeds 1..12
  seed=$(value "r['failures'][0]['seed']")
  exits 0 "$ORDAIN" shrink "${same[@]}" --seed "$seed" --replays 10 --jobs 1 --out small.json
  exits 0 "$ORDAIN" replay small.json --format json
  holds "r['recurs']"
}

# A failure in a late transaction of 3PC shrinks to at most 80 steps, which the correct protocol
# passes.
case_late_transaction() { # slow cpu=40
  exits 0 "$ORDAIN" shrink late_transaction.json --seed 9 --jobs 1 --out small.json --format json
  holds "r['original']['steps'] > 1000 and r['shrunk']['steps'] <= 80"
  exits 0 "$ORDAIN" replay small.json
  exits 0 "$ORDAIN" run small.json --set '/mutants=[]' --set /duration=5s --set /expect=pass
}

# Failures of two scenarios with different non-ASCII names are saved in different files.
case_non_ascii_names() {
  exits 1 "$ORDAIN" fuzz same_name/one.json same_name/two.json --runs 3 --no-shrink --jobs 1 \
    --out found --format json
  holds "len({open(f['repro']).read() for f in r['failures']}) == len(r['failures']) >= 2"
}

# Failures of two shipped scenarios with the same name are saved in different files.
case_same_name_shipped() {
  exits 0,1 "$ORDAIN" fuzz "$SCENARIOS"/mutants/{raft,multi_paxos}/dedup_last_seq_only.json \
    --runs 3 --no-shrink --jobs 1 --out found --format json
  holds "len({open(f['repro']).read() for f in r['failures']}) == len(r['failures']) >= 2"
}

# A scenario's name does not make shrink write outside the working folder.
case_shrink_name_with_path() {
  mkdir -p outer/inner
  cd outer/inner
  exits 0,2 "$ORDAIN" shrink ../../name_with_path.json --replays 5 --jobs 1 --format json
  test "$(ls -A ..)" = inner
  or_refused '/name|\.\./planted'
  holds "open(r['repro']).read()"
}

# By default, fuzz, shrink and --why give the same counterexample on a very slow machine, and with
# more jobs. A time limit still applies.
case_slow_machine() {
  cc -shared -fPIC fast_clock.c -o clock.so
  s=("$SCENARIOS/mutants/raft/revote.json" --set /expect=pass)
  shrinks() {
    exits 1 "$ORDAIN" fuzz "${s[@]}" --until-failure --jobs "$1" --out out
    cat out/*[0-9a-f].json
    rm -r out
    exits 0 "$ORDAIN" shrink "${s[@]}" --jobs "$1" --out small.json
    cat small.json
    exits 1 "$ORDAIN" run "${s[@]}" --why --quiet
    grep 'shrinks to' stdout
  }
  shrinks 1 >idle
  LD_PRELOAD=$PWD/clock.so shrinks 2 >slow
  cmp idle slow
  LD_PRELOAD=$PWD/clock.so exits 1 "$ORDAIN" fuzz "${s[@]}" --until-failure --shrink-time 20s
  grep -q 'stopped early' stdout
}

# A fault loses a description that names a server which shrinking has renamed.
case_renamed_server_in_a_name() {
  exits 0 "$ORDAIN" shrink mutants/three_phase_commit/timeouts --steps 0 --out small.json
  grep -q '"nodes": [23]' <(run_of small.json)
  if grep '"name": .*n4' <(run_of small.json); then fail 'there is no n4'; fi
}
