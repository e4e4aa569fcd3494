#!/usr/bin/env bash
# This build does what the baseline does, apart from the changes in tests/stories/changes.py.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

baseline=$(tools/setup/baseline) || exit
compare() { tests/stories/compare.py "$ordain" "$baseline" "$1" --part "$part" --jobs "$(nproc)"; }

line 'the bundled scenarios keep their results' compare bundled
line 'generated stories keep their results' compare stories
line 'each kind of fault keeps its effects, with generated triggers and targets' compare faults
line 'run, fuzz and explore keep their results, with generated options' compare systems
line 'tests of programs keep their results' compare programs
