# shellcheck shell=bash
. "$CASES/prelude.sh"

# A run continues past other violations to the expected one, and reports them after it. Its repro
# replays.
case_other_violation_first() { # slow cpu=30
  exits 0 "$ORDAIN" run mutants/raft/stale_vote_resp --format json --save-repro r.json
  holds "[v['property'] for v in r['violations']] == ['election_safety', 'elected_by_votes']"
  holds "r['violations'][0]['event'] > r['violations'][1]['event']"
  exits 0 "$ORDAIN" replay r.json --strict
  exits 0 "$ORDAIN" run r.json --quiet
  grep -q 'elected_by_votes is violated too' stdout
}

# Another violation does not replace the expected one. The repro of such a run replays.
case_other_violation_alone() {
  other=(mutants/paxos/promise_lost --set '/properties=["all"]' --set /expect/violates=validity)
  exits 1 "$ORDAIN" run "${other[@]}" --quiet --save-repro r.json
  grep -q 'but the scenario expects a violation of validity' stdout
  exits 0 "$ORDAIN" replay r.json --strict
  exits 1 "$ORDAIN" fuzz "${other[@]}" --runs 2 --jobs 1 --no-shrink
}

# A mutant hides no invariant, except from the seed tokens of engines that left it out.
case_mutant_hides_no_invariant() { # slow
  exits 1 "$ORDAIN" run mutants/raft/stale_vote_resp --set '/expect={"verdict":"pass"}' --format json
  holds "r['violations'][0]['property'] == 'elected_by_votes'"
  read -r token digest <"$SCENARIOS/../tests/released/0.14/quirks/mutants_hide_fact_checks.txt"
  exits 1 "$ORDAIN" run mutants/raft/stale_vote_resp --set '/expect={"verdict":"pass"}' \
    --seed "$token" --format json
  holds "r['digest'] == '$digest'"
}

# The hint about older rules appears only where the expected violation is missing.
case_missing_violation() {
  python3 -m tarfile -e "$SCENARIOS/../tests/released/0.3/scenarios.tar.xz"
  cp scenarios/mutants/paxos/promise_lost.json s.json
  exits 1 "$ORDAIN" fuzz s.json --seed 7 --runs 4 --jobs 1 --no-shrink --set '/mutants=[]'
  grep -q fault_semantics stdout
  exits 0 "$ORDAIN" run s.json --set '/fault_semantics="0.3"'
  if grep '^hint' stdout; then fail 'a passed run has a hint'; fi
}
