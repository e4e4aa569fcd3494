#!/usr/bin/env bash
# The failures that the baseline saves recur in this build.
# With --strict COMMIT, this build also prints and saves exactly what that commit does.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

baseline=$(tools/setup/baseline) || exit
compare() {
  tests/stories/compare.py "$ordain" "$baseline" "$1" --part "$part" --jobs "$(nproc)" \
    ${ORDAIN_STRICT:+--strict}
}

[ -z "${ORDAIN_STRICT:-}" ] ||
  line 'every subcommand keeps its output and its files, also for mistakes' compare subcommands
kept='saved failures'
[ -z "${ORDAIN_STRICT:-}" ] || kept=results
line "the bundled scenarios keep their $kept" compare bundled
line "generated stories keep their $kept" compare stories
line "all kinds of fault keep their $kept, with generated triggers and targets" compare faults
line "run, fuzz and explore keep their $kept, with generated options" compare systems
line "tests of programs keep their $kept" compare programs
