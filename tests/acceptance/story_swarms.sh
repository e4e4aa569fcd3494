#!/usr/bin/env bash
# The bundled stories pass under random faults and under each strategy, and a wrong one does not.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

runs=$(share 200)
options=(--runs $((runs < 4 ? 4 : runs)) --no-shrink --out "$work")
mapfile -t stories < <(python3 -c 'import json, sys
for path in sys.argv[1:]:
    scenario = json.load(open(path))
    if scenario.get("events") and scenario.get("expect") in (None, {"verdict": "pass"}):
        print(path)' scenarios/*/*.json)

wrong_story_fails() {
  "$ordain" fuzz raft/put_crash_get --set /events/2/expect=2 --faults auto "${options[@]}"
  [ $? = 1 ]
}

line "${#stories[@]} stories pass under the default swarm" \
  "$ordain" fuzz "${stories[@]}" --faults auto "${options[@]}"
line 'no strategy accuses them' "$ordain" fuzz "${stories[@]}" --strategy portfolio "${options[@]}"
line 'a wrong expectation fails the campaign' wrong_story_fails
