# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# A lab with its own commands is built and graded alone, in a class and on Gradescope. Its feedback
# replays, and a missing compiler gives no mark.
case_own_language() { # slow
  c_lab
  graded 0
  mkdir class/{ann,bob,cy}
  cp lab/echo.c 'class/ann/echo (1).c'
  echo ')' >class/cy/echo.c
  sed 's/, text)/, "wrong")/' lab/echo.c >class/bob/echo.c
  graded 0,4 --class class --secret-file secret --no-shrink
  holds "[(s['status'], s['score']) for s in r['submissions']]
    == [('graded', 5), ('graded', 0), ('build_failed', 0)]"
  [[ $(value "r['submissions'][2]['notes']") =~ echo.c:1:1:\ error:[^^]*$ ]]
  exits 1 "$ORDAIN" grade lab --submission class/bob
  cp stdout first
  eval "$(sed -n 's/^  build  *//p' first)"
  exits 1 eval "$(printed replay first)"; says 'still violated'
  cp lab/echo.c class/bob
  exits 0 eval "$(printed regrade first)"
  [[ -z $(ls -A feedback) ]]
  packaged 'echo.json lab.json' class/ann --budget-factor 2
  grep -q '^packages=gcc ' auto/source/settings
  grep -qx budget_factor=2 auto/source/settings
  sed -i 's/"cc"/"no-such-compiler"/' lab/lab.json
  graded 4; says 'needs no-such-compiler'
}

# Each mistake in the commands or in a cluster test is an error with its place.
case_bad_commands() {
  refused() {
    sed "$1" lab/lab.json >lab/bad.json
    exits 2 "$ORDAIN" validate lab/bad.json; says "$2"
  }
  c_lab
  refused '/"run"/d' 'add "run"'
  refused '/"run"/d; /"build"/d' '/student_files/0: .*another language'
  refused '/"student_files"/d' 'add "student_files"'
  refused 's/"cc", "/"cc /' '/build: .*each as an element'
  refused 's/"gcc"/"-y"/' '/packages/0'
  refused 's/"seeds"/"nemesis": [], &/' 'only with "cluster"'
  refused '/"build"/d; s/"run": [^]]*/"run": ["tcc", "-run", "node.c"/' '/run/2: .*no file "node.c"'
  rm -r lab
  socket_lab
  refused 's/power-loss/power-los/' 'did you mean "power-loss"'
  refused 's/"consistent"/"consistant"/' 'did you mean "consistent"'
  refused 's/cluster.json/absent.json/' '/tests/0/cluster: .*beside lab.json'
  sed -i 's/"check"/"build": {"command": ["make"]}, &/' lab/cluster.json
  refused '' 'use "build" in lab.json'
}

# The factor multiplies hidden seeds and searches, and a class reuses no mark of a smaller budget.
case_budget_factor() { # slow
  c_lab
  sed -i 's/"tests": ./&{"name": "search", "points": 1, "scenario": "echo.json", "search": {"events": 400}},/' lab/lab.json
  graded 0
  holds "[t['seeds_run'] for t in r['tests']] == [2, 2]"
  cp lab/echo.c class/ann.c
  graded 0 --class class --secret-file secret
  graded 0 --class class --secret-file secret --budget-factor 3
  cp grades/ann/marks.json stdout
  holds "[t['seeds_run'] for t in r['tests']] == [6, 4] and r['budget_factor'] == 3"
  graded 2 --budget-factor 0
}

# With --no-shrink, or after an interrupt that follows the verdict, feedback has its trace and its
# page.
case_feedback_at_once() {
  c_lab
  sed -i 's/, text)/, "wrong")/' lab/echo.c
  exits 1 "$ORDAIN" grade lab --no-shrink
  says 'trace seed [0-9]+[^:]*:.*wrong.* page feedback/1-echo_matches.html'
  rm -r feedback
  exits 0 python3 interrupt.py "$ORDAIN" grade lab
  says '^FAILED: 0 of 5.* trace .*wrong'
  [[ -s feedback/1-echo_matches.html ]]
}

# If all operations must succeed, feedback does not say that one must.
case_required_share() {
  c_lab
  sed -i 's/"seeds"/"progress": {"ok_share": "100%"}, &/' lab/lab.json
  sed -i 's/fflush(stdout);/& if (id == 2) while (getchar() != EOF);/' lab/echo.c
  exits 1 "$ORDAIN" grade lab; says 'succeeded, and all must'
}

# A cluster test finds a missing sync, also if the submission has its own client and client module.
# A server that never recovers loses the points. The feedback replays, and the package grades.
case_sockets() { # slow cpu=20
  socket_lab
  mkdir class/{ann,bob}
  cp lab/server.py class/ann
  sed 's/os.fsync/id/' lab/server.py >class/bob/server.py
  echo 'raise SystemExit(3)' | tee class/bob/{client,ordain_client}.py >class/ann/random.py
  graded 0 --submission class/ann --test 1
  exits 1 "$ORDAIN" grade lab --submission class/bob --no-shrink
  says '^FAILED: 2 of 5.*rule consistent.*cannot be linearized. The last write of .*loses power.*Does the server sync'
  exits 1 eval "$(printed replay stdout)"; says 'still violated'
  sed 's/^if os.path.exists.*/&\n    threading.Event().wait()/' lab/server.py >stuck.py
  graded 1 --submission stuck.py --test 2
  holds "r['tests'][0]['rule'] == 'progress'"
  packaged 'client.py cluster.json lab.json ordain_client.py ordain_common.py' class/ann
}

# A lab finds a race although `startup` is 0, with the check command of its cluster file. The
# correct server passes.
case_lab_seeds_differ() { # slow
  tickets_lab
  graded 1 -j 1 --no-shrink
  sed -i 's/"race"/"correct"/' lab/cluster.json
  sed -i 's/"seeds": 10/"seeds": 1/' lab/lab.json
  graded 0 -j 1
}

# A slow start-up does not use up the time of a lab's test, whatever the lab's engine is.
case_slow_start_is_measured() {
  socket_lab
  sed -i '1a import time; time.sleep(6)' lab/server.py
  echo '{"lab": 1, "name": "slow", "student_files": ["server.py"], "tests": [{"name": "all", "points": 1, "cluster": "cluster.json", "nemesis": [], "seeds": 1}]}' >lab/lab.json
  graded 0 -j 1
  sed -i 's/"lab": 1,/& "engine": "0.10",/' lab/lab.json
  graded 0 -j 1
}

# If the damage of a test hits no file, a lab without an engine gives its points with a note. Any
# other lab does not grade the test.
case_damage_without_a_file() {
  mkdir lab
  cp damage.json lab
  cp "$CASES/test/program_campaigns/set.py" .
  echo '{"lab": 1, "name": "set", "tests": [{"name": "all", "points": 5, "scenario": "damage.json"}]}' >lab/lab.json
  graded 0 --bin python3 set.py correct; says 'passed, but .*no damage to ..wal'
  sed -i 's/"lab": 1,/& "engine": "0.10",/' lab/lab.json
  graded 4 --bin python3 set.py correct; says 'no damage to ..wal'
}

# The seeds of a lab's story vary the program's random numbers, and the delays. A campaign says so
# if they do not, as in a copy without the key "stories". The playground keeps one timing.
case_lab_story_seeds() { # slow cpu=30
  exits 0 "$ORDAIN" lab new kv-raft --lang python --out store
  echo '{"events": [{"put": {"x": 1}, "to": "n0", "expect": "ok"}]}' >store/stories/mine.json
  bin=(--bin /usr/bin/python3 timed_node.py)
  # distinct FILE: prints how many random numbers, and how many delays, four seeds give.
  distinct() {
    for seed in 1 2 3 4; do
      exits 0,4 "$ORDAIN" run "store/stories/$1" --seed $seed --trace $seed.ndjson "${bin[@]}"
    done
    for key in random delay_ns; do
      grep -h '"send".*"random"' ./?.ndjson | grep -o "\"$key\": *[0-9]*" | sort -u | wc -l
    done | xargs
  }
  [[ $(distinct mine.json) == [234]' 4' ]]
  [[ $(distinct playground.json) == '1 1' ]]
  exits 0 "$ORDAIN" run store/stories/mine.json --runs 2 --jobs 1 "${bin[@]}"
  [ ! -s stderr ]

  for wrong in 3 '{"network": {"delay": "soon"}}'; do
    sed -i "s/\"stories\": .*/\"stories\": $wrong,/" store/lab.json
    exits 2 "$ORDAIN" run store/stories/mine.json "${bin[@]}"
    grep -E 'lab.json:[0-9]+:' stderr
  done

  sed -i '/"stories": /d' store/lab.json
  [[ $(distinct mine.json) == '1 1' ]]
  for subcommand in run fuzz; do
    exits 0 "$ORDAIN" $subcommand store/stories/mine.json --runs 2 --jobs 1 "${bin[@]}"
    tr -s '\n ' ' ' <stderr | grep 'the seeds do not vary .*timeouts.*delays'
  done
}

# A student's story gets the overview of a bundled protocol, and --timeline has its messages.
case_overview_of_a_program() { # slow cpu=30
  exits 0 "$ORDAIN" lab new kv-raft --lang python --out store
  cp "$SCENARIOS"/../tests/labs/{kv-raft/python/node.py,raft/python/raft.py} store
  cd store || return
  exits 0 "$ORDAIN" run stories/first.json --seed 1 --bin /usr/bin/python3 node.py
  (($(wc -l <stdout) <= 40))
  [[ $(grep -c PASSED stdout) == 1 ]]
  grep -qE '^ +n.  .*L#' stdout
  grep -q 'get x -> 1' stdout
  grep -q '^checked .*linearizability, election safety' stdout
  if grep atomicity stdout; then fail 'the program reports no transaction'; fi
  exits 0 "$ORDAIN" run stories/first.json --seed 1 --timeline --bin /usr/bin/python3 node.py
  grep -q ' receives ' stdout
}
