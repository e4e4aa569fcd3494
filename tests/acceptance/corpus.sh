#!/usr/bin/env bash
# The corpus of buggy programs: the bugs are found and shrunk, and the corrected twins pass.
# A part has fewer twins but all bugs, because a few bugs show neither a rate nor a median.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

corpus() { tests/corpus/check.py "$ordain" --part "$part" "$@"; }
runs=$((part == 1 ? 100 : 20))

line 'nine in ten bugs are found in 20 runs, and shrink to 2 faults' \
  corpus bugs --only '^(?!protocols/|threads/|connections/)'
line 'nine in ten protocol bugs are found in 20 runs' \
  corpus bugs --only '^protocols/' --no-shrink
line "no corrected twin fails in $runs runs" corpus twins --twin-runs "$runs"
line 'auto finds nine in ten of the bugs that need only its faults in 60 runs' \
  corpus bugs --auto --runs 60 --no-shrink
line 'nine in ten thread and connection bugs shrink to 3 faults' \
  corpus bugs --auto --runs 60 --faults 3 --only '^(threads|connections)/'
line "no corrected twin fails in $runs runs with auto" corpus twins --auto --twin-runs "$runs"
