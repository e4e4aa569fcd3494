# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# A correct program gets all points in each format, and --part and --test select tests.
case_full_marks() {
  graded 0 correct --secret-file secret
  holds "r['score'] == r['max_score'] == 10 and not r['practice']"
  [[ ! -e feedback ]]
  graded 0 correct --part c --test 'hidden seeds' --format text
  says '^PASSED: 3.5 of 3.5 points.*hidden seeds come from the public practice secret'
  graded 0 correct --test 1 --format junit
  says 'tests="1" failures="0"'
  graded 2 correct --part d
  says 'no part "d"; one of: a, b, c'
  exits 2 "$ORDAIN" grade lab.json
  says 'add --bin'
  exits 2 "$ORDAIN" grade lab.json --bin node
  says 'build it first'
}

# A lost point gets its rule, source, trace, seeds, hint and a command that replays it; the output
# does not depend on the number of jobs.
case_feedback() { # slow
  graded 1 wrong --format text
  says 'echo_matches: Echo \(RFC 862\).*2 of 2 visible and 1 of 1 hidden seeds fail.*shrunk to 0 faults, 1 operation.*Copy the payload.*it needs "visible"'
  command=$(sed -n 's/^  replay  ordain //p' stdout)
  cp stdout first
  graded 1 wrong --format text --jobs 3
  cmp stdout first
  eval "exits 1 \"\$ORDAIN\" $command"
  says 'is still violated'
  eval "exits 0 \"\$ORDAIN\" ${command/%wrong/correct}"
  md5sum feedback/*.json >sums
  echo '# another submission' >>node.py
  graded 1 wrong --format text; says 'echo_matches-2.json'
  md5sum -c sums
  graded 1 wordy --test 1
  holds "len(r['tests'][0]['feedback'].splitlines()) < 23
    and 'no program exits' in r['tests'][0]['feedback']"
  holds "all(len(l) <= 78 and l.isprintable()
    for l in r['tests'][0]['feedback'].splitlines() if not l.startswith(('replay', 'regrade', 'open')))"
  never_says "$PWD"
}

# Each broken rule gets one report, on its smallest run, and lists its other tests.
case_grouped_feedback() { # slow
  "$python" generated_groups.py "$((${ORDAIN_THOROUGH:-0} ? 6 : 1))"
}

# The command that opens a failure names the program only if it is not the lab folder's own.
case_open_command() { # slow
  exits 0 "$ORDAIN" lab new at-most-once --lang python --out lab
  opens() {
    exits 1 "$ORDAIN" grade --test 1 --no-shrink "${@:2}"
    grep -qxE "  open    ordain serve feedback/[^ ]*json$1" stdout || fail "no /$1/ in the command"
  }
  printf '#!/bin/sh\nexit 1' | tee lab/node.py >other
  chmod 755 other
  opens ' --lab lab' lab --bin lab/node.py
  opens ' --bin other' lab --bin other
  cd lab
  opens '' lab.json --bin node.py
}

# A short trace has the witness and the blamed node's crash. A missed minimum has each server's
# count.
case_excerpt() { # slow
  sed "s/HINT/$(printf 'A long hint. %.0s' {1..15})/" forgetful_lab.json >lab.json
  cp forgetful.py node.py
  graded 1 '' --format text --test 1 --test 2
  says 'n0 reports promised: ballot=2 [0-9.]+s n0 is killed, and restarts at .*promised: ballot=1'
  says '[0-9]+ steps? omitted:'
  says '1 time \(n0: 1, n1: 0\), and the minimum is 2'
  exits 0 "$ORDAIN" lab new at-most-once --lang python
  cp at-most-once/ordain_lab.py .
  cp greeter.py node.py
  graded 1 '' --format text --test 3
  says "lost: n0's hello"
}

# If two servers restart at once, the trace has the blamed one's crash and ends with its report.
case_excerpt_ends_at_violation() { # slow
  cp promiser.py node.py
  cp "$SCENARIOS/../tools/labs/common/python/ordain_lab.py" .
  echo \
    '{"lab": 1, "name": "p", "tests": [{"name": "p", "points": 1, "scenario": "promiser.json"}]}' \
    >lab.json
  graded 1 '' --format text
  says 'n0 is killed.*n0 reports promised: ballot=1 regrade'
}

# The evidence has its whole message, and the step that sent it.
case_excerpt_has_causes() { # slow
  cp persuaded.py node.py
  cp "$SCENARIOS/../tools/labs/common/python/ordain_lab.py" .
  echo \
    '{"lab": 1, "name": "p", "tests": [{"name": "p", "points": 1, "scenario": "promiser.json"}]}' \
    >lab.json
  graded 1 '' --format text
  says 'n0 receives ask from n1 .*n0 sends answer to n1 .*n1 receives answer .* lowest=1 .*ballot=1'
}

# A trace names neither the runner's timers nor its facts.
case_excerpt_without_internals() {
  cp promiser.py node.py
  cp "$SCENARIOS/../tools/labs/common/python/ordain_lab.py" .
  echo \
    '{"lab": 1, "name": "p", "tests": [{"name": "p", "points": 1, "scenario": "promiser.json"}]}' \
    >lab.json
  graded 1 invalid --format text
  never_says 'fault_cue|after_restart|synced timer|wake timer'
  says 'fsync returns'
}

# A pass removes the saved run, also after the student has moved the lab's folder.
case_moved_folder() {
  mkdir old
  cp lab.json echo.json node.py old
  cd old
  graded 1 wrong --test 1
  [[ -n $(ls feedback) ]]
  cd ..
  mv old new
  cd new
  graded 0 correct --test 1
  [[ -z $(ls -A feedback) ]]
}

# Two bugs with one fingerprint each get their own run and a hint that fits it. The trace shows the
# late duplicate, the reason has no anomaly names, and print() logs.
case_own_runs() { # slow
  exits 0 "$ORDAIN" lab new at-most-once --lang python
  cd at-most-once
  sed 's/if seq > last_seq:/if seq != last_seq:/; s/self.save(/print("unsaved", /' \
    "$SCENARIOS/../tests/labs/at-most-once/python/node.py" >node.py
  sed -i '/hidden_seeds/d; s/"seeds": [0-9]/"seeds": 1/' lab.json
  graded 1 '' --test 7 --test 11
  holds "[t['repro'] for t in r['tests']]
    == ['feedback/7-isolation.json', 'feedback/11-isolation.json']"
  holds "'(late) n0 receives ' in r['tests'][0]['feedback']"
  holds "all(text in r['tests'][1]['feedback']
    for text in ('n0 is killed', 'Does the server save'))"
  never_says 'serializable|-> T|list of'
  exits 0 "$ORDAIN" replay feedback/11-isolation.json --verbose --bin "$python" node.py ''
  says 'unsaved'
  sed 's/"duration"/"faults": [{"at": "1h", "crash": "n1"}], &/' scenarios/late_duplicates.json \
    >scenarios/server_crash.json
  graded 1 '' --test 11
  says 'If an element appears twice'
}

# Hidden seeds depend on the secret. Feedback on them and on hidden tests has no seed, file or text
# of the program.
case_hidden_runs() { # slow
  graded 1 wrong --part b --secret-file secret
  rules "['echo_matches', 'echo_matches']"
  never_says 'from the program|Please|replay|seed [0-9]'
  [[ ! -e feedback ]]
  seed() { graded 1 wrong --test 2 --reveal "$@" && grep -oE 'seed [0-9]{6,}' stdout; }
  first=$(seed --secret-file secret)
  [[ $(ORDAIN_COURSE_SECRET='the course secret' seed) == "$first" ]]
  practice=$(seed)
  [[ $practice != "$first" ]]
  : >empty
  graded 2 correct --secret-file empty
}

# A program that does nothing scores 0, a limit loses its test, and a crash at the start costs one
# run.
case_progress_and_limits() { # slow
  graded 1 idle
  rules "['progress', 'progress', 'progress', 'needs']"
  holds "r['score'] == 0"
  graded 1 hoard --part c
  says 'the limit is 100.*Keep no log'
  exits 1 "$ORDAIN" replay feedback/4-limits.json --expect-pass --bin "$python" node.py hoard
  exits 0 "$ORDAIN" replay feedback/4-limits.json --expect-pass --bin "$python" node.py correct
  exits 1 "$ORDAIN" replay feedback/1-progress.json --expect-pass --bin "$python" node.py idle
  exits 0 "$ORDAIN" replay feedback/1-progress.json --expect-pass --bin "$python" node.py correct
  sed -i 's/"disk_bytes": 100/"events": 20/' lab.json
  graded 1 correct --part c
  says 'limit of 20 events'
  echo 'syntax error' >node.py
  graded 1 correct --part a
  holds "r['tests'][0]['rule'] == 'no_crash' and r['tests'][0]['seeds_run'] == 1"
}

# A busy loop and the time limit give no score at all, with status 4, and Gradescope's output says
# so.
case_not_graded() {
  graded 4 busy --test 1 --test 4
  holds "[(t['status'], t['score']) for t in r['tests']] == [('not_graded', None)] * 2
    and r['not_graded'] == 3"
  graded 4 correct --time-limit 1ns --format gradescope
  holds "r['output'].startswith('NOT GRADED')
    and not any('score' in t or 'status' in t for t in r['tests'])"
}

# A program of --bin can read its own folder, apart from the secret, the lab, its scenarios and the
# results. As root it runs as another user, or else there is a warning.
case_isolation() {
  mkdir results
  echo marks >results/old
  echo public >public
  ln secret linked
  chmod 644 secret
  spy() {
    exits 1 "$ORDAIN" grade lab.json --test 1 --out results "${@:2}" \
      --bin "$python" node.py spy "$1"
  }
  ORDAIN_COURSE_SECRET=other spy \
    "$PWD/secret,$PWD/linked,$PWD/lab.json,$PWD/echo.json,$PWD/results,$PWD/results/old,$PWD/public" \
    --secret-file secret
  says "could read \['public'\], has \[\]"
  if ((EUID != 0)); then
    says 'warning: the program runs as your own user'
    exit 0
  fi
  chmod 600 secret public
  spy "$PWD/public,$PWD/node.py" --secret-file secret
  says "could read \['node.py'\]"
  never_says 'warning: the program'
  chmod 700 .
  graded 0 correct --test 1
  never_says 'warning'
  graded 0 correct --test 1 --secret-file secret
  says 'warning: the program runs as your own user'
  graded 2 correct --user nobody
}

# All errors of a lab come at once, with their places and suggestions. Another engine version is a
# warning.
case_bad_lab() {
  sed -i 's/"seeds": 2/"seed": 2/; s/"points": 3,/"points": -3,/; s/\["visible"\]/["visibel"]/; s/"echo_matches"/"echo_match"/' lab.json
  graded 2 correct
  says 'lab.json:4:.*did you mean "echo_matches".*:6:.*did you mean "seeds".*/tests/1/points.*did you mean "visible"'
  for path in ../case/cluster.json "$PWD/cluster.json" link.json missing.json echo.json; do
    ln -sf /etc/passwd link.json
    sed "s|cluster.json|$path|" scenario_lab.json >other.json
    exits 2 "$ORDAIN" grade other.json
    says 'other.json:[0-9]+:[0-9]+: /tests/0/expose/scenario'
  done
  sed -i 's/"lab": 1,/&"engine": "0.1",/' scenario_lab.json
  answers 1
  says 'warning: .*made for engine 0.1'
}

# An answer must expose the mutant with few faults. A shrunk repro is accepted; other settings,
# false alarms and links are not.
case_expose() { # slow
  answers 1 --test expose
  says 'answer.json: the file is missing'
  cp "$SCENARIOS/mutants/raft/vote_volatile.json" answer.json
  answers 1 --test expose
  rules "['limits']"
  "$ORDAIN" shrink "$SCENARIOS/mutants/raft/vote_volatile.json" --out answer.json -q
  answers 0 --test expose
  mv answer.json good.json
  ln -s good.json answer.json
  answers 1 --test expose
  rules "['answer']"
  rm answer.json
  try() { echo "$2" >answer.json && answers 1 --test expose && rules "['$1']"; }
  try expose '{"mutants": ["rf.quorum_wrong"], "faults": [{"at": "1ms", "partition": "random"}]}'
  try answer '{"config": {"pre_vote": true}}'
  try answer '{"swarm": {"config": {"/config/pre_vote": {"any": [true]}}}}'
  try answer '{"network": {"corruption": "delivered"}}'
  try answer '{"duration": "1h"}'
  try answer '{"nodes": 100}'
  try answer '{"liveness": {"bound": "1ms"}}'
  try false_alarm '{"network": {"delay": "2s"}}'
}

# The score is the share of the mutants that are caught. A false alarm disqualifies its file, and
# hidden mutants stay unnamed.
case_catch() {
  mkdir tests
  cp "$SCENARIOS/mutants/raft/vote_volatile.json" tests
  answers 1 --test catch
  holds "r['score'] == 3.33"
  says 'they miss rx.snap_stale, rf.fig8'
  answers 1 --test secret
  never_says 'r[fx]\.'
  echo '{"network": {"delay": "2s"}}' >tests/alarm.json
  answers 1 --test catch
  holds "r['score'] == 3.33 and r['tests'][0]['rule'] == 'false_alarm'"
  cp tests/alarm.json tests/third.json
  answers 1 --test catch
  holds "r['score'] == 0"
}

# `lab new` writes a lab that can be graded, and never overwrites a file.
case_new_lab() {
  exits 0 "$ORDAIN" lab new raft --lang python
  says 'cd raft ordain grade lab.json --bin node.py'
  [[ -x raft/node.py && -e raft/ordain_lab.py && -e raft/README.md && ! -e raft/go.mod ]]
  grep -q '"language": "python"' raft/lab.json
  echo mine >raft/node.py
  exits 2 "$ORDAIN" lab new raft --lang python
  [[ $(cat raft/node.py) == mine ]]
  exits 2 "$ORDAIN" lab new raft --out other
  says 'one of: python, go'
  exits 2 "$ORDAIN" lab new raftt --lang go
  says 'did you mean "raft"'
  [[ ! -e other && ! -e raftt ]]
}

# The archive is reproducible and private, and has only the lab's own files. Its script grades, and
# reports a missing file.
case_package() { # slow
  exits 2 "$ORDAIN" lab package lab.json
  for name in one two; do
    exits 0 "$ORDAIN" lab package lab.json --secret-file secret --lang python --out $name.zip
  done
  cmp one.zip two.zip
  [[ $(stat -c %a one.zip) == 600 ]]
  mkdir -p auto/submission/folder
  "$python" -m zipfile -e one.zip auto/source
  [[ $(ls auto/source/lab | xargs) == 'echo.json lab.json' && -e auto/source/setup.sh ]]
  ((EUID == 0)) && [[ -x /usr/bin/python3 ]] || exit 0
  export AUTOGRADER_ROOT=$PWD/auto
  results() { bash auto/source/run_autograder && cp auto/results/results.json stdout; }
  bash auto/source/setup.sh
  results
  holds "r['score'] == 0 and 'node.py is missing' in r['tests'][0]['output']"
  cp node.py auto/submission/folder
  results
  holds "r['score'] == 10 and r['output'] == '' and r['tests'][2]['visibility'] == 'after_due_date'"
  echo '{' >auto/source/lab/lab.json
  results
  holds "r['output'].startswith('NOT GRADED')"
}

# Gradescope's image gets the oldest package that has the lab's version. If its version stays
# older, building the image fails.
case_package_versions() { # slow
  sed -i 's/"tests"/"versions": {"python": "3.98", "go": "1.98"}, &/' lab.json
  exits 0 "$ORDAIN" lab package lab.json --secret-file secret --lang python --out one.zip
  "$python" -m zipfile -e one.zip auto/source
  mkdir bin
  printf '#!/bin/sh\necho "$*" >>calls\n' | tee bin/apt-get >bin/ln
  printf '#!/bin/sh\nprintf "python%%s\\n" 3.100 3.98-dev 3.99 3.9\n' >bin/apt-cache
  chmod +x bin/*
  AUTOGRADER_ROOT=$PWD/auto PATH=$PWD/bin:$PATH exits 1 bash auto/source/setup.sh
  grep -q 'the lab is for python3 3.98, and this image has 3' stderr
  grep -qx 'install .* python3.99' calls
  grep -qx -- '-sf /usr/bin/python3.99 /usr/local/bin/python3' calls
}
