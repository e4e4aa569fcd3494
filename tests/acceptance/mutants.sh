#!/usr/bin/env bash
# A system's name is enough to find its bundled mutants, and random changes to its handlers.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

build=$(dirname "$ordain")

mechanical_mutants() {
  tests/acceptance/mechanical_mutants.py "$build" --jobs "$(nproc)" |
    tee "$build/mechanical_mutants.txt"
}

line 'each bundled mutant is found by the name of its system, and its token replays' \
  tests/acceptance/named_mutants.py "$ordain" --part "$part" --jobs "$(nproc)"
full_line "mechanical mutants; read the survivors in $build/mechanical_mutants.txt" mechanical_mutants
[ "$part" = 1 ] || line 'a few mechanical mutants of Raft' \
  tests/acceptance/mechanical_mutants.py "$build" --systems raft --mutants 4 --jobs "$(nproc)"
