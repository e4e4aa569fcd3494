#!/usr/bin/env bash
# Every scenario of a correct protocol meets its expectation with any seed, and a campaign over it
# finds nothing: tests/acceptance/scenarios.sh RUNS [FOLDER...] tries each of these folders of
# scenarios/ (default: all) with so many seeds, and with as many runs of `ordain fuzz`. One line for
# each that fails, with its seed; the last line counts them.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
runs=${1:?usage: tests/acceptance/scenarios.sh RUNS [FOLDER...]}
shift
[ $# -gt 0 ] || set -- $(ls scenarios)
export ORDAIN=${ORDAIN:-build/release/ordain} runs

# What a planted bug does is no concern of these; regressions are failures of such bugs. And a swarm
# that breaks what its protocol assumes splits it with most seeds, not with any: protocols.sh.
correct_protocols() {
  find "${@/#/scenarios/}" -mindepth 1 -name '*.json' -not -path 'scenarios/mutants/*' \
    -not -path 'scenarios/regressions/*' -not -name swarm_split.json -print0 | sort -z |
    xargs -0 grep -LE '"mutants": *\[ *"'
}

# check FILE: each seed by itself, then as a campaign, whose strategies make other choices.
check() {
  local told status=0 out rules=()
  # These files keep their text for saved runs, which have the rules of their release.
  [[ $1 != scenarios/until_0_14/* ]] || rules=(--set '/fault_semantics="0.14"')
  out=$(mktemp -d)
  told=$("$ORDAIN" run "$1" "${rules[@]}" --seeds "1..$runs" 2>&1) || status=$?
  [ $status = 0 ] || printf '%s: run: %s\n' "$1" "$(grep -m1 -E '^(seed|error)' <<<"$told")"
  status=0
  told=$("$ORDAIN" fuzz "$1" "${rules[@]}" --runs "$runs" --no-shrink --out "$out" 2>&1) || status=$?
  [ $status = 0 ] || printf '%s: fuzz: %s\n' "$1" "$(grep -m1 -A1 -E '^(violated|UNDECIDED|error)' <<<"$told" | tr -s ' \n' ' ')"
  rm -r "$out"
}
export -f check

mapfile -t files < <(correct_protocols "$@")
log=$(mktemp)
printf '%s\n' "${files[@]}" | xargs -P "${JOBS:-$(nproc)}" -I{} bash -c 'check {}' | tee "$log"
failed=$(cut -d: -f1 "$log" | sort -u | wc -l)
rm "$log"
echo "${#files[@]} scenarios, $runs seeds and $runs runs of fuzz each: $failed failed"
[ "$failed" = 0 ]
