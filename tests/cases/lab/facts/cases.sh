# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# A Raft whose servers never send each other a message gets no points for election or replication.
case_raft_without_messages() { # cpu=30
  cp scripted_raft.py raft/raft.py
  grade 1 raft raft/node.py --part election --part replication
  holds 'r["score"] == 0 and r["tests"][0]["rule"] == "election_safety"'
}

# A lab's facts trigger faults and are checked by `grade` and `run`. The repro has them, and nothing
# else of lab.json.
case_declared_facts_travel() { # slow
  grade 1 own node.py
  holds 'r["tests"][0]["rule"] == "agreement" and "save its value" in r["tests"][0]["feedback"]'
  repro=$(value 'r["tests"][0]["repro"]')
  exits 1 "$ORDAIN" run own/scenarios/crash.json --bin python3 node.py
  grep -q 'n1 reports decided: slot=1 value=blue' stdout
  rm -r own
  if grep -q "save its value" "$repro"; then fail "the repro has more of lab.json"; fi
  exits 0 "$ORDAIN" replay "$repro" --bin python3 node.py
}

# Progress and limits count a lab's own facts.
case_declared_facts_are_counted() { # slow
  sed -i s/blue/red/ node.py
  grade 0 own node.py
  sed -i 's/"proposed": 2/"proposed": 1/' own/lab.json
  grade 1 own node.py
  holds 'r["tests"][0]["rule"] == "limits"'
}

# An error in a declaration names lab.json and the cause.
case_bad_declarations() {
  refuses 's/"per": "slot"/"per": "slto"/' 'did you mean "slot"'
  refuses 's/"one"/"never_decreases"/' 'has no order'
  refuses 's/"one": "value", //' 'exactly one of'
  refuses 's/"one": "value"/"one": "slot"/' 'is also in'
  refuses 's/"delivered": true/"match": {"slot": "value"}/' 'different types'
  refuses 's/"delivered": true/"match": {"slot": ">"}/' 'expected a field'
  refuses 's/"fact": "proposed"/"fact": "offered"/' 'does not declare'
}

# A scenario can take facts from no other file than lab.json, and a lab's scenario must take them.
case_scenario_names_only_its_lab() {
  cp own/lab.json own/other.json
  sed -i s/lab.json/other.json/ own/scenarios/crash.json
  exits 2 "$ORDAIN" validate own/scenarios/crash.json
  sed -i /other.json/d own/scenarios/crash.json
  grade 2 own node.py
  grep -qF '"../lab.json"' stderr
}
