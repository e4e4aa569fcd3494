#!/usr/bin/env bash
# The labs: solutions get full marks, typical bugs get the right hint, and marks are reproducible.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

labs() { tests/labs/check.py "$ordain" --share "$part" "$@"; }
repeated=raft
[ "$part" = 1 ] || repeated=at-most-once

line 'each reference solution gets full marks' labs references --secrets "$(share 3)"
line 'each solution of another design gets full marks' labs designs
line 'each skeleton scores 0' labs skeletons
line 'each reference solution passes its example stories' labs stories --seeds "$(share 100)"
line 'each typical bug loses points, with a hint and a repro that needs the bug' labs bugs
line 'a lazy solution gets at most 40 points, and a small mistake keeps most' labs points
# A few faulty mutants are known to survive, so a sample cannot show the rate.
full_line 'at least 95% of the faulty mutants lose points' tests/labs/mutate.py "$ordain"
[ "$part" = 1 ] || line "the faulty mutants of the lab at-most-once lose points" \
  tests/labs/mutate.py "$ordain" --lab at-most-once
line 'the output is the same across repeats, under load and with more jobs' \
  labs repeats --lab "$repeated"
full_line 'grading the Raft lab takes at most 3 CPU minutes' labs cpu
line 'no solution is in the program or in an archive' labs no_solutions
root_line "Gradescope's scripts run in a plain Debian" \
  labs gradescope --lab at-most-once --lab break-it
root_line 'a lab in Java is graded alone, for a class and by its package' \
  tests/acceptance/java_lab/check.sh "$ordain"
