# shellcheck shell=bash
. "$CASES/prelude.sh"

# A newer property may be violated together with the expected one, and the report names it.
case_newer_property() { # slow
  python3 -m tarfile -e "$SCENARIOS/../tests/released/0.3/scenarios.tar.xz"
  cp scenarios/mutants/two_phase_commit/no_resolution.json s.json
  exits 0 "$ORDAIN" run s.json --quiet
  grep -q 'the newer lock_tables_empty' stdout
  exits 0 "$ORDAIN" fuzz s.json --seed 7 --runs 4 --jobs 1 --no-shrink
}

# A property that is as old, or that the scenario names, still fails it.
case_other_properties() { # slow
  python3 -m tarfile -e "$SCENARIOS/../tests/released/0.3/scenarios.tar.xz"
  cp scenarios/mutants/two_phase_commit/no_resolution.json s.json
  exits 1 "$ORDAIN" run s.json --set '/properties=["all"]'
  exits 1 "$ORDAIN" run s.json --set '/properties=["ac5_termination","lock_tables_empty"]'
  exits 1 "$ORDAIN" fuzz s.json --seed 7 --runs 4 --jobs 1 --no-shrink --set '/properties=["all"]'
  exits 1 "$ORDAIN" fuzz s.json --seed 7 --runs 4 --jobs 1 --no-shrink \
    --set '/properties=["ac5_termination","lock_tables_empty"]'
  exits 1 "$ORDAIN" run s.json --set /expect/violates=lock_tables_empty
}

# A newer property neither replaces the expected violation nor counts as a pass.
case_newer_property_alone() { # slow
  python3 -m tarfile -e "$SCENARIOS/../tests/released/0.3/scenarios.tar.xz"
  cp scenarios/mutants/two_phase_commit/no_resolution.json s.json
  exits 1 "$ORDAIN" run s.json \
    --set '/properties=["all","-ac5_termination","-locks_released","-operations_complete"]' \
    --set /expect/violates=ac1_agreement
  grep -q '"-lock_tables_empty"' stdout
  exits 1 "$ORDAIN" fuzz s.json --seed 7 --runs 4 --jobs 1 --no-shrink \
    --set '/properties=["all","-ac5_termination","-locks_released","-operations_complete"]' \
    --set /expect/violates=ac1_agreement
  exits 1 "$ORDAIN" run s.json \
    --set '/properties=["all","-ac5_termination","-locks_released","-operations_complete"]' \
    --set '/expect={"verdict":"pass"}'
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
