#!/usr/bin/env bash
# Generated clusters that break after a restart get the verdicts that their parameters imply.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

# CI runs the first 12 clusters.
line 'no permanent breakage passes silently, and no recovering cluster is accused' \
  tests/servers/recovery_test.py "$ordain" --first 13 --clusters "$(share 300)" --jobs "$(nproc)"
line 'a batch job fails only if a fault exposes its bug' \
  tests/servers/job_test.py "$ordain" --programs "$(share 648)"
