#!/usr/bin/env bash
# tests/fuzz/search.sh SECONDS [NAME...]: replays the corpus of each fuzz target, or of these, with
# the sanitizers, and searches from there with libFuzzer. New inputs go to build/asan/found.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
export seconds=${1:?usage: tests/fuzz/search.sh SECONDS [NAME...]}
shift
[ $# -gt 0 ] || set -- tests/fuzz/corpus/*

search() {
  local found=build/asan/found/$1
  mkdir -p "$found"
  ORDAIN_FUZZ_TARGET=$1 build/asan/tests/fuzz/fuzz_targets -max_total_time="$seconds" -timeout=10 \
    -rss_limit_mb=2048 -print_final_stats=1 -artifact_prefix="$found/" "$found" \
    "tests/fuzz/corpus/$1" >"$found.log" 2>&1 || { tail -n 40 "$found.log"; return 1; }
  echo "$1: $(sed -n 's/^stat::number_of_executed_units: *//p' "$found.log") inputs tried"
}
export -f search

ORDAIN_PRESET=asan ./dev build fuzz_targets
printf '%s\n' "${@##*/}" | xargs -P "$(tools/setup/jobs)" -I{} bash -c 'search {}'
