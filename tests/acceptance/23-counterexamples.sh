#!/usr/bin/env bash
# The counterexamples of the mutants fit a screen.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

line 'a median of at most 35 lines, and nine in ten liveness failures within 60' \
  tests/acceptance/counterexamples.py "$ordain" --part "${1:-1}"
