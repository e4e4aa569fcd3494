#!/usr/bin/env bash
# The default swarm follows a protocol's time scale.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

line 'at each scale, no correct protocol is accused, and nine in ten mutants are found' \
  tests/acceptance/time_scales.py "$ordain" --runs "$(share 500)" --jobs "$(nproc)"
