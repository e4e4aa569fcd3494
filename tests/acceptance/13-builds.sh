#!/usr/bin/env bash
# Build costs in fresh clones without caches, as CPU time relative to release 0.9.0 on this machine.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"
work=$(mktemp -d)
trap 'rm -rf "$work"; exit $failed' EXIT
first=(./dev run scenarios/raft/leader_crash.json --seed 7)

# cpu_seconds COMMIT COMMAND...: runs the command in that commit's clone, which it makes if needed.
cpu_seconds() {
  local TIMEFORMAT='%U %S' home=$work/$1
  [ -d "$home" ] || { git clone -q . "$home/ordain" && git -C "$home/ordain" checkout -q "$1"; }
  if ! { time (cd "$home/ordain" && XDG_CACHE_HOME=$home CCACHE_DISABLE=1 "${@:2}" &>"$home/log"); } \
    2>"$home/time"; then
    tail -n 30 "$home/log" >&2
    return 1
  fi
  awk '{ printf "%d", $1 + $2 }' "$home/time"
}

# at_most RATIO COMMAND...
at_most() {
  local old new
  old=$(cpu_seconds 49a9ef34 "${@:2}") && new=$(cpu_seconds HEAD "${@:2}") || return 1
  awk -v new="$new" -v old="$old" -v limit="$1" \
    'BEGIN { printf "%d CPU s, %.2f times %d\n", new, new / old, old; exit (new > limit * old) }'
}

line 'the first command costs at most 1.1' at_most 1.1 "${first[@]}"
line 'the first fuzz then costs at most 1.1' at_most 1.1 ./dev fuzz scenarios/raft/swarm.json
line 'the tests then cost at most 0.9' at_most 0.9 ./dev test
rm -rf "${work:?}"/*
[ "$part" != 1 ] || line 'a cold CI run costs at most 0.85' at_most 0.85 .ci/run
