# shellcheck shell=bash
# Implements `./dev test`. The caller sets $root and the lists of packages, and defines build().

list_areas() { cut -d' ' -f1 "${build:?}/areas.txt" | sort -u | xargs | fold -sw 80; }

# area_of WORD: prints the area of a name or a folder, such as net, sim/net or tests/unit/net/.
area_of() {
  local name=${1%/}
  name=${name##*/}
  echo "${name#unit_}"
}

# targets_of AREA...: prints the targets that the areas need, which tests/areas.cmake lists.
targets_of() {
  local area
  for area in "$@"; do
    awk -v area="$area" '$1 == area { print $2; found = 1 } END { exit !found }' \
      "$build/areas.txt" && continue
    say "there is no test area \"$area\". The areas are:"
    list_areas >&2
    say "-R selects tests by name, as in: ./dev test protocols paper -R Raft"
    return 2
  done
}

# run_tests AREA... CTEST_ARGUMENT...
run_tests() {
  local how=(--output-on-failure --no-tests=error --no-label-summary) areas='' targets=all status=0
  [ ! -t 1 ] || how+=(--progress)
  while [[ $# -gt 0 && $1 != -* ]]; do
    areas+=${areas:+ }$(area_of "$1")
    shift
  done
  # shellcheck disable=SC2034  # build() reads it
  preset=$(preset_for test all)
  if [ -n "$areas" ]; then
    build build.ninja
    [ "$areas" != areas ] || { list_areas && exit; }
    # shellcheck disable=SC2086
    targets=$(targets_of $areas)
    how+=(-L "^(unit_)?(${areas// /|})\$")
  elif [ $# = 0 ]; then
    how+=(-LE '^(page|slow)$')
  elif [[ $* != *page* ]]; then
    how+=(-LE '^page$')
  fi
  need "${program_needs[@]:?}" "${tests_need[@]:?}" python3 python3-jsonschema procps golang-go \
    nodejs gdb
  unpack_chart_js || (need libjs-chart.js) || say "the tests of --report will fail"
  if [[ " $areas " == *" page "* ]]; then
    "${root:?}/dev" page
    (need chromium) || say "skipping the browser tests"
  fi
  # shellcheck disable=SC2086
  build $targets
  export ORDAIN_HISTORIES=${ORDAIN_HISTORIES:-$root/../shared/histories}
  ctest --test-dir "$build" "${how[@]}" -j "$("$root/tools/setup/jobs")" "$@" || status=$?
  [ -n "$areas$*" ] ||
    say 'CI also runs "./dev test slow" and, for the explorer, "./dev test page".'
  exit $status
}
