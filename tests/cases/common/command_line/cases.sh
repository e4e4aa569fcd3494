# shellcheck shell=bash
. "$CASES/prelude.sh"

# Every help fits 80 columns and begins with the common options; `help` prints the same as --help.
case_help_fits() {
  ln -s "$SCENARIOS" scenarios
  exits 0 "$ORDAIN" help
  "$ORDAIN" --help | cmp - stdout
  grep -qi 'deterministic simulation testing' stdout
  cp stdout all
  names=$(sed -n '/^Subcommands:/,/^$/s/^  \([a-z]*\) .*/\1/p' stdout)
  for name in $names; do
    exits 0 "$ORDAIN" help "$name"
    "$ORDAIN" "$name" --help | cmp - stdout
    [[ $(grep -i -m 1 'options:$' stdout) == 'Common options:' ]]
    cat stdout >>all
  done
  grep -q -- '--order breadth_first|depth_first' all
  if grep -E '.{81}' all; then fail 'a line is too long'; fi
  exits 2 "$ORDAIN" help rnu
  grep -q 'did you mean "run"' stderr
}

# A campaign opens with the result that its exit status gives, also with --quiet.
case_fuzz() {
  exits 0 "$ORDAIN" fuzz "$SCENARIOS/ping/happy.json" --runs 20 -q
  [[ $(<stdout) == 'PASSED: 20 passed, 0 failed' ]]
  exits 1 "$ORDAIN" fuzz "$SCENARIOS/ping/corrupted.json" --runs 20 \
    --set '/expect={"verdict":"pass"}'
  head -n 1 stdout | grep -q '^FAILED: 1 distinct failure in 20 runs'
  [[ $(grep -oE '^[A-Za-z]+' stdout | xargs) == \
    'FAILED violated Counterexample seed reproduce debug report' ]]
  grep -q '<h1>' "$(sed -n 's/^report  *//p' stdout)"
  exits 0 "$ORDAIN" fuzz "$SCENARIOS/ping/corrupted.json" --runs 20 --no-shrink
  head -n 1 stdout | grep -q '^PASSED: .*as the scenario expects'
  exits 1 "$ORDAIN" fuzz "$SCENARIOS/ping/happy.json" --runs 5 -q \
    --set '/expect={"verdict":"violation"}'
  grep -q '^FAILED: no violation in 5 runs' stdout
  exits 4 "$ORDAIN" fuzz "$SCENARIOS/ping/happy.json" --runs 5 --no-shrink \
    --set '/limits={"events":3}'
  head -n 1 stdout | grep -q '^UNDECIDED: 5 of 5 runs undecided'
}

# A repro that recurs has REPRODUCED, whatever its scenario expects, and one that does not has
# FAILED.
case_replay_and_shrink() {
  exits 0 "$ORDAIN" run "$SCENARIOS/ping/corrupted.json" --save-repro r.json
  exits 0 "$ORDAIN" replay r.json --set '/expect={"verdict":"pass"}'
  grep -q '^REPRODUCED: the saved violation' stdout
  [[ $(grep -c ^FAILED stdout) == 0 ]]
  exits 1 "$ORDAIN" replay r.json --set /nodes=4
  grep -q '^FAILED: did not reproduce' stdout
  [[ $(grep -c ^PASSED stdout) == 0 ]]
  exits 0 "$ORDAIN" shrink r.json
  head -n 1 stdout | grep -q '^REPRODUCED:'
  exits 1 "$ORDAIN" shrink "$SCENARIOS/ping/happy.json"
  grep -q ^FAILED: stdout
}

# A search gives its result before the counterexample, whose steps fit the terminal.
case_explore() {
  export COLUMNS=50
  exits 1 "$ORDAIN" explore "$SCENARIOS/mutants/raft/revote.json" --set /nodes=3 --operations 0 \
    --set '/expect={"verdict":"pass"}'
  [[ $(grep -oE '^(FAILED|violated|reproduce|Counterexample|explored)' stdout | head -n 5 |
    xargs) == 'FAILED violated Counterexample explored reproduce' ]]
  if sed -n '/^Counterexample/,/^$/p' stdout | grep -E '.{51}'; then fail 'a step is too long'; fi
  exits 4 "$ORDAIN" explore "$SCENARIOS/explore/raft_election.json" --max-states 5 -q
  grep -q ^UNDECIDED: stdout
}

# A check opens with its result and verdict, and wraps its explanation only for a terminal.
case_check() {
  cp "$SCENARIOS"/../tests/histories/{violated_jepsen_history,holds_independent,unknown_initial}.edn .
  exits 0 "$ORDAIN" check holds_independent.edn
  [[ $(head -n 1 stdout) == 'PASSED: linearizable' ]]
  exits 4 "$ORDAIN" check unknown_initial.edn
  head -n 1 stdout | grep -q ^UNDECIDED:
  exits 1 "$ORDAIN" check violated_jepsen_history.edn
  [[ $(head -n 1 stdout) == 'FAILED: not linearizable' ]]
  grep -qE '.{81}' stdout
  exits 1 env COLUMNS=60 "$ORDAIN" check violated_jepsen_history.edn
  if grep -E '.{61}' stdout; then fail 'a line is too long'; fi
}

# An error is wrapped if COLUMNS is set, but not inside a path or a command.
case_errors_wrap() {
  file='a folder with a long name/and a file with a long name.json'
  mkdir "${file%/*}"
  echo '{"name": "x", "protocol": "rfat"}' >"$file"
  exits 2 "$ORDAIN" run "$file"
  if grep '^ ' stderr; then fail 'wrapped without COLUMNS'; fi
  for columns in 40 47 54; do
    exits 2 env COLUMNS=$columns "$ORDAIN" run "$file"
    grep -q '^ ' stderr
    grep -qF "error: $file:1:" stderr
    exits 2 env COLUMNS=$columns "$ORDAIN" list faults nothing_of_the_kind
    grep -qF 'ordain list faults' stderr
  done
}

# Lists wrap their descriptions, match the beginnings of words, and hide protocols that are only
# roles.
case_list() { # slow
  ln -s "$SCENARIOS" scenarios
  exits 0 "$ORDAIN" list mutants raft
  if grep -E '.{81}|[.]{3}$' stdout; then fail 'a line is too long or truncated'; fi
  exits 0 "$ORDAIN" list scenarios ping --format json
  holds 'r and not any("overlapping" in row["path"] for row in r)'
  exits 0 "$ORDAIN" list scenarios lapping
  grep -q overlapping stdout
  "$ORDAIN" list protocols -q | grep -oE '^[a-z_]+' >shown
  exits 0 "$ORDAIN" list protocols --format json
  holds '{row["name"] for row in r} > set(open("shown").read().split()) > {"raft"}'
}
