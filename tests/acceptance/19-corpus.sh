#!/usr/bin/env bash
# The corpus of buggy programs: the bugs are found and shrunk, and the corrected twins pass.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

corpus() { tests/corpus/check.py "$ordain" "$@"; }

line 'nine in ten bugs are found in 20 runs, and shrink to 2 faults' \
  corpus bugs --only '^(?!protocols/)'
line 'nine in ten protocol bugs are found in 20 runs' corpus bugs --only '^protocols/' --no-shrink
line 'no corrected twin fails in 100 runs' corpus twins --twin-runs "$(share 100)"
