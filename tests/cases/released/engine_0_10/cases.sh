# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# The starter scenario and the alternative spellings pass.
case_scenarios() {
  for f in starter spellings; do exits 0 "$ORDAIN" run $f.json --seed 1 --quiet; done
}

# The repros of a threaded C server replay, with resets and delays.
case_cluster() {
  for f in cluster/repro.*.{reset,delay}.json; do
    replays "$f" --cluster cluster --var "mode=$(mode_of "$f")"
  done
}

# The repros with stalls at instructions replay, given the release's compiler.
case_stalls() { # slow
  [[ $(cc -dumpmachine) == x86_64-* && $(cc --version) == *'Debian 12.2.0'* ]] || exit 0
  for f in cluster/repro.race.*.json; do replays "$f" --cluster cluster --var mode=race; done
}

# The cluster file passes with the release's client module, and with the current one.
case_client_module() { # slow
  passes() { exits 0 "$ORDAIN" test --cluster cluster --no-store; }
  passes
  if updated tools/examples/ordain_client.py cluster/ordain_client.py; then passes; fi
}

# A lab with a driver accepts its folder of grades, and the saved feedback replays. Grading afresh
# gives the same gradebook.
case_class() { # slow
  replays grades/twostudent_102/feedback/2-durable.json --driver lab/driver.py \
    --bin /usr/bin/python3 grades/twostudent_102/node.py
  for out in grades fresh; do
    grades_again --gradebook export.csv --out $out
    cmp $out/gradebook.csv "$released/grades/gradebook.csv"
  done
}

# A token selects its engine's rules, also in the repro of its run, and accepts a scenario that
# names them.
case_token_rules() {
  read -r token _ <tokens.txt
  exits 1 "$ORDAIN" run campaign.json --seed "$token" --save-repro repro.json
  grep -q '"fault_semantics": "0.10"' repro.json
  exits 1 "$ORDAIN" run campaign.json --seed "$token" --set '/fault_semantics="0.10"'
  exits 2 "$ORDAIN" run campaign.json --seed "$token" --set '/fault_semantics="0.8"'
}
