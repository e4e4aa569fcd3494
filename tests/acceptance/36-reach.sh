#!/usr/bin/env bash
# A campaign of 200 runs hits every probe that a shipped scenario requires.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

line 'at least 3% of the runs hit each required probe' \
  tests/acceptance/reach.py "$ordain" --jobs "$(nproc)"
