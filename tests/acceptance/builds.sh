#!/usr/bin/env bash
# Build costs in fresh clones without caches, as CPU time relative to release 0.13.0 on this machine.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"
unset ORDAIN_PRESET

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

# within RATIO NEW OLD
within() {
  awk -v limit="$1" -v new="$2" -v old="$3" \
    'BEGIN { printf "%d CPU s, %.2f times %d\n", new, new / old, old; exit (new > limit * old) }'
}

# at_most RATIO COMMAND...
at_most() {
  local old new
  old=$(cpu_seconds 347edc95 "${@:2}") && new=$(cpu_seconds HEAD "${@:2}") && within "$1" "$new" "$old"
}

# edit_seconds COMMIT: prints the cost of a second edit of one of Raft's handlers, with its tests.
edit_seconds() {
  local edit='echo "static_assert(true);" >>protocols/raft/request_vote.cc &&
    ./dev test paper -R "Raft.*Vote"'
  cpu_seconds "$1" sh -c "$edit" >/dev/null && cpu_seconds "$1" sh -c "$edit"
}

edit_at_most() {
  local old new
  old=$(edit_seconds 347edc95) && new=$(edit_seconds HEAD) && within "$1" "$new" "$old"
}

line 'the first command costs at most 0.75' at_most 0.75 ./dev run raft --seed 7
line 'the tests then cost at most 0.75' at_most 0.75 ./dev test
line 'a second edit reaches its test in at most 0.25' edit_at_most 0.25
rm -rf "${work:?}"/*
full_line 'a cold CI run costs at most 0.85' at_most 0.85 .ci/run
