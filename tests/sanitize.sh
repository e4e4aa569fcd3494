#!/usr/bin/env bash
# Builds and runs tests with Clang's address and undefined-behaviour sanitizers.
# tests/sanitize.sh unit_base cli takes these executables; without arguments it takes all.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
[ "${ORDAIN_PRESET:-}" = asan-ci ] || ORDAIN_PRESET=asan
export ORDAIN_PRESET UBSAN_OPTIONS=print_stacktrace=1

# One process for each executable: with the sanitizers, starting one takes longer than most tests.
run_executable() {
  local log=$1.log start=$SECONDS
  if ! "$1" --gtest_brief=1 --gtest_filter='-*HaveCommandsThatWork*' >"$log" 2>&1; then
    tail -n 100 "$log"
    echo "FAILED: $1"
    return 1
  fi
  printf '%4d s  %s\n' $((SECONDS - start)) "${1##*/}"
}
export -f run_executable

./dev setup everything
./dev build "${@/#/tests_}"
if [ $# -gt 0 ]; then
  printf '%s\n' "${@/#/build/$ORDAIN_PRESET/tests/tests_}"
else
  find "build/$ORDAIN_PRESET/tests" -maxdepth 1 -name 'tests_*' -type f -perm -u+x \
    -not -name tests_slow
fi | xargs -P "$(tools/setup/jobs)" -I{} bash -c 'run_executable {}'
