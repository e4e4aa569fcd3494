# shellcheck shell=bash
. "$CASES/prelude.sh"

refused() {
  local why=$1
  shift
  exits 2 "$ORDAIN" "$@"
  grep -q -- "$why" stderr || fail "$*: $(<stderr)"
}

# No output option replaces the scenario, by any spelling of its path or any link.
case_input_by_any_path() {
  cp ping.json before
  mkdir sub
  ln -s ping.json soft
  ln ping.json hard
  ln -s .. sub/up
  for path in ping.json ./sub/../ping.json "$PWD/ping.json" soft hard sub/up/ping.json; do
    refused 'replace an input' run ping.json --trace "$path" --trace-format ndjson
  done
  refused 'replace an input' run ping.json --history ping.json
  for option in --junit --resume --report; do
    refused 'replace an input' fuzz ping.json --shard 0/1 $option soft
  done
  refused 'replace an input' live ping.json --feed hard
  cmp ping.json before
}

# Job inputs, key files, standard input and shard reports are protected, also from --save-repro.
case_other_inputs() {
  echo 'a b' >words.txt
  cp stale_read.edn before
  refused 'replace an input' run job_word_count.json --input text=words.txt --save-repro words.txt
  refused 'replace an input' run job_word_count.json --set '/inputs/text="*.txt"' \
    --save-repro words.txt
  refused 'replace an input' run "$SCENARIOS"/legends/ring_rebalance.json \
    --set /config/given=@words.txt --save-repro words.txt
  test "$(<words.txt)" = 'a b'
  # shellcheck disable=SC2094  # the mistake that Ordain must refuse
  refused 'input' check - --report stale_read.edn <stale_read.edn
  cmp stale_read.edn before
  exits 0 "$ORDAIN" fuzz ping.json --runs 1 --shard 0/1 --report r/
  refused 'replace an input' merge r --junit r/shard-0-of-1
}

# Two outputs cannot share a file, even one that does not exist yet; devices can be shared.
case_two_outputs() {
  ln -s new.ndjson dangling.ndjson
  echo kept >old.ndjson
  refused 'output of --trace' run ping.json --trace new.ndjson --history ./new.ndjson
  refused 'output of --trace' run ping.json --trace dangling.ndjson --save-repro new.ndjson
  refused 'output of --trace' run ping.json --trace new.ndjson --output new.ndjson/below
  refused 'is also the output of' fuzz ping.json --resume new.ndjson --junit new.ndjson
  refused 'output of --save-repro' run job_word_count.json --output out --save-repro out/part-00000
  refused 'standard output' run ping.json --save-repro stdout
  refused 'output of --feed' live ping.json --feed old.ndjson --trace old.ndjson
  test ! -e new.ndjson
  test ! -e out
  test "$(<old.ndjson)" = kept
  exits 0 "$ORDAIN" run ping.json --trace /dev/null --trace-format ndjson --save-repro /dev/null
  exits 0 "$ORDAIN" run ping.json --trace /dev/stdout --trace-format shiviz --save-repro /dev/stdout
  head -n 1 stdout | grep -q ^ping
  grep -q '"repro"' stdout
  grep -qF '(?<host>' stdout
  grep -q ^reproduce stdout
}

# --save-repro and shrink --out may replace the repro that they read; fuzz does not.
case_repro_replaces_itself() {
  exits 0 "$ORDAIN" run "$SCENARIOS/ping/corrupted.json" --save-repro r.json
  exits 0 "$ORDAIN" replay r.json --save-repro ./r.json
  exits 0 "$ORDAIN" shrink r.json --out r.json --replays 5
  exits 0 "$ORDAIN" replay r.json
  fuzz=(--runs 5 --no-shrink --out found --format json)
  exits 0,1 "$ORDAIN" fuzz "$SCENARIOS/ping/corrupted.json" "${fuzz[@]}"
  saved=$(value "r['failures'][0]['repro']")
  exits 0,1 "$ORDAIN" fuzz "$SCENARIOS/ping/corrupted.json" "${fuzz[@]}"
  holds "r['failures'][0]['repro'] == '$saved'"
  exits 0,1 "$ORDAIN" fuzz "$saved" "${fuzz[@]}"
  holds "r['failures'][0]['repro'] != '$saved'"
}

# An output folder is refused where the next run would read it, and only there.
case_output_in_input_folder() {
  mkdir data
  echo 'a b' >data/words.txt
  refused 'part of the input' run job_word_count.json --input text=data --output data/out
  refused 'part of the input' run job_word_count.json --set '/inputs/text="data"' --output data/out
  refused 'part of the input' live ping.json --set '/inputs={"text":"data"}' --record data/out
  test ! -e data/out
  exits 0 "$ORDAIN" run job_word_count.json --set '/inputs/text="data/*.txt"' --output data
  refused 'replace an input' run job_word_count.json --input text=data/part-00000 --output data
  exits 0 "$ORDAIN" run job_word_count.json --input text=data --trace data/t.ndjson
  grep -q 'next run will read it' stderr
}

# --output removes an earlier job's parts and nothing else.
case_only_own_parts_go() {
  job=(run job_word_count.json --output out)
  exits 0 "$ORDAIN" "${job[@]}" --set /config/reduces=3
  mkdir out/mine
  for name in notes part-list counters mine/part-00000; do echo mine >out/$name; done
  exits 0 "$ORDAIN" "${job[@]}"
  test "$(cd out && echo * mine/*)" = 'counters mine notes part-00000 part-list mine/part-00000'
  echo mine >out/part-00007
  refused part-00007 "${job[@]}"
  test -e out/part-00007
}

# An RDD job leaves no stale parts, and does not delete the results of another action.
case_stale_parts_of_rdd() {
  exits 0 "$ORDAIN" run job_rdd.json --output out
  test -e out/sums/part-00002
  exits 0 "$ORDAIN" run job_rdd.json --output out --set /config/partitions=1
  test "$(echo out/*/*)" = out/sums/part-00000
  refused 'out/sums' run job_rdd.json --output out \
    --set '/config/program=["text(sales).save(copy)"]'
  test "$(echo out/*/*)" = out/sums/part-00000
}

# Requested files are written although nobody reads stdout and stderr.
case_closed_pipe() {
  exec 3> >(:)
  wait $! || true # fails if bash has already reaped the process
  unread() { "$ORDAIN" "$@" >&3 2>&3 || (($? == 1)) || fail "$*"; }
  unread run ping.json -v --save-repro r.json --trace /dev/stdout --trace-format ndjson
  unread replay r.json -v --trace t.ndjson
  unread check stale_read.edn --report h.html
  unread fuzz ping.json --runs 2 --junit f.xml
  unread live ping.json -v --trace live.ndjson
  for file in r.json t.ndjson h.html f.xml live.ndjson; do test -s $file; done
}

# Text for a closed stdout does not end up in an output file.
case_closed_stdout() {
  "$ORDAIN" live ping.json --feed feed.ndjson >&- 2>stderr || true
  test -s feed.ndjson
  if grep -v '^{' feed.ndjson; then fail 'the feed has other text'; fi
}

# live removes its temporary folder and ends its nodes after any signal that can be caught.
case_live_after_signals() { # slow
  mkdir tmp
  export TMPDIR=$PWD/tmp
  for signal in HUP USR1 ALRM XCPU ABRT RTMIN; do
    rm -f feed
    "$ORDAIN" live ping.json --set /duration=600s --feed feed >/dev/null &
    live=$!
    until [[ -s feed ]]; do sleep 0.02; done
    nodes=$(cat /proc/$live/task/*/children 2>/dev/null || true)
    kill -s $signal $live
    exits 130 wait $live
    test -z "$(ls tmp)" || fail "the folder stays after $signal"
    for node in $nodes; do test ! -e "/proc/$node"; done
  done
  exec 3> >(:)
  wait $! || true # fails if bash has already reaped the process
  "$ORDAIN" live ping.json --set /duration=600s >&3 || test $? = 130
  test -z "$(ls tmp)"
}

# live names a full disk or a missing TMPDIR as the cause, with status 2, and mentions tmpfs.
case_live_machine_errors() {
  mkdir tmp
  export TMPDIR=$PWD/tmp
  refused 'feed.*No space left' live ping.json --feed /dev/full
  (
    ulimit -f 1
    refused 'File too large' live ping.json --set /duration=600s --feed feed
  )
  test -z "$(ls tmp)"
  TMPDIR=$PWD/missing refused 'missing.*No such file.*TMPDIR' live ping.json
  [[ -w /dev/shm && $(stat -f -c %T /dev/shm) == tmpfs ]] || exit 0
  TMPDIR=/dev/shm exits 0 "$ORDAIN" live ping.json
  grep -q tmpfs stdout
}

# A resume file or a report that a running campaign uses is refused.
case_locked_files() { # slow
  for option in --resume --report; do
    campaign=(fuzz ping.json --runs 1000000000 --shard 0/1 "$option" "file$option")
    "$ORDAIN" "${campaign[@]}" >/dev/null &
    first=$!
    until [[ -s file$option ]]; do sleep 0.01; done
    kill -STOP $first
    refused 'is locked' "${campaign[@]}"
    kill -KILL $first
    wait $first || true
    "$ORDAIN" "${campaign[@]}" --time 1ms >/dev/null || [[ $? == 4 ]] # 4: no run has ended yet
  done
}

# Runs that two unlocked campaigns wrote to one resume file count once.
case_resume_with_repeated_runs() {
  exits 0 "$ORDAIN" fuzz ping.json --runs 5 --resume progress
  python3 -c 'import struct
b = open("progress", "rb").read()
open("progress", "ab").write(b[struct.unpack_from("<Q", b)[0] + 16:])'
  exits 0 "$ORDAIN" fuzz ping.json --runs 8 --resume progress --format json
  holds "r['runs'] == 8"
}

# --state also writes the requested files, the same as without it.
case_files_with_state() {
  job=(run job_rdd.json)
  exits 0 "$ORDAIN" "${job[@]}" --trace a.ndjson --history a.edn --save-repro a.json --output a
  exits 0 "$ORDAIN" "${job[@]}" --state n1
  mv stdout state
  exits 0 "$ORDAIN" "${job[@]}" --state n1 --trace b.ndjson --history b.edn --save-repro b.json \
    --output b
  cmp stdout state
  diff -r a b
  for ending in ndjson edn json; do cmp {a,b}.$ending; done
  exits 0 "$ORDAIN" replay a.json --state n1 --trace c.ndjson --format json
  holds r
  cmp {a,c}.ndjson
  exits 2 "$ORDAIN" "${job[@]}" --state n99 --trace d.ndjson
  test ! -e d.ndjson
}

# The replay of a recording refuses each file that it cannot write, and live takes no repro.
case_files_that_are_not_written() {
  exits 0 "$ORDAIN" live ping.json --record recorded
  for option in trace=t.ndjson history=h.edn output=o save-repro=r.json html=p.html; do
    exits 2 "$ORDAIN" replay recorded "--$option"
    grep -q -- "--${option%=*}: .* no effect" stderr
  done
  exits 2 "$ORDAIN" live ping.json --save-repro r.json
}

# The results of an earlier job are removed, unless the command reads them; other files stay.
case_stale_results() {
  program() {
    exits 0 "$ORDAIN" run job_rdd.json --output out --set "/config/program=[$1]" "${@:2}"
  }
  program '"text(sales).collect()", "text(sales).collect()", "text(sales).take(1)"'
  echo mine >out/results/00001.txt
  program '"text(sales).count()"' --input sales=out/results/00001.collect
  test "$(cd out/results && echo *)" = '00000.count 00001.collect 00001.txt'
  program '"text(sales).save(copy)"'
  test -e out/results/00000.count
  grep -q 'earlier job remain' stderr
}

# A job removes no parts from a folder to which it does not write.
case_parts_in_other_folders() {
  exits 0 "$ORDAIN" run job_word_count.json --output out
  cp -r out before
  exits 0 "$ORDAIN" run job_rdd.json --output out/
  grep -q 'earlier job remain.*out/part-00000' stderr
  rm -r out/sums
  diff -r before out
}

# No output replaces the file of a running campaign; a lock that the caller passes on is no
# obstacle.
case_outputs_refuse_locked_files() { # slow
  "$ORDAIN" fuzz ping.json --runs 1000000000 --resume busy >/dev/null &
  first=$!
  trap 'kill -KILL $first' EXIT
  until [[ -s busy ]]; do sleep 0.01; done
  kill -STOP $first
  ln -s busy link
  refused 'is locked' run ping.json --save-repro busy
  refused 'is locked' live ping.json --feed link
  head -c 30 busy | grep -aq 'ordain campaign'
  exits 0 flock own.json "$ORDAIN" run ping.json --save-repro own.json
  test -s own.json
}

# A second job or campaign keeps each file that the user has changed, and makes no other backup.
case_changed_files_are_kept() { # slow
  job=("$ORDAIN" run job_word_count.json --output out)
  exits 0 "${job[@]}" --set /config/reduces=3
  echo mine | tee -a out/part-0000[02] >/dev/null
  exits 0 "${job[@]}"
  [[ $(echo out/part-*) == out/part-00000 ]]
  [[ $(echo out/.*~) == 'out/.part-00000.~1~ out/.part-00002.~1~' ]]
  grep -q mine out/.part-00000.~1~
  fuzz() {
    exits 1 "$ORDAIN" fuzz raft/swarm --mutant no_uptodate --runs 4 --jobs 1 --shrink-replays 5 \
      --out found
  }
  fuzz
  fuzz
  [[ -z $(find found -name '*~') ]]
  files=(found/*.{json,html})
  for file in "${files[@]}"; do echo >>"$file"; done
  cp -r found before
  fuzz
  for file in "${files[@]}"; do cmp "$file.~1~" "before/${file#*/}"; done
}
