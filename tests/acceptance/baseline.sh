#!/usr/bin/env bash
# This build does what the baseline does, apart from the changes in tests/stories/changes.py.
# With --strict COMMIT, it also prints and saves what that commit does, without any exception.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

baseline=$(tools/setup/baseline) || exit
compare() {
  tests/stories/compare.py "$ordain" "$baseline" "$1" --part "$part" --jobs "$(nproc)" \
    ${ORDAIN_STRICT:+--strict}
}

[ -z "${ORDAIN_STRICT:-}" ] ||
  line 'every subcommand keeps its output and its files, also for mistakes' compare subcommands
line 'the bundled scenarios keep their results' compare bundled
line 'generated stories keep their results' compare stories
line 'each kind of fault keeps its effects, with generated triggers and targets' compare faults
line 'run, fuzz and explore keep their results, with generated options' compare systems
line 'tests of programs keep their results' compare programs
