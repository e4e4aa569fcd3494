# Shared by the acceptance scripts, which print each requirement with its figures. A script's
# argument is the part of the seeds and runs to try: 1 for all of them, 100 for a hundredth.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
part=${1:-1}
export ORDAIN_PRESET=${ORDAIN_PRESET:-release} # long checks repay the optimised build
ordain=${ORDAIN:-build/$ORDAIN_PRESET/ordain}
work=$(mktemp -d)
failed=0
trap 'failed=$((failed ? failed : $?)); rm -rf "$work"; exit $failed' EXIT

share() { echo $(($1 / part > 0 ? $1 / part : 1)); }

# Prints the same part of the lines on standard input. Each release gets other lines.
share_of_lines() { tests/acceptance/rotation.py "$part"; }

# json_value KEY_OR_INDEX...: prints that value of the JSON on standard input.
json_value() {
  python3 -c 'import json, sys
value = json.load(sys.stdin)
for key in sys.argv[1:]:
    value = value[int(key) if key.isdigit() else key]
print(value)' "$@"
}

# clang_build TARGET...: builds with Clang's sanitizers, and prints the program's path.
clang_build() {
  ./dev setup everything && ORDAIN_PRESET=asan ./dev build "$@" && echo "$PWD/build/asan/ordain"
}

# left_out WHAT WHY: also adds it to the summary of `./dev accept`.
left_out() {
  echo "left out         $1: $2"
  echo "$(basename "$0" .sh): $1 ($2)" >>"${ORDAIN_LEFT_OUT:-/dev/null}"
}

# Prints the tests that GoogleTest or CTest has skipped in the output on standard input.
skipped_tests() {
  sed -nE 's/^\[  SKIPPED \] ([^ ]+\.[^ ]+|[0-9]+ tests?).*/\1/p
    s/^\s*[0-9]+ - (.*) \((Skipped|Disabled)\).*/\1/p' | sort -u | paste -sd' '
}

# line WHAT COMMAND...: the last lines that the command prints are the figures.
line() {
  local what=$1 start=$SECONDS output skipped log
  shift
  if output=$("$@" 2>&1); then
    printf 'ok      %5d s  %s\n%s\n' $((SECONDS - start)) "$what" "$(tail -n 8 <<<"$output")"
  else
    printf 'FAILED  %5d s  %s\n%s\n' $((SECONDS - start)) "$what" "$(tail -n 40 <<<"$output")"
    log=build/accept-$(basename "$0" .sh)-${BASH_LINENO[-2]}.log # the cause may precede these lines
    printf '%s\n' "$output" >"$log" && echo "all of its output is in $log"
    failed=1
  fi
  skipped=$(skipped_tests <<<"$output")
  [ -z "$skipped" ] || left_out "$what" "skipped $skipped"
}

full_line() { if [ "$part" = 1 ]; then line "$@"; else left_out "$1" 'runs only in full'; fi; }
root_line() { if [ "$EUID" = 0 ]; then line "$@"; else left_out "$1" 'needs root'; fi; }
