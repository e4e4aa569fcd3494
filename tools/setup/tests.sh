# shellcheck shell=bash
# Implements `./dev test`. The caller sets $root and defines build().

# The areas of `./dev test slow`. All but the first are slow to compile.
slow_areas='slow|compat|consumer|fuzz'

# The packages of the programs that tests start. CI hides all others; see .ci/plain_debian.
test_programs=(g++ make xz-utils python3 python3-jsonschema procps golang-go nodejs gdb)
test_extras=(iproute2) # the tests pass without these, but check less

# tests/areas.cmake writes areas.txt, whose lines are "AREA TARGET".
all_areas() { cut -d' ' -f1 "${build:?}/areas.txt" | sort -u; }

# The area `simulator` consists of whole executables, each of which has its name as its label.
simulator_labels() { sed -n 's/^simulator tests_//p' "$build/areas.txt" | paste -sd'|' -; }

# area_of WORD: prints the area of a name, or the innermost one of a path such as sim/net/network.h.
area_of() {
  local path=/${1%/} name similar
  while [ -n "$path" ]; do
    name=${path##*/} path=${path%/*}
    if all_areas | grep -Fx -- "${name#unit_}"; then return; fi
    [[ -e $1 || -e ${root:?}/$1 ]] || break
  done
  similar=$(all_areas | awk -v start="${1:0:3}" 'index($0, start) == 1' | xargs)
  say "there is no test area \"$1\"${similar:+; similar: $similar}"
  say '"./dev test areas" lists them, and -R selects tests by name, as in:'
  say "  ./dev test protocols paper -R Raft"
  return 2
}

# Prints a pattern for the tests that failed last. ctest's --rerun-failed selects them by number, and
# the numbers change when another area is built.
failed_tests() {
  local log=$build/Testing/Temporary/LastTestsFailed.log
  [ -s "$log" ] || { say "no test has failed in ${build#"$root"/}" && return 2; }
  echo "^($(cut -d: -f2- "$log" | tr -c 'A-Za-z0-9_\n' . | paste -sd'|' -))\$"
}

# takes_value WORD: whether it is an option of ctest whose value is the next word.
takes_value() {
  local flags='[NQF]|VV?|j.+|.*=.*|-rerun-failed|-.*verbose|-.*-on-failure|-progress|-schedule-random'
  [[ $1 == -* && ! $1 =~ ^-($flags)$ ]]
}

# run_tests [AREA | CTEST_ARGUMENT]...
run_tests() {
  local how=(--output-on-failure --no-tests=error --no-label-summary -j "$("$root/tools/setup/jobs")")
  local word previous='' areas='' pattern targets=all status=0
  [ ! -t 1 ] || how+=(--progress)
  preset=${ORDAIN_PRESET:-quick}
  [ "$preset" != quick ] || export ORDAIN_QUICK=${ORDAIN_QUICK:-1}
  [ -z "${ORDAIN_THOROUGH:-}" ] || export ORDAIN_QUICK=0
  [ $# = 0 ] || build build.ninja
  for word in "$@"; do
    if [ "$word" = --rerun-failed ]; then
      pattern=$(failed_tests)
      how+=(-R "$pattern")
    elif [[ $word == -* ]] || takes_value "$previous"; then
      how+=("$word")
    elif [ "$word" = areas ]; then
      all_areas | xargs | fold -sw 80
      exit
    elif [ "$word" = slow ]; then
      areas+=${areas:+|}$slow_areas
      how+=(-LE '^long$')
    else
      areas+=${areas:+|}$(area_of "$word")
    fi
    previous=$word
  done
  if [ -n "$areas" ]; then
    targets=$(grep -E "^($areas) " "$build/areas.txt" | cut -d' ' -f2)
    how+=(-L "^(unit_)?(${areas/simulator/$(simulator_labels)})\$")
  elif [ $# = 0 ]; then
    # An executable of these areas that is not built has a failing placeholder without a label.
    how+=(-LE "^(page|$slow_areas)\$" -E '_NOT_BUILT$')
  elif [[ $* != *page* ]]; then
    how+=(-LE '^page$')
  fi
  if [ "$areas" != simulator ]; then
    need "${test_programs[@]}"
    (need "${test_extras[@]}") || say "continuing; the tests will not start a real cluster"
    unpack_chart_js || (need libjs-chart.js) || say "the tests of --report will fail"
    # A wrapper such as pyenv's costs more than a small test. The PATH that it sets leads past it.
    PATH=$(python3 -c 'import os; print(os.environ["PATH"])')
  fi
  if [[ "|$areas|" == *"|page|"* ]]; then
    "$root/dev" page
    # The headless shell opens a page in a fraction of the full browser's CPU time.
    (need chromium-headless-shell) || (need chromium) || say "skipping the browser tests"
  fi
  if [ $# = 0 ]; then
    build build.ninja
    targets=$(grep -vE "^(simulator|page|$slow_areas) " "$build/areas.txt" | cut -d' ' -f2)
  fi
  # shellcheck disable=SC2086
  build $targets
  ctest --test-dir "$build" "${how[@]}" || status=$?
  [ $# -gt 0 ] || say 'CI also runs "./dev test slow" and, for the explorer, "./dev test page".'
  exit $status
}
