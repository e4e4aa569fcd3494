# Shared by the acceptance scripts: each line of what is asked, with its figure. A script takes which
# part of the seeds and runs to try: 1 for all of them, 100 for a hundredth.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
part=${1:-1}
ordain=${ORDAIN:-build/release/ordain}
export ORDAIN_PRESET=${ORDAIN_PRESET:-release} # long checks repay the optimised build
failed=0
trap 'exit $failed' EXIT

share() { echo $(($1 / part > 0 ? $1 / part : 1)); }

# clang_build TARGET...: by the other compiler, with its sanitizers; prints where the program is.
clang_build() {
  ./dev setup everything && ORDAIN_PRESET=asan ./dev build "$@" && echo "$PWD/build/asan/ordain"
}

# line WHAT COMMAND...: the last lines that the command prints are the figures.
line() {
  local what=$1 start=$SECONDS told
  shift
  if told=$("$@" 2>&1); then
    printf 'ok      %5d s  %s\n%s\n' $((SECONDS - start)) "$what" "$(tail -n 8 <<<"$told")"
  else
    printf 'FAILED  %5d s  %s\n%s\n' $((SECONDS - start)) "$what" "$(tail -n 40 <<<"$told")"
    failed=1
  fi
}

# --- what several parts ask for: these folders' scenarios with many seeds, and as campaigns
scenarios() { tests/acceptance/scenarios.sh "$(share 10000)" "$@"; }
# Every bug planted in these protocols is noticed by the property that its table names, and no other.
mutants() {
  local file out=
  for file in $(printf 'scenarios/mutants/%s/*.json ' "$@"); do
    "$ordain" run "$file" --quiet || return 1
    out+="$(basename "$file" .json) "
  done
  echo "found: $out" | fold -sw 100
}
