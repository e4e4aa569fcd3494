#!/usr/bin/env bash
# Restarts, replays and boots reuse earlier work, within bounded memory.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

ratio() { tests/bench/repeated_work.py "$ordain" --only "$1"; }

line '20 runs of a Python node with kills, over the same with pauses' ratio restarts
line 'a stale etcd read found, verified and shrunk, over a passing run' ratio etcd
full_line 'each further run of ZooKeeper, over a cold run' ratio zookeeper
line 'each further run of PostgreSQL, over a cold run' ratio postgres
full_line 'the memory of 200 runs, over that of 20' ratio memory
full_line 'the memory of 500 runs of a lone command, over that of 100' ratio command
