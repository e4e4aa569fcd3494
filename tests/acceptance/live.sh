#!/usr/bin/env bash
# The simulated nodes for real. All of it: ten minutes a protocol; a hundredth: six seconds.
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

minutes=$(($(share 600) > 3 ? $(share 600) : 3))
# What is hostile meets the sanitizers' build, unless only a share is tried.
guarded=$ordain
[ "$part" != 1 ] || guarded=$(clang_build ordain tests_cli tests_unit_live) || { failed=1; exit; }
# live SCENARIO MORE...: with its faults again and again, for that long. Clients must get somewhere,
# too: more operations than seconds.
live() {
  local report ok crashes
  report=$("$ordain" live "scenarios/$1.json" --set "/duration=${minutes}s" --set /clients/operations=1000000 "${@:2}" --quiet --format json) ||
    { echo "$report"; return 1; }
  ok=$(sed -n 's/.*"ok":\([0-9]*\).*/\1/p' <<<"$report")
  crashes=$(sed -n 's/.*"crash":\([0-9]*\).*/\1/p' <<<"$report")
  echo "$1: ${minutes} s, $ok operations, $crashes crashes"
  [ "$ok" -gt "$minutes" ]
}
killed='/faults=[{"every":["500ms","1s"],"crash":"leader","for":["100ms","300ms"]}]'
any='/faults=[{"every":["500ms","1s"],"crash":"any","for":["100ms","300ms"]}]'

# Bugs of durability, each found by the property that its table names. It takes a kill in the right
# moment, and so perhaps another run.
planted() {
  local bug try
  for bug in raft/amnesia_restart raft/vote_volatile raft/log_volatile paxos/{promise,accept}_volatile ring_store/write_volatile; do
    for try in {1..10}; do
      "$ordain" live "scenarios/mutants/$bug.json" --seed "$try" --quiet >/dev/null || continue
      echo "$bug: in run $try"
      continue 2
    done
    echo "$bug: in none of $try runs"
    return 1
  done
}

recorded() {
  local folder
  folder=$(mktemp -d)
  "$ordain" live scenarios/raft/leader_crash.json --set /duration=3s --set "$killed" --record "$folder" --quiet &&
    "$ordain" replay "$folder"
  local status=$?
  rm -r "$folder"
  return $status
}

# Where a run's nodes listen: sockets of its children in the system's table.
ports_of() {
  local child inodes=
  for child in $(cat "/proc/$1/task/$1/children"); do inodes+=" $(ls -l "/proc/$child/fd" | sed -n 's/.*socket:\[\(.*\)\]/\1/p')"; done
  awk -v inodes="$inodes" 'BEGIN { n = split(inodes, list, /[ \n]+/); for (i = 1; i <= n; i++) own[list[i]] = 1 }
    $4 == "0A" && $10 in own { split($2, at, ":"); print at[2] }' /proc/net/tcp | while read -r port; do echo $((16#$port)); done
}
# Connections that say nothing, too little, or anything but the run's secret; some are never closed.
# The run ends with its input, when all were made: undecided (4), as nobody has asked for progress.
# A node may be as large as the sanitizers make it.
hostile() {
  local run hand ports=() i socket most=0 size garbage
  garbage=$(head -c 4000 /dev/urandom | base64 -w 0)
  exec {hand}> >(exec "$guarded" live scenarios/raft/happy_path.json --set /duration=3600s \
    --set /clients/operations=1000000 --by-hand --quiet)
  run=$!
  for ((i = 0; i < 30 && ${#ports[@]} < 8; i++)); do
    sleep 1
    mapfile -t ports < <(ports_of $run)
  done
  [ ${#ports[@]} -ge 8 ] || return 1
  for ((i = 0; i < $(share 10000); i++)); do
    exec {socket}<>"/dev/tcp/127.0.0.1/${ports[i % ${#ports[@]}]}" || return 1
    case $((i % 4)) in
      0) printf '%s' "$garbage" >&$socket ;;
      1) printf 'fifteen letters' >&$socket ;;
    esac 2>/dev/null
    ((i % 4 == 3 && i < 800)) || exec {socket}>&-
  done
  for size in $(cat "/proc/$run/task/$run/children" | xargs -n1 | sed 's|.*|/proc/&/status|' | xargs sed -n 's/^VmRSS:[^0-9]*\([0-9]*\).*/\1/p'); do
    most=$((size > most ? size : most))
  done
  exec {hand}>&-
  wait $run
  [ $? -eq 4 ] && echo "$i connections; no node took more than $most kB" && [ "$most" -lt 300000 ]
}

# Nanoseconds for a small write and its fdatasync, one after the other, where the nodes' files lie.
one_fdatasync() {
  local file start
  file=$(mktemp) start=$(date +%s%N)
  dd if=/dev/zero of="$file" bs=128 count=2000 oflag=dsync status=none
  echo $((($(date +%s%N) - start) / 2000))
  rm "$file"
}
# paced CLIENTS OUTSTANDING LEAST MOST: an operation comes to its end in so many fdatasyncs' time. Less
# than the least cannot be: then something else has slowed the disk while it was timed.
paced() {
  local sync
  sync=$(one_fdatasync)
  "$ordain" live scenarios/raft/happy_path.json --format json --set /network='{"delay":"0ms"}' --set "/duration=$((minutes < 30 ? minutes : 30))s" \
    --set "/clients={\"count\":$1,\"outstanding\":$2,\"think\":\"0ms\",\"operations\":1000000}" \
    --set '/properties=["log_matching"]' --quiet |
    sed -n 's/.*"virtual_time_ns":\([0-9]*\).*"ok":\([0-9]*\),"failed":\([0-9]*\).*"fdatasyncs":\([0-9]*\).*/\1 \2 \3 \4/p' |
    awk -v sync="$sync" -v least="$3" -v most="$4" '{ each = $1 / ($2 + $3) / sync
      printf "%d operations, %d fdatasyncs of five servers; one alone takes %d us, an operation %.2f of these\n", $2 + $3, $4, sync / 1000, each }
      END { exit !(NR == 1 && each >= least && each <= most) }'
}

[ "$part" = 1 ] || left_out 'hostile peers against the sanitized build' 'runs only in full'
line 'five Raft servers whose leader is killed again and again' live raft/leader_crash --set "$killed"
line 'the same for Multi-Paxos' live multi_paxos/leader_crash --set "$killed"
line '2PC over Raft groups' live two_phase_commit/replicated_sites --set "$any"
line 'the sharded store' live sharded_store/happy_path --set "$any"
line 'six planted bugs of durability, each by its named property' planted
line 'connections of strangers' hostile
full_line "one operation at a time: at most six fdatasyncs' time" paced 1 1 1 6
full_line '256 under way: at least four in the time of one' paced 4 64 0.004 0.25
# tests WHAT PROGRAM FILTER SETTING: tests that try as much as they are told
tests() {
  local program
  program=$(dirname "$guarded")/tests/$2
  if [ -x "$program" ]; then
    line "$1" env "$4" "$program" --gtest_brief=1 --gtest_filter="$3"
  else
    left_out "$1" "$program is not built"
  fi
}
tests 'malformed frames from peers that know the secret' tests_cli 'LivePeers.*' "ORDAIN_FRAMES=$(share 1000000)"
tests 'absurd messages from them, to nodes of each protocol' tests_unit_live '*StrangeMessages*' "ORDAIN_MESSAGES=$(share 100000)"
line 'a recorded run leads to the same state at every input' recorded
