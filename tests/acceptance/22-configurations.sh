#!/usr/bin/env bash
# The default swarm accuses no safe configuration of a bundled protocol.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

line 'every enum value and switch, and seeded pairs of them' \
  tests/acceptance/configurations.py "$ordain" --runs "$(share 300)" --jobs "$(nproc)"
