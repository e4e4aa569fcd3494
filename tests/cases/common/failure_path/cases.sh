# shellcheck shell=bash
. "$CASES/prelude.sh"

echo_test=("$ORDAIN" test -w echo --node-count 1 --time-limit 2 --seed 3 --jobs 1
  --bin /usr/bin/python3 --arg=-S "$PWD/node.py")
story_bug=(explore raft/short_story --mutant rf.log_volatile --jobs 1)
model_bug=(explore raft --mutant rf.revote)

# Runs Ordain so that it can write nothing to a file, and joins its two outputs.
without_space() { (ulimit -f 0 && exec "$ORDAIN" "$@" 2>&1) | cat; }
says() { [[ $(tr -s '\n ' ' ' <stdout) =~ $1 ]] || fail "no /$1/"; }

# A single test saves the repros, the page and the evidence that a campaign of that run saves.
case_one_run_is_a_campaign() { # slow cpu=30
  for bug in lie abort; do
    exits 1 "${echo_test[@]}" $bug --no-store --out found
    mv found single
    exits 1 "${echo_test[@]}" $bug --no-store --out found --runs 1
    grep -q '"unshrunk"' found/echo-*.json
    ls found/echo-*.html found/*/history.edn
    diff -r -x index.html -x '.*' single found
    rm -r single found
  done
}

# A single test and a campaign of one run give the same report, JUnit file and index.
case_one_run_has_one_report() { # slow cpu=30
  same_report() {
    local status=$1 runs
    for runs in '' --runs=1; do
      mkdir project
      (cd project && exits "$status" "${@:2:2}" --junit junit.xml ${runs:+"$runs"} "${@:4}")
      cp project/store/latest/index.html project
      sed -i -E 's/[0-9]{8}T[0-9]{6}/TIME/g' project/{stdout,junit.xml,index.html}
      mv project "report$runs"
    done
    diff -x store -x stderr report report--runs=1
    mv report/stdout report/index.html .
    rm -r report report--runs=1
  }
  same_report 0 "${echo_test[@]}"
  says '^PASSED: no property is violated .*operations [0-9]+ invoked.* digest [0-9a-f]{32} .*next '
  grep -q 'messages per operation' index.html
  same_report 1 "${echo_test[@]}" lie
  says '^FAILED: echo[a-z_]* is violated violated [a-z_]+ on c1 at .*Counterexample .*reproduce '
  same_report 1 "${echo_test[@]}" lie --no-shrink
  says 'n0 receives echo .*digest '
  same_report 0 "$ORDAIN" test -- true
  same_report 1 "$ORDAIN" test -- false
  says '^FAILED: the command failed .*next ordain test --runs 100 '
}

# All failures are verified before the first is shrunk, because shrinking may use up the time.
case_verifies_before_shrinking() { # slow
  mkdir found
  exits 3 "${echo_test[@]/%node.py/two_bugs.py}" "$PWD/found" --runs 6 --no-store --out found \
    --format json
  holds 'len(r["failures"]) == r["verified"] == 2'
}

# A passing run is made once, unless --verify repeats it.
case_passing_run_runs_once() {
  touch mark
  runs() { python3 count_runs.py "${echo_test[@]}" open --env "MARK=$PWD/mark" "$@"; }
  [[ $(runs) == 1 ]]
  [[ $(runs --runs 1) == 1 ]]
  [[ $(runs --verify) -gt 1 ]]
}

# A search that cannot save its repro gives its verdict and status. A named file is an error.
case_search_without_its_repro() { # slow
  exits 1 without_space "${story_bug[@]}"; says 'FAILED: match_truth.*Counterex.*cannot be written'
  exits 1 without_space "${model_bug[@]}"; says 'FAILED: vote_once.*Counterex.*cannot be written'
  exits 1 without_space fuzz raft/swarm --mutant rf.revote --until-failure --jobs 1
  says 'FAILED.*vote_once.*Counterex.*shrunk.*cannot be written'
  exits 2 without_space "${story_bug[@]}" --save-repro r.json; says 'FAILED.*error: --save-repro'
  exits 2 without_space "${model_bug[@]}" --save-repro r.json; says 'FAILED.*error: --save-repro'
  test -z "$(find . -name '*.json*')"
}

# The result of one run comes before the error about its output, and cites no missing file.
case_run_without_its_files() {
  exits 1 "$ORDAIN" "${model_bug[@]}" --save-repro bug.json
  for command in 'run --why --save-repro' 'replay --save-repro' 'shrink --out'; do
    read -ra words <<<"$command"
    exits 2 without_space "${words[@]}" r.json bug.json; says 'vote_once.*cannot be written'
    ! grep 'replay r.json' stdout || fail 'the report cites the file'
  done
}

# explore saves the counterexample that shrink makes of its run, and the same search adds no file.
case_explore_shrinks() { # slow
  exits 1 "$ORDAIN" "${story_bug[@]}" --save-repro r.json --format json
  holds 'r["violations"][0]["shrunk_story"] == "r.story.json"'
  sums=$(md5sum r.*)
  exits 1 "$ORDAIN" "${story_bug[@]}" --save-repro r.json; says 'placed .*before shrinking'
  [[ $(md5sum r.*) == "$sums" ]]
  for file in r.json r.story.json; do
    exits 0 "$ORDAIN" replay --strict $file
    exits 0 "$ORDAIN" replay --strict $file --unshrunk
  done
  exits 0 "$ORDAIN" shrink r.json --unshrunk --jobs 1 --out small.json
  cp r.json stdout
  holds 'r["repro"]["digest"] == json.load(open("small.json"))["repro"]["digest"]'
  holds 'r["repro"]["shrunk"]["steps"] < r["repro"]["original"]["steps"]'
}

# A depth-first path is shrunk. A pipe gets only that run, and another repro is not lost.
case_named_repro() {
  deep=("$ORDAIN" "${model_bug[@]}" --order depth_first --save-repro)
  exits 1 "$ORDAIN" "${model_bug[@]}" --save-repro r.json
  ! grep -q '"unshrunk"' r.json || fail 'a shortest path is shrunk'
  cp r.json first
  exits 1 "${deep[@]}" r.json
  cmp first r.json.~1~
  exits 1 "${deep[@]}" /dev/fd/3 3>piped
  mv piped stdout
  holds 'r["repro"] == json.load(open("r.json"))["repro"] and "shrunk" in r["repro"]'
}
