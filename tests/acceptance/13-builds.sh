#!/usr/bin/env bash
# Build costs in fresh clones without caches. A unit is the CPU time of the first `./dev run` of
# release 0.8.0 on this machine.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"
work=$(mktemp -d)
trap 'rm -rf "$work"; exit $failed' EXIT
first=(./dev run scenarios/raft/leader_crash.json --seed 7)

# clone COMMIT: makes the clone in which the following commands run.
clone() {
  home=$(mktemp -d -p "$work")
  git clone -q . "$home/ordain" && git -C "$home/ordain" checkout -q "$1"
}

cpu_seconds() {
  local TIMEFORMAT='%U %S'
  if ! { time (cd "$home/ordain" && XDG_CACHE_HOME=$home CCACHE_DISABLE=1 "$@" &>"$home/log"); } \
    2>"$home/time"; then
    tail -n 30 "$home/log" >&2
    return 1
  fi
  awk '{ printf "%d", $1 + $2 }' "$home/time"
}

# at_most UNITS COMMAND...
at_most() {
  local seconds
  seconds=$(cpu_seconds "${@:2}") || return 1
  awk -v cost="$seconds" -v unit="$unit" -v limit="$1" \
    'BEGIN { printf "%d CPU s, %.1f times %d\n", cost, cost / unit, unit; exit (cost > limit * unit) }'
}

clone 0fa2dc58
unit=$(cpu_seconds "${first[@]}") || { failed=1; exit; }
clone HEAD
line 'the first command costs at most 1.1 units' at_most 1.1 "${first[@]}"
line 'the first fuzz then costs at most 2.5' at_most 2.5 ./dev fuzz scenarios/raft/swarm.json
line 'the tests then cost at most 8' at_most 8 ./dev test
clone HEAD
[ "$part" != 1 ] || line 'a cold CI run costs at most 27' at_most 27 .ci/run
