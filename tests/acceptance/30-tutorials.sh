#!/usr/bin/env bash
# The tutorials' commands work at full length, and print the output that the pages quote.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

for tutorial in first_pages programs servers libraries teaching writing_labs first_screens; do
  line "the tutorial $tutorial" tests/guide/tutorials_test.py "$ordain" "$tutorial"
done
