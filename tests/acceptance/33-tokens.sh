#!/usr/bin/env bash
# A seed replays every failure.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

line 'the printed command reproduces each mutant that the default strategy finds' \
  tests/acceptance/seed_tokens.py "$ordain" --part "${1:-1}" --jobs "$(nproc)"
