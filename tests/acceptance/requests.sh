#!/usr/bin/env bash
# Generated commands get the faults and settings that they request, or say that they did not.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

line 'each request is met or reported, and the hops and latencies agree with the trace' \
  tests/requests/requests_test.py "$ordain" --commands "$(($(share 3000) + 80))" --jobs "$(nproc)"
