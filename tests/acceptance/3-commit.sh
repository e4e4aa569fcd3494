#!/usr/bin/env bash
# Atomic commit: two-phase commit, three-phase commit, Paxos Commit.
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

explored() {
  local file
  for file in two_phase_commit three_phase_quorum paxos_commit; do
    "$ordain" explore "scenarios/explore/$file.json" | grep -E '^explored |^ +complete: ' || return 1
  done
}

# Three-phase commit outside what it assumes: two sites end a transaction differently, and nothing
# worse happens. The latter is asked of a campaign over the same seeds, as `run` tells only of the first
# twenty that are not as expected, and those just pass.
splits() {
  local file=scenarios/three_phase_commit/swarm_split.json told seeds
  seeds=$(share 10000)
  told=$("$ordain" run $file --seeds "1..$seeds" --quiet | grep ' passed, ')
  echo "$told"
  [ "$(sed 's/.*: \([0-9]*\) passed.*/\1/' <<<"$told")" -ge $((seeds * 3 / 4)) ] &&
    "$ordain" fuzz $file --runs "$seeds" --strategy random --no-shrink --quiet --out build/splits
}

# As their README says.
always_shown() {
  local file
  for file in scenarios/mutants/paxos_commit/*.json; do
    "$ordain" run "$file" --seeds "1..$(share 10000)" --quiet || return 1
  done
}

line 'scenarios of atomic commit, with any seed' \
  scenarios two_phase_commit three_phase_commit paxos_commit
line 'each planted bug, by the property that notices it' \
  mutants two_phase_commit three_phase_commit paxos_commit
line 'those of Paxos Commit with any seed' always_shown
line 'small clusters explored to the end' explored
line 'three-phase commit splits where messages are late or lost' splits
