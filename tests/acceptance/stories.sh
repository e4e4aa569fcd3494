#!/usr/bin/env bash
# Generated stories get the verdicts that an independent evaluator derives from their traces.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

line 'the evaluator agrees, and neither names nor the spelling of keys change a verdict' \
  tests/stories/stories_test.py "$ordain" --stories "$(share 20000)" --jobs "$(nproc)"
line 'the counts and the chart of each report agree with its trace, and a pass fits a screen' \
  tests/stories/counts_test.py "$ordain" --seeds "$(share 100)" --swarm-seeds "$(share 10)" \
  --stories "$(($(share 2000) + 27))" --jobs "$(nproc)"
line 'each printed lie has exactly the differences between its two messages' \
  tests/stories/lies_test.py "$ordain" --runs "$(($(share 500) + 8))"
