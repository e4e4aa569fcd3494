# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# Each description that was open sees a failed sync once, and a retry succeeds.
case_sync_error_once() {
  run 0 sync_errors "$(disk '"sync_error": "100%"' 600ms)"
  logged 'result: EIO None None None EIO None$'
  logged 'result: EIO 0$'
  logged 'mapped EIO None$'
  logged recovered
  logged 'EIO of an earlier sync'
}

# The data of a failed sync outlives a kill, but a power loss only if its page was written again.
case_failed_pages() {
  run 0 failed_pages \
    "$(disk '"sync_error": "100%"')"', {"at": "3s", "for": "100ms", "kill": "db1"}, {"at": "4s", "for": "100ms", "crash": "db1", "loss_seed": 2}'
  logged 'result: 61 6162 6100 00 00$'
  logged 'result: empty 6162 0000 00 00$'
  logged 'failed sync: lost, next_page$'
}

# A full disk cuts a write at the end of a block, and refuses only new blocks, until space is freed.
case_full_disk() {
  for setting in '"free_bytes": 5' '"capacity": 21000'; do
    run 0 full_disk "$(disk "$setting")"
    logged "result: 5 ENOSPC b'abcde'"
    logged 'result: ENOSPC ENOSPC ENOSPC 0$'
    logged 'result: 1 8192 50 None$'
    logged 'freed 8192$'
    logged recovered
  done
}

# A fault with await_error_until lasts from the first failed call, but does not wait forever.
case_full_disk_waits() {
  full() {
    echo "{\"at\": \"1s\", \"for\": \"500ms\", \"await_error_until\": \"$1\", \"disk\": {\"target\": \"db1\", \"free_bytes\": 0}}"
  }
  run 0 late_block "$(full 4s)"
  logged 'attempts 4$'
  run 0 late_block "$(full 1500ms)"
  logged 'attempts 1$'
  run 2 serve '{"at": "1s", "pause": "db1", "for": "1s", "await_error_until": "2s"}'
  said 'requires a program'
}

# A kill cuts each kind of buffered write at a page boundary, and the call never returns.
case_kill_cuts_write() {
  cut='{"at": "1s", "for": "10ms", "kill": "db1", "crash_point": {"tearable": true, "kept_pages": 2}}'
  run 0 long_writes "$cut,$cut,$cut,$cut,$cut,$cut"
  logged 'result: 8192/28672 8092/20480 8192/8192 8092/8192 8192/8192 8192/8192$'
  logged 'cut a write to overwrite at offset 8192, after 8092 of 20000 bytes'
  if (logged 'returned|lost no write') 2>/dev/null; then fail 'a cut write has returned'; fi
  run 2 serve "${cut/kill/crash}"; said 'requires "kill"'
}

# The nemesis cuts a write, and the repro of one kill says where.
case_cut_write_shrinks() {
  exits 1 "$ORDAIN" test --cluster cluster.json --var mode=torn_log --nemesis kill --jobs 1 \
    --out out
  repro=$(ls out/*.json | grep -v original)
  [[ $(grep -c '"kill"' <(run_of "$repro")) == 1 ]] || fail 'not shrunk'
  grep -q kept_pages <(run_of "$repro")
  exits 0 "$ORDAIN" replay "$repro" --cluster cluster.json --var mode=torn_log
  said 'digest is the same'
  said 'killed while writing to data'; said 'cut a write to data at offset'
}

# Reads of stored data and syncs of folders fail during a fault, but not under the rules of 0.10.
case_read_errors() {
  errors=$(disk '"read_error": "100%", "sync_error": "100%"')
  run 0 read_errors "$errors"
  logged "result: EIO b'' b'new' EIO$"
  logged 'recovered None$'
  logged 'a read of data fails'
  logged 'a sync of its folder fails'
  run 0 clean_folder "$errors"
  logged 'clean None$'
  run 0 read_errors "$errors" --set '/fault_semantics="0.10"'
  logged "result: b'old' b'' b'new' None$"
}

# The data of a failed sync can leave the cache, and the program may then refuse its files.
case_evicted_pages() {
  error=$(disk '"sync_error": "100%"')
  run 0 rereads "$error"
  run 0,4 rereads "$error"', {"at": "3s", "for": "1s", "disk": {"target": "db1", "evicts": true}}'
  logged "read b'old'"
  logged 'cache drops the data of a failed sync of data'
  logged 'stays down'
}

# With some seeds, a connect to a machine without power fails with EHOSTUNREACH after 3 s. A pause
# never does that.
case_unreachable_host() {
  sed -i '/"db"/s/"count": 1/"count": 2/; s/"time_limit": "4s"/"time_limit": "9s"/' cluster.json
  stop() { run 0 connects "{\"at\": \"1s\", \"for\": \"9s\", \"$1\": \"db2\"}" --seed "$2"; }
  stop crash 1
  logged 'result: .113, 3.0.$'
  stop pause 1
  logged 'result: .11, 3.5.$'
  stop crash 4
  logged 'result: .11, 3.5.$'
}

# A sync waits until the fault ends, or until healing.
case_stuck_disk() {
  run 0 timed_sync "$(disk '"stuck": true')"
  logged 'result: 0.5$'
  run 0 timed_sync "$(disk '"stuck": true' 99s)"
  logged 'result: 3.5$'
  logged 'disk is stuck'; said 'effects 1 stuck write'
  never_said 'lost data'
}

# A server that refuses a damaged file stays down, and the other servers decide the verdict.
case_refused_damage() { # slow
  run 4 serve "$(damage '"kind": "truncate", "file": "d?t*", "amount": 1')"
  grep -qF '"damage:d?t*":1' store/latest/results.json
  logged 'result: 6f6c$'; said 'db1 refuses its damaged files and stays down, and'
  sed -i '/"db"/s/"count": 1/"count": 3/' cluster.json
  run 0 serve "$(damage '"kind": "flip"' '["db2", "db3"]')"
  logged 'flips a bit of data'
  [[ $(grep -rl 'stays down' store/latest/node-logs/ | wc -l) == 1 ]] ||
    fail 'the budget is one server'
}

# A failed call excuses an exit or abort of that process, but no other end.
case_exit_after_error() { # slow
  error=$(disk '"write_error": "100%"')
  run 0 write_once "$error"
  logged 'restarts in 1s'
  logged 'the exit lost no write'; said 'effects 1 disk error'
  never_said 'lost data'
  run 0 child_aborts "$error"
  logged 'child 6$'
  run 1 never_again "$error"; said AssertionError
  run 1 segfault "$error"; said SIGSEGV
  restart '{"signals": ["SIGSEGV"]}'
  run 0 segfault "$error"
  restart false
  run 1 write_once "$error"; said no_crash
}

# Only listed statuses restart a server, and one that always exits fails.
case_restart_policy() { # slow
  restart '{"statuses": [4]}'
  run 1 exit_once ''
  restart '{"statuses": [3], "limit": 2, "delay": "100ms"}'
  run 0 exit_once ''
  run 1 exit_always ''; said 'restart limit of 2'
}

# A failure under --nemesis bitflip shrinks to one fault, which replays.
case_damage_shrinks() { # slow
  restart false
  exits 1 "$ORDAIN" test --cluster cluster.json --nemesis 'bitflip=da*,disk-stuck' --jobs 1 \
    --out out
  said 'needs .*one bitflip fault'
  repro=$(ls out/*.json | grep -v original)
  grep -q '"damage"' <(run_of "$repro") || fail 'no damage'
  if grep -q '"stuck"' <(run_of "$repro"); then fail 'not shrunk'; fi
  exits 0 "$ORDAIN" replay "$repro" --cluster cluster.json; said 'flips a bit of data'
  said 'digest is the same'
}

# Under the semantics of engine 0.7, a write error stops the machine.
case_old_semantics() {
  run 0,4 timed_sync "$(disk '"write_error": "100%"')" --set '/fault_semantics="0.4"' --format json
  grep -q '"write_error": *1' stdout || fail 'the machine has not stopped'
}

# Mistakes in the new keys are refused.
case_bad_input() {
  nemesis 2 bitflip=./wal; said 'nemesis bitflip=./wal: .*relative'
  never_said /faults
  nemesis 2 truncate=; said 'pattern is empty'
  run 2 serve "$(damage '"kind": "flip", "file": "../x"')"; said "node's folder"
  run 2 serve '{"at": "1s", "pause": "db1", "damage": {"kind": "flip"}}'; said 'requires "kill"'
  exits 2 "$ORDAIN" run "$SCENARIOS/raft/swarm.json" --set /disk/stuck=true; said 'only to programs'
  for policy in true '{"statuses": [256]}' '{"signals": ["ABRT"]}' '{"limit": 1}' \
    '{"delay": "0s"}'; do
    restart "$policy"
    run 2 serve ''; said /restart
  done
  restart false
  sed -i 's/"startup"/"nemesis": ["bitflip=[ab]"], &/' cluster.json
  run 2 serve ''; said '/nemesis/0.*wildcards'
}

# A full or stuck disk excuses the exit of the process that has seen it.
case_exit_without_error() { # slow
  run 0 checks_space "$(disk '"free_bytes": 5')"
  logged 'statfs shows'
  run 1 checks_space "$(disk '"free_bytes": 1000000000')"
  run 0 watchdog "$(disk '"stuck": true')"
  logged 'restarts in 1s'
  run 1 watchdog "$(disk '"stuck": true' 100ms)"
  run 1 watchdog_never_again "$(disk '"stuck": true')"; said AssertionError
}

# A run is undecided if a setting lets nothing succeed until healing.
case_settings_are_faults() { # slow
  for setting in disk/stuck=true disk/write_error=100% network/loss=100%; do
    run 4 exit_never '' --set "/$setting"; said 'no operation succeeded before'
    never_said 'no fault was'
  done
}

# Each pattern must damage a file in some run, but not in every run.
case_nothing_damaged() { # slow
  nemesis 4 'bitflip=*.wal,truncate=conf' --runs 2; said 'did no damage to \*.wal;'
  said 'these have data'
  nemesis 4 bitflip --set /disk/budget=0; said 'budget is 0'
  early='{"at": "1s", "after": ["0s", "2s"], "for": "100ms", "kill": "db1", "damage": {"kind": "flip", "file": "late"}}'
  run 4 late_file "$early" --seed 2
  run 0 late_file "$early" --runs 2
}

# A longer recovery finds an exit long after a restart.
case_late_exit() {
  sed -i 's/"recovery": "2s"/"recovery": "10s"/' cluster.json
  run 1 exits_late "$(disk '"write_error": "100%"')"; said no_crash
}

# No disk is full after the last restart of --nemesis disk-full.
case_full_disk_ends() { # slow
  nemesis 0 disk-full --var mode=refuses_after_error --runs 6
  nemesis 0 disk-full --var mode=refuses_after_error --runs 4 --nemesis-interval 1
}

# Lines reads responses of several lines, and sends the chosen line ending.
case_client_lines() {
  PYTHONPATH="$SCENARIOS/../tools/examples" /usr/bin/python3 -B lines.py
}

# Holes and removed files need space, also after a restart, and eviction reveals a failed sync.
case_like_ext4() {
  run 0 space '{"at": "1s", "for": "100ms", "crash": "db1"}, {"at": "1500ms", "for": "2s", "disk": {"target": "db1", "free_bytes": 0}}'
  logged 'result: ENOSPC ENOSPC 1 4096 8192 ENOSPC 1 True$'
  run 0 eviction "$(disk '"sync_error": "100%"')"
  logged 'result: abbb abbb a000 0$'
  logged 'loses the data of a failed sync: file'
}
