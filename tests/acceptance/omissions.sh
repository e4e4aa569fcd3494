#!/usr/bin/env bash
# A passing command stops passing when one thing that it checks is disabled.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

./dev build echo_project || exit
line 'no omission exits with 0, and each unchanged command does' \
  tests/omissions/omissions_test.py "$ordain" "$(dirname "$ordain")/tests/echo_project" \
  --rounds "$(($(share 60) + 1))" --jobs "$(nproc)"
