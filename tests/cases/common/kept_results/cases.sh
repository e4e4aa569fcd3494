# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# A campaign continues after its program has moved, but not after a module, an argument or a
# variable has changed.
case_resume_after_edit() {
  exits 0 echo_test --no-store --save-scenario s.json
  fuzz() { "$ORDAIN" fuzz s.json --runs 2 --resume state "${node[@]}" "$@"; }
  exits 0 fuzz
  exits 2 fuzz --env A=1; says 'the arguments or --env'
  mkdir copy
  cp ./*.py s.json state copy
  cd copy
  exits 0 fuzz; says '2 of these runs came from state'
  break_node
  exits 2 fuzz; says 'changed since.*copy/reply.py'
  cmp state ../state
}

# Neither a shard nor merge reports runs of a changed program, even if it reads the changed file
# late.
case_shards_after_edit() { # slow
  echo 'x = 1' >late.py
  exits 0 echo_test --no-store --rate 150 --save-scenario s.json
  shard() { "$ORDAIN" fuzz s.json --runs 1 --shard 0/1 --report out/ "${node[@]}" late; }
  exits 0 shard
  exits 0 "$ORDAIN" merge out "${node[@]}" late
  exits 2 "$ORDAIN" merge out; says '--bin'
  echo 'x = 1 / 0' >late.py
  exits 2 shard; says late.py
  exits 2 "$ORDAIN" merge out "${node[@]}" late; says late.py
}

# An output that would replace the program or one of its modules is refused.
case_output_replaces_program() {
  echo text >data.xml
  sums=$(md5sum ./*.py data.xml)
  for option in --junit --report --save-repro --save-scenario; do
    exits 2 echo_test $option node.py; says 'would replace an input'
    exits 2 echo_test $option reply.py; says 'another kind'
  done
  exits 2 echo_test --junit data.xml -- --data=data.xml
  [[ $(md5sum ./*.py data.xml) == "$sums" && ! -e store ]]
}

# An output replaces a file of its own kind, and no other.
case_output_of_another_kind() { # slow
  cp "$SCENARIOS/ping/corrupted.json" a.json
  cp a.json b.json
  echo '<project/>' >pom.xml
  exits 2 "$ORDAIN" fuzz --runs 1 --junit [ab].json; says '"a.json" is a scenario'
  for option in --history --save-repro --report --trace; do
    exits 2 "$ORDAIN" run $option [ab].json
  done
  exits 2 "$ORDAIN" shrink --out pom.xml a.json
  exits 2 "$ORDAIN" run a.json --junit pom.xml
  cmp a.json b.json
  for pair in junit:j history:h.{edn,json,ndjson} trace:t.{ndjson,mmd,shiviz.log,perfetto.json} \
    save-repro:r; do
    for _ in 1 2; do
      exits 0 "$ORDAIN" run "$SCENARIOS/raft/leader_crash.json" -q "--${pair%:*}" "${pair#*:}"
    done
  done
  exits 2 "$ORDAIN" run a.json --history t.ndjson; says 'is a trace'
}

# Another run never replaces a repro, and the same run adds no file.
case_repro_replaced() { # slow
  run() {
    "$ORDAIN" test -w unique-ids --node-count 2 --time-limit 2 --no-store --out found \
      "${node[@]}" "$@"
  }
  exits 1 run --shrink-replays 5
  md5sum found/*.json >sums
  exits 1 run --shrink-replays 5
  [[ $(md5sum found/*.json) == "$(cat sums)" ]]
  exits 1 run --seed 5 --no-shrink
  md5sum -c sums
  ls found/*-2.json
  exits 1 run --no-shrink
  grep -q shrunk found/*.~1~
  save() { "$ORDAIN" run "$SCENARIOS/ping/happy.json" --save-repro r.json --seed "$1"; }
  exits 0 save 1
  cp r.json first
  exits 0 save 1
  test ! -e r.json.~1~
  exits 0 save 2; says 'kept as r.json.~1~'
  cmp first r.json.~1~
}

# An interrupted campaign or shard says how to continue it, and blames no runs for being few.
case_interrupt_names_resume() {
  stop() {
    : >stderr
    ORDAIN_PROGRESS_MS=0 "$ORDAIN" fuzz 2pc/swarm --seed 1 --runs 100000000 "$@" >stdout 2>stderr &
    pid=$!
    await grep -q '[1-9][0-9]* \(of .*\)\?runs' stderr
    interrupt $pid
  }
  stop; says 'start with --resume FILE'
  stop --resume state; says 'same command again to continue from state'
  stop --faults none --loss 100% --set liveness=false; says 'runs? without a violation'
  stop --shard 0/2 --report reports/; says 'interrupted; the same command continues it'
}

# A test shows progress within a long step, obeys an interrupt there, and keeps its logs and
# history.
case_interrupt_keeps_logs() {
  ORDAIN_PROGRESS_MS=0 "$ORDAIN" test "${echo_flags[@]}" "${node[@]}" stuck >stdout 2>stderr &
  pid=$!
  await grep -q 'request 3' store/latest/node-logs/n0.log
  repeats() { tail -n 4 stderr | cut -d, -f1 | uniq -c | grep -q '^ *4 '; }
  await repeats
  interrupt $pid; says 'INTERRUPTED.*results store/'
  grep -q ':type :ok' store/latest/history.edn
}

# A violation is announced and saved before its reruns, and an interrupt then gives the report.
case_verdict_before_reruns() {
  break_node
  "$ORDAIN" test "${echo_flags[@]}" "${node[@]}" --env "REPRO=$PWD/r.json" --save-repro r.json \
    --junit j.xml >stdout 2>stderr &
  pid=$!
  await grep -q 'FAILED: echo_matches' stderr
  ls r.json store/latest/echo-*.json
  interrupt $pid
  grep -q '^FAILED' stdout
  grep -q '<failure' j.xml
  exits 0 "$ORDAIN" replay r.json --lenient "${node[@]}"
}

# After SIGKILL the logs remain, and the temporary folder does not.
case_kill_leaves_no_folder() {
  mkdir tmp
  TMPDIR=$PWD/tmp "$ORDAIN" test "${echo_flags[@]}" "${node[@]}" stuck &
  pid=$!
  await grep -q 'request 3' store/latest/node-logs/n0.log
  kill -KILL $pid
  await rmdir tmp
}

# An output that does not fit costs neither the verdict nor the other files.
case_verdict_before_output_errors() { # slow
  ln -s /dev/full full.edn
  exits 2 echo_test --history full.edn; says 'PASSED.*cannot be written'
  (
    ulimit -f 16
    exits 2 echo_test -q --rate 200; says 'PASSED.*--store.*cannot be written'
  )
  test -s store/latest/node-logs/n0.log
  break_node
  exits 1 echo_test --history full.edn --no-shrink; says 'FAILED.*cannot be written'
  ls store/latest/echo-*.json
}

# No report has a value of --env or invalid UTF-8.
case_reports_are_publishable() {
  mkdir all
  cd all
  cp ../*.py .
  for runs in --seed=1 --runs=1; do
    exits 1 echo_test garbage --env TOKEN=hunter2 --junit j.xml --no-shrink $runs
    says '--env TOKEN .*'
    says 'bad .* byte'
    iconv -f UTF-8 -t UTF-8 stdout >/dev/null
    if grep -r hunter2 .; then fail 'the value is in a report'; fi
  done
}

# With --expect-pass, replay fails until the bug is fixed, and a node that never answers does not
# pass.
case_replay_judges_a_fix() { # slow
  cp reply.py correct
  break_node
  exits 1 echo_test --no-store --out found --shrink-replays 10
  replay() { "$ORDAIN" replay found/*[0-9a-f].json "${node[@]}" "$@"; }
  exits 1 replay --expect-pass; says 'FAILED: echo_matches is still violated'
  cp correct reply.py
  exits 1 replay; says '--expect-pass checks whether that is a fix'
  exits 0 replay --expect-pass --format json
  holds "r['expected'] and not r['recurs']"
  if grep 'changed since' stderr; then fail 'a warning of the fix itself'; fi
  ORDAIN_PROGRESS_MS=0 exits 0 replay --expect-pass --env A=1
  says 'was saved: the arguments or --env'; says 'saved schedule; trying other'
  says '3 of 4 similar runs'
  exits 1 replay --expect-pass garbage; says 'no_crash is violated'
  exits 1,4 replay --expect-pass mute
  exits 4 replay --expect-pass --set /limits/events=3
  exits 2 replay --expect-pass --lenient
}

# A run of a program that exceeds the simulator's own limit is undecided.
case_simulator_limit_is_undecided() {
  exits 0 echo_test --no-store --rate 500 --save-scenario s.json
  exits 4 "$ORDAIN" fuzz s.json --runs 1 --run-time 1ms "${node[@]}"; says 'the simulator itself'
  test ! -e ordain-failures
}

# The longest time limit is accepted, also if a start-up precedes it.
case_longest_time_limit() {
  long=(test --time-limit 3600 --latency 10 --nemesis partition --set /limits/events=20 --no-store)
  exits 4 "$ORDAIN" "${long[@]}" -w echo --node-count 2 "${node[@]}"
  exits 4 "$ORDAIN" "${long[@]}" --cluster "$CASES/test/real_servers/cluster.json"
}

# Saved runs do not count once a file that the program only tests for makes it crash.
case_start_crashes_now() { # slow
  echo "import os; assert not os.path.exists('$PWD/flag')" >>reply.py
  exits 0 echo_test --no-store --save-scenario s.json
  fuzz() { "$ORDAIN" fuzz s.json --runs 1 --no-shrink "${node[@]}" "$@"; }
  exits 0 fuzz --resume state
  exits 0 fuzz --shard 0/1 --report out/
  touch flag
  exits 2 fuzz --resume state; says 'crashes at its start'
  exits 2 "$ORDAIN" merge out "${node[@]}"; says 'crashes at its start'
  for _ in 1 2; do exits 1 fuzz --resume crashed; done
  rm flag
  exits 0 fuzz --resume state
  exits 2 fuzz --resume crashed
}

# The JUnit file of an interrupted campaign has a failed case.
case_interrupted_junit() {
  "$ORDAIN" fuzz "$SCENARIOS/ping/happy.json" --runs 100000000 --jobs 1 --resume state \
    --junit j.xml &
  pid=$!
  await test -s state
  interrupt $pid
  grep -q '<failure message="interrupted after' j.xml
}

# The error for a malformed --env omits the value.
case_mistyped_secret() {
  for each in TOKEN:hunter2 'TOKEN hunter2' =hunter2; do
    exits 2 echo_test --env "$each"; says NAME=VALUE
    if grep hunter2 stdout stderr; then fail 'the value is in the error'; fi
  done
}
