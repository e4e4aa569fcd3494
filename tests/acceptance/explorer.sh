#!/usr/bin/env bash
# The explorer: what it says of a failure, and what its page weighs and shows.
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

# With all protocols in it.
one_file() {
  local file
  file=$(mktemp --suffix=.html) || return 1
  ./dev run scenarios/raft/leader_crash.json --quiet --trace "$file" >/dev/null || return 1
  echo "$(stat -c %s "$file") bytes"
  [ "$(stat -c %s "$file")" -lt 3800000 ]
  local status=$?
  rm "$file"
  return $status
}
page_tests() { ORDAIN_THOROUGH=1 ORDAIN_PROGRAM=$(realpath "$ordain") tests/page.sh "$1"; }
fresh_failures() (
  folder=$(mktemp -d) || exit 1
  trap 'rm -r "$folder"' EXIT
  tests/acceptance/fresh_failures.py "$ordain" "$folder" --part "$part" &&
    ORDAIN_FAILURES=$folder tests/page.sh browser fresh_failures
)

line '--why shows a step in which the mutant acted' \
  ./dev bench mutants --causes "$(share 1000)" --jobs "$(nproc)"
line 'a run as one file is smaller than 3.8 MB' one_file
line 'in Chromium: every view of a newly shrunk failure of each mutant' fresh_failures
line 'in Firefox: a playground, its link and a whole lesson' node tests/acceptance/firefox.mjs "$ordain"
full_line 'the core in the page makes the runs of the program' page_tests unit
full_line 'in Chromium: steps, what-ifs, sharing, lessons, accessibility' page_tests browser
full_line 'a million events, a what-if and Next event, on the screen in time' node tests/acceptance/page_speed.mjs "$ordain"
