# shellcheck shell=bash
. "$CASES/prelude.sh"

# Each scenario has the status that it has alone, and a failure outranks an undecided run.
case_statuses() {
  for options in '--seed 5' '--seed 5 --runs 3 --jobs 1'; do
    read -ra argv <<<"$options"
    exits 0 "$ORDAIN" run right.json right.json "${argv[@]}"
    exits 4 "$ORDAIN" run unfinished.json "${argv[@]}" right.json
    exits 1 "$ORDAIN" run unfinished.json wrong.json right.json "${argv[@]}" --format json
    holds 'r["status"] == 1 and [(s["status"], s["first_seed"]) for s in r["scenarios"]]
      == [(4, "5"), (1, "5"), (0, "5")]'
  done
  holds 'all(s["runs"] == 3 for s in r["scenarios"])'
}

# Each scenario has a line and a JUnit suite, and a failure's command reproduces it.
case_report() {
  exits 1 "$ORDAIN" run wrong.json right.json --nodes 5 --junit all.xml
  grep -q '^FAILED  *wrong.json' stdout
  grep -q '^PASSED  *right.json$' stdout
  grep -q '^FAILED: 2 scenarios: 1 passed, 1 failed$' stdout
  [[ $(grep -c '<testsuite ' all.xml) == 2 && $(grep -c '<failure' all.xml) == 1 ]]
  words=$(sed -n 's/^reproduce .* run //p' stdout)
  [[ $words == *nodes* ]]
  eval "exits 1 \"\$ORDAIN\" run $words"
}

# Nothing runs if a file is invalid, or if an option needs a single scenario.
case_bad_input() {
  exits 2 "$ORDAIN" run right.json missing.json
  [[ ! -s stdout ]]
  grep -q missing.json stderr
  exits 2 "$ORDAIN" run right.json wrong.json --junit wrong.json
  for option in --timeline '--save-repro r.json' '--html r.html' '--state n1' '--sweep nodes=3,5' \
    '--format csv' '--time 1s'; do
    read -ra argv <<<"$option"
    exits 2 "$ORDAIN" run right.json wrong.json "${argv[@]}"
    grep -q -- "${option% *}: .* single scenario" stderr
  done
}
