#!/usr/bin/env bash
# Generated commands get the faults and settings that they request, or say that they did not.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

line 'each request is met or reported, and the hops and latencies agree with the trace' \
  tests/requests/requests_test.py "$ordain" --commands "$(($(share 3000) + 80))" --jobs "$(nproc)"
line 'a correct system passes on each network, or the report has a command that passes or a reason' \
  tests/requests/networks_test.py "$ordain" --commands "$(($(share 1300) + 13))" --jobs "$(nproc)"
