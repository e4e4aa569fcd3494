# shellcheck shell=bash
. "$CASES/prelude.sh"

# Leader Completeness is violated if a leader of a higher term lacks a committed entry, whichever of
# the two events comes first.
case_commit_after_the_election() {
  exits 1 "$ORDAIN" run late_commit.json --set '/properties=["state_machine_safety"]'
  exits 1 "$ORDAIN" run late_commit.json
  exits 1 "$ORDAIN" run late_commit.json --set fault_semantics=0.12
}

# A replica may execute a value whose leader has counted a lost vote, before that leader's slow disk
# lets it report the choice.
case_lost_vote_counts() {
  exits 0 "$ORDAIN" run lost_vote_counts.json
}

# A report does not speak of the chosen value if no value is chosen.
case_nothing_was_chosen() {
  exits 1 "$ORDAIN" run refused.json --format json
  holds 'not any("the chosen value has not" in v["reason"] for v in r["violations"])'
  holds '"no value is chosen" in r["violations"][0]["reason"]'
}

# Healing keeps a quorum of a configuration that was requested, but is not decided yet.
case_unfinished_leave() {
  exits 0 "$ORDAIN" run unfinished_leave.json --seed 11 --runs 20
  exits 0 "$ORDAIN" run unfinished_leave.json --seed 11 --runs 20 --set protocol=raft
}

# Healing keeps a quorum of the new members, whichever properties are checked.
case_one_goal_after_a_leave() {
  for protocol in raft multi_paxos; do
    for goal in leader_elected_in_core core_converges operations_complete; do
      exits 0 "$ORDAIN" run leave.json --seed 1 --runs 12 --set "protocol=$protocol" \
        --set "properties=[\"$goal\"]"
    done
  done
}

# A replay with the saved digest has not reproduced a violation that is no longer reported.
case_same_digest_without_the_violation() {
  exits 1 "$ORDAIN" run late_commit.json --save-repro r.json
  exits 0 "$ORDAIN" replay r.json --strict
  exits 1 "$ORDAIN" replay r.json --strict --quiet --set 'properties=["vote_once"]' \
    --set 'expect={"verdict": "pass"}'
  grep -q 'did not reproduce .*the digest is the same' stdout
}

# A lab from before engine 0.8 keeps the runs, and so the marks, that it had in 0.11.
case_marks_of_an_early_lab() {
  echo '{}' >answer.json
  lab() {
    echo '{"lab": 1, "name": "old", "engine": "'"$1"'", "tests": [{"name": "t", "points": 1, "expose": {"scenario": "late.json", "mutant": "rx.direct_switch", "violates": "linearizable", "answer": "answer.json"}}]}' >lab.json
  }
  python3 -c 'import json, sys
s = json.load(sys.stdin)
print(json.dumps({k: s[k] for k in s if k not in ("repro", "playground", "mutants", "expect")}))' \
    <"$SCENARIOS/../tests/released/0.11/quirks/partial_consensus_checks.json" >late.json
  lab 0.11
  exits 0 "$ORDAIN" grade .
  lab 0.12
  exits 1 "$ORDAIN" grade .
  lab 0.7
  exits 0 "$ORDAIN" grade .
}
