#!/usr/bin/env bash
# Verdicts that a stranger can trust, failures that can be used.
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

# All of them also by what the other compiler has built.
failures() {
  local other=
  [ "$part" != 1 ] || other=$(clang_build ordain) || return 1
  ORDAIN_OTHER_BUILDS=$other ./dev bench mutants --failures "$(share 1000)" --seconds 5 --jobs "$(nproc)"
}

# The limit is 1.5 times the median of engine 0.3's shrinker, which did not keep the cause.
hidden() {
  local size=()
  [ "$part" != 1 ] || size=(--median-events 307)
  ./dev bench mutants --hidden "$(share 100)" --jobs "$(nproc)" "${size[@]}"
}

line 'scenarios of correct protocols, with any seed' \
  scenarios explore groups legends multi_paxos paxos ping raft
[ "$part" != 1 ] || line 'reference stores: 1,000 generated histories for each level and model' \
  env ORDAIN_THOROUGH=1 ORDAIN_GENERATED_HISTORIES=1000 ./dev test -L '^property$'
line 'saved failures replay, and are short' failures
line 'failures shrunk with their mutant hidden pass without it' hidden
[ -z "${ORDAIN_HISTORIES:-}" ] || line 'one check of many histories, against one command for each' \
  tests/acceptance/check_many.py "$ordain" "$ORDAIN_HISTORIES/given/lin-etcd"
line 'events in flight, against the bare loop' ./dev bench k1000 --gate
