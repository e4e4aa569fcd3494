#!/usr/bin/env bash
# `explore` passes the bundled stories, finds mutants, and costs little more than its runs.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

baseline=$(tools/setup/baseline) || exit
check() {
  tests/acceptance/placements.py "$ordain" "$baseline" "$1" --part "$part" --folder "$work"
}

line 'every bundled story passes with one fault' check one
line 'a story of each system passes with two faults' check two
line 'one fault in these stories finds mutants' check mutants
line 'their counterexamples are at most 1.5 times as long as those of fuzz' check lengths
line 'a variation costs no more than in the baseline' check cost
line 'memory does not grow with the variations' check memory
