#!/usr/bin/env bash
# The default strategy finds a deep bug without a scripted fault.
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

line 'the membership bug of 2015, in a median of at most 8,000 runs' membership_bug
line 'the same scenario without the bug' "$ordain" fuzz "$scenario" --runs "$(share 40000)" --quiet
[ "$part" = 1 ] || exit # the goals of what follows hold for all mutants together
line 'nine in ten failures shrink to at most 40 steps' \
  ./dev bench mutants --hidden all --jobs "$(nproc)"
