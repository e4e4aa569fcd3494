#!/usr/bin/env bash
# Programs as nodes: correct nodes pass, typical bugs are found and shrunk, and runs are fast.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

nodes() { tests/programs/programs_test.py "$ordain" "$1" --seeds "$(share 20)"; }

line 'the examples in Python' nodes python
line 'the examples in Go' nodes go
line 'the examples in JavaScript' nodes javascript
line 'the other workloads' nodes workloads
line 'a missing fsync is found within 8 seeds' nodes fsync
line 'a broadcast without retries shrinks to 3 nodes and one partition' nodes shrink
line 'the flaky example fails once in about 200 runs, and replays exactly' \
  tests/acceptance/flaky.py "$ordain" "$(share 2000)"
line 'switches find four races, and their corrected twins pass at a bounded cost' \
  tests/bench/found_races.py "$ordain" "$(share 300)"
line 'virtual seconds per CPU second' tests/programs/speed.py "$ordain"
line 'a broadcast test needs at most 4 bytes for each byte of history' tests/bench/broadcast_memory.py "$ordain"
