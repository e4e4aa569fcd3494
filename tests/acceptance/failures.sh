#!/usr/bin/env bash
# Failures are found, shrunk to their cause, and replayed from a file or a seed.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

scenario=scenarios/raft/two_removals.json

# The upper median of ten campaigns. A campaign that finds nothing counts as 8,001 runs.
membership_bug() {
  local out campaign first runs=()
  out=$(mktemp -d)
  for campaign in {0..9}; do
    first=$("$ordain" fuzz "$scenario" --set '/mutants=["rx.single_change_no_noop"]' --runs 8000 \
      --seed $((campaign * 1000000 + 1)) --until-failure --no-shrink --out "$out" --format json |
      sed -n 's/.*"runs_to_first": *\([0-9]*\).*/\1/p')
    runs+=("${first:-8001}")
  done
  rm -r "$out"
  mapfile -t runs < <(printf '%s\n' "${runs[@]}" | sort -n)
  echo "runs to the first failure: ${runs[*]}"
  [ "${runs[5]}" -le 8000 ]
}

# A full check also replays them with the other compiler's program.
failures() {
  local other=
  [ "$part" != 1 ] || other=$(clang_build ordain) || return 1
  ORDAIN_OTHER_BUILDS=$other \
    ./dev bench mutants --failures "$(share 1000)" --seconds 5 --jobs "$(nproc)"
}

# The limit is 1.5 times the median of engine 0.3's shrinker, which did not keep the cause.
hidden() {
  local size=()
  [ "$part" != 1 ] || size=(--median-events 307)
  ./dev bench mutants --hidden "$(share 100)" --jobs "$(nproc)" "${size[@]}"
}

[ "$part" = 1 ] ||
  left_out "the bounds on median sizes, and the other compiler's replays" 'run only in full'
line 'the membership bug of 2015, in a median of at most 8,000 runs' membership_bug
line 'the same scenario without the bug' "$ordain" fuzz "$scenario" --runs "$(share 40000)" --quiet
line 'saved failures replay, and are short' failures
line 'failures shrunk with their mutant hidden pass without it' hidden
full_line 'nine in ten failures shrink to at most 40 steps' \
  ./dev bench mutants --hidden all --jobs "$(nproc)"
line 'a median of at most 35 lines, and nine in ten liveness failures within 60' \
  tests/acceptance/counterexamples.py "$ordain" --part "$part"
# A smaller sample may have no failure that needs a token.
line 'the printed command reproduces each mutant that the default strategy finds' \
  tests/acceptance/seed_tokens.py "$ordain" --part $((part < 13 ? part : 13)) --jobs "$(nproc)"
