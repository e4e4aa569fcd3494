# shellcheck shell=bash
. "$CASES/prelude.sh"

# The result and the command that reproduces it end the report of a run without a violation.
case_result_is_last() {
  exits 1 "$ORDAIN" run raft.json --set '/expect={"violates":"election_safety"}' --set /faults=[]
  grep -q '^FAILED: no property is violated, but the scenario expects a violation' stdout
  grep -vE '^(hint| )' stdout | tail -n 2 | grep -q ^FAILED
  tail -n 1 stdout | grep -q '^reproduce  '
}

# PASSED, FAILED and UNDECIDED agree with the exit status, and --quiet prints one line.
case_result_words() {
  exits 0 "$ORDAIN" run raft.json -q
  grep -q '^PASSED: raft, seed 1' stdout
  [[ $(wc -l <stdout) == 1 ]]
  exits 4 "$ORDAIN" run raft.json -q --set '/limits={"events":5}'
  grep -q ^UNDECIDED: stdout
  exits 1 "$ORDAIN" run paxos.json -q
  grep -q '^FAILED: .* is violated; ' stdout
  exits 0 "$ORDAIN" run paxos.json --set '/expect={"verdict":"violation"}'
  grep -q '^PASSED: .* is violated, as the scenario expects' stdout
}

# A node that the liveness phase stops is not said to crash, in the timeline, with --verbose or in a
# trace.
case_liveness_stop_is_no_crash() {
  for option in --timeline --verbose; do
    exits 0 "$ORDAIN" run raft.json --set /faults=[] $option --trace run.shiviz.log
    grep -q 'must now make progress' stdout
    grep -q 'is shut down for the liveness check' stdout
    test -s run.shiviz.log
    if sed '/^ran /,$d' stdout | grep crash - run.shiviz.log; then fail 'a crash is reported'; fi
  done
}

# Only commands are wider than 80 columns, and no duration has more than six decimals.
case_fits_80_columns() {
  for option in --timeline --verbose --state=n2; do
    exits 0 "$ORDAIN" run raft.json $option
    if grep -v ^reproduce stdout | grep -E '.{81}|[0-9][.][0-9]{7,}s|timeout +[0-9]{7}'; then
      fail "with $option"
    fi
  done
}

# explore, shrink and replay word the same events alike, and shrink and replay count the same
# faults.
case_same_sentences() {
  export COLUMNS=100
  exits 1 "$ORDAIN" explore paxos.json --save-repro found.json
  mv stdout explored
  exits 0 "$ORDAIN" shrink found.json --out small.json
  mv stdout shrunk
  exits 0 "$ORDAIN" replay small.json
  mv stdout replayed
  for file in explored shrunk; do grep -qE '  n. receives Prepare from n.: ballot=' $file; done
  grep -E '^ +([0-9]+ +[0-9.]+s|fact)  ' shrunk >facts
  [[ -s facts ]]
  if grep -vxFf replayed facts; then fail 'replay words these differently'; fi
  faults=$("$ORDAIN" shrink found.json --replays 1 --verbose |
    sed -nE 's/^before .* ([0-9]+) injected.*/\1/p')
  exits 0 "$ORDAIN" replay found.json --timeline
  grep -qE "^faults +$faults lost messages$" stdout
}
