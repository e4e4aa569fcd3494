# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# A synced symbolic link survives a power loss under --bin, as it does under --cluster, so the
# correct node passes.
case_synced_link_survives() { # slow
  counter 0 Rename
  counter 0 Symlink
}

# A power loss under --bin can keep a truncation and lose the write after it, as under --cluster, so
# a node that overwrites its only file fails.
case_truncation_can_survive() { # slow cpu=30
  counter 0 Rename
  counter 1 InPlace --runs 20 --until-failure --jobs 1
}

# A node that truncates and rewrites its only state file loses data in a crash within 30 runs, and
# one that renames a draft does not.
case_crash_during_overwrite() { # slow
  cc -w -pthread set_node.c -o set_node
  exits 0 "$ORDAIN" test -w g-set --node-count 1 --time-limit 5 --rate 20 --nemesis power-loss \
    --nemesis-interval 1 --runs 5 --jobs 1 --no-shrink --no-store --bin set_node atomic
  exits 1 "$ORDAIN" test -w g-set --node-count 1 --time-limit 5 --rate 20 \
    --nemesis power-loss --nemesis-interval 1 --runs 30 --jobs 1 --no-shrink --no-store \
    --bin set_node overwrite --until-failure
}

# A kill can stop a server between two system calls, so rewriting the only state file fails within
# 30 runs.
case_kill_between_calls() { # slow
  cc -w -pthread set_cluster.c -o set_cluster
  exits 0 "$ORDAIN" test --cluster set.json --var way=atomic --nemesis kill --runs 5 --jobs 1 \
    --no-shrink --no-store
  exits 1 "$ORDAIN" test --cluster set.json --var way=overwrite --nemesis kill --runs 30 --jobs 1 \
    --no-shrink --no-store --until-failure
}

# Other threads run and send while one waits in fsync, so a read of a value that is not yet durable
# is found within 8 runs.
case_read_during_fsync() { # slow
  cc -w -pthread early_read.c -o early_read
  exits 0 "$ORDAIN" test --cluster early_read.json --var way=durable --set /disk/latency=100ms \
    --runs 3 --jobs 1 --no-shrink --no-store
  exits 1 "$ORDAIN" test --cluster early_read.json --var way=early --set /disk/latency=100ms \
    --runs 8 --jobs 1 --no-shrink --no-store --until-failure
}

# A symbolic link survives a crash once its directory is synced.
case_synced_symlink() { # slow
  cc -w -pthread set_node.c -o set_node
  exits 0 "$ORDAIN" test -w g-set --node-count 1 --time-limit 5 --rate 20 --nemesis power-loss \
    --nemesis-interval 1 --runs 2 --jobs 1 --no-shrink --no-store --bin set_node atomic
  exits 0 "$ORDAIN" test -w g-set --node-count 1 --time-limit 5 --rate 20 --nemesis power-loss \
    --nemesis-interval 1 --runs 3 --jobs 1 --no-shrink --no-store --bin set_node symlink
}

# A power loss exposes a server that replies while another thread is still in fsync.
case_reply_before_fsync() { # slow cpu=20
  exits 0 "$ORDAIN" test --cluster cluster.json --var mode=correct --no-shrink --jobs 1 \
    --format json --nemesis power-loss --set /disk/latency=200ms
  exits 1 "$ORDAIN" test --cluster cluster.json --var mode=early_reply --no-shrink --jobs 1 \
    --format json --nemesis power-loss --set /disk/latency=200ms --runs 12 --until-failure
  grep -qE '"property": ?"consistent"' stdout
}

# fsync blocks its caller for the disk's latency.
case_fsync_takes_no_time() {
  exits 0 "$ORDAIN" test --cluster cluster.json --var mode=times_fsync --no-shrink --jobs 1 \
    --format json --set /disk/latency=100ms
}

# A kill can fall between two system calls, such as a truncation and the write that follows it.
case_kill_after_ftruncate() { # slow cpu=20
  exits 0 "$ORDAIN" test --cluster cluster.json --var mode=correct --no-shrink --jobs 1 \
    --format json --nemesis kill
  exits 1 "$ORDAIN" test --cluster cluster.json --var mode=truncates --no-shrink --jobs 1 \
    --format json --nemesis kill --runs 12 --until-failure
  grep -qE '"property": ?"consistent"' stdout
}

# A failure shrinks to one fault, which the report and the repro name by its call, and which recurs
# with other timing.
case_repro_names_the_call() { # slow
  set_node 1 overwrite --nemesis process-kill --nemesis-interval 1 --runs 20 --until-failure
  grep -q "n0 is killed after truncating state" stdout
  cp store/latest/g-set-*[0-9a-f].json repro.json
  cp repro.json stdout
  holds "[f['crash_point'] for f in r['faults']] == [{'call': 'truncate', 'file': 'state'}]"
  exits 0 "$ORDAIN" replay repro.json --bin set_node overwrite
  exits 0 "$ORDAIN" run repro.json --set /disk/latency=1234us --bin set_node overwrite
}

# A kill can fall between a reply and the write that follows it.
case_kill_after_send() {
  set_node 1 reply_first --nemesis process-kill --runs 20 --until-failure --no-shrink --no-store
}

# The nemesis stops a restarted node again in its recovery.
case_kill_during_recovery() {
  set_node 1 rewrite_at_start --nemesis process-kill --runs 20 --until-failure --no-shrink \
    --no-store
}

# A power loss inside a sync loses the write or keeps it, as its loss_seed says, and the log names
# the loss.
case_power_loss_inside_sync() {
  fault='/faults=[{"at": "1s", "crash": "n0", "for": "1s", "crash_point": {"call": "sync", "file": "./draft"}}]'
  set_node 0 atomic --set "$fault" --set /disk/latency=5ms --set /faults/0/loss_seed=1 --verify
  grep -q "dropped unsynced data: .* bytes of draft" store/latest/node-logs/n0.log
  set_node 0 atomic --set "$fault" --set /disk/latency=5ms --set /faults/0/loss_seed=2
  grep -q "unsynced writes survived" store/latest/node-logs/n0.log
}

# The monotonic clock and file times survive kills, but not a power loss. A program's own log line
# is no remark.
case_kill_keeps_clock_and_file_times() {
  stop() {
    exits "$1" "$ORDAIN" test -w echo --node-count 1 --time-limit 2.5 --no-shrink --no-store \
      --format json --set "/faults=[{\"every\": \"1s\", \"$2\": \"n0\", \"for\": \"300ms\"}]" \
      --bin /usr/bin/python3 -- -BS "$PWD/uptime.py"
  }
  stop 0 kill
  holds "'my own line' not in str(r)"
  stop 1 crash
}

# A crash point needs a known call, a possible file, a kill or crash, and a program.
case_bad_crash_points() {
  set_node 2 atomic --set '/faults=[{"at": "1s", "kill": "n0", "crash_point": {"call": "fsync"}}]'
  grep -q "did you mean .*sync" stderr
  set_node 2 atomic --set '/faults=[{"at": "1s", "pause": "n0", "crash_point": {}}]'
  grep -q "requires .kill. or" stderr
  exits 2 "$ORDAIN" run "$SCENARIOS/raft/leader_crash.json" --set '/faults/0/crash_point={}'
  grep -q "only to programs" stderr
  set_node 2 atomic \
    --set '/faults=[{"at": "1s", "kill": "n0", "crash_point": {"call": "send", "file": "state"}}]'
  grep -q "has no file" stderr
  set_node 2 atomic \
    --set '/faults=[{"at": "1s", "kill": "n0", "crash_point": {"file": "/tmp/state"}}]'
  grep -q "plain path" stderr
}

# A run is undecided if no call matches a crash point.
case_missed_crash_point() {
  set_node 4 atomic \
    --set '/faults=[{"at": "1s", "kill": "n0", "for": "1s", "crash_point": {"file": "drafts", "within": "1s"}}]'
  exits 4 "$ORDAIN" run store/latest/scenario.json --bin set_node atomic
  tr -s ' \n' ' ' <stdout | grep "no target made the call"
}

# The nemesis waits for a rare truncation.
case_kill_during_compaction() {
  set_node 1 compact --nemesis process-kill --runs 10 --until-failure --no-shrink --no-store
}

# A run has one digest, whether the nodes' files are kept in TMPDIR or in the default folder.
case_same_run_in_memory() {
  cc -w -pthread set_node.c -o set_node
  "$ORDAIN" test -w g-set --node-count 1 --time-limit 3 --nemesis power-loss \
    --nemesis-interval 1 --seed 1 --no-store --bin set_node atomic | grep ^digest >chosen
  env -u TMPDIR "$ORDAIN" test -w g-set --node-count 1 --time-limit 3 --nemesis power-loss \
    --nemesis-interval 1 --seed 1 --no-store --bin set_node atomic | grep ^digest >default
  test -s chosen
  cmp chosen default
}

# The reason of a crash has the program's error, even if the program syncs a file before it exits.
case_error_before_a_sync() {
  printf '%s\n' 'read -r _' 'echo "KeyError: 7" >&2' 'echo x > file' 'sync file' \
    'exit 1' >failing.sh
  exits 1 "$ORDAIN" test -w echo --node-count 1 --nemesis power-loss --no-store --no-shrink \
    --bin sh failing.sh
  grep -q 'sent init: KeyError' stdout
}

# A disk's write error reaches the program as EIO.
case_write_error_unseen() {
  exits 0,1,4 "$ORDAIN" test --cluster cluster.json --var mode=correct --no-shrink --jobs 1 \
    --format json --set /disk/write_error=20%
  grep -rqF '[Errno 5]' store/latest/node-logs/
}
