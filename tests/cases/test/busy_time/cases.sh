# shellcheck shell=bash
. "$CASES/prelude.sh"

# The failure names the runner's reason, for which CTest skips.
prepare() {
  if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
  cc -g -w -pthread busy.c -o busy
}

# takes LEAST MOST WORD...: the milliseconds of `busy WORD...`, of which 16,000 calls are free.
takes() {
  echo "job: ./busy ${*:3}" >Procfile
  echo '{"procfile": "Procfile", "limits": {"busy_seconds": 2}}' >cluster.json
  exits 0 "$ORDAIN" test --cluster . --jobs 1
  took=$(sed -n 's/.* took //p' store/latest/node-logs/job.log)
  ((took >= $1 && took <= $2)) || fail "${*:3} took $took ms, and not $1 to $2"
}

# The first calls without an idle moment are free. Each further one costs 60 microseconds, and 1/32 ns more
# than the last, which makes 2,400 + 25 ms for 40,000. The last 5 ms may still be pending.
case_cost_of_calls() { # slow cpu=30
  prepare
  takes 0 1 calls 15000
  takes 1 2 idles 15000
  takes 0 1 no_timer 20000
  takes 2420 2435 calls 56000
  [[ $(grep -c 'ordain: the command stays busy' store/latest/node-logs/job.log) == 1 ]]
}

# A program is not idle while one of its threads polls.
case_polling_is_not_idle() { # cpu=30
  prepare
  takes 1000 5000 polls 18000
  grep -q 'ordain: the command stays busy' store/latest/node-logs/job.log
}

# Only the busy thread is charged, so the sleeps of another thread are as long as without it.
case_other_threads_stay_on_time() { # cpu=30
  prepare
  takes 2000 2500 ticks 200
  grep -q 'ordain: the command stays busy' store/latest/node-logs/job.log
}

# A lone command sees four processors. A server sees one, and its work stays free.
case_only_a_lone_command() { # cpu=30
  prepare
  count='echo processors $(nproc) $(getconf _NPROCESSORS_ONLN) $(grep -c ^processor /proc/cpuinfo)'
  exits 0 "$ORDAIN" test --jobs 1 -- sh -c "$count"
  grep -q 'processors 4 4 4$' store/latest/node-logs/job.log
  printf '%s\n' "db: $count; ./busy calls 20000; sleep 999" 'client: true' >Procfile
  echo '{"procfile": "Procfile", "limits": {"busy_seconds": 2}}' >cluster.json
  exits 4 "$ORDAIN" test --cluster . --jobs 1 --faults none --time-limit 1
  grep -q 'processors 1 1 1$' store/latest/node-logs/db.log
  grep -q 'took [01]$' store/latest/node-logs/db.log
}

# Go's own timeout ends a retry without a pause, and prints the busy goroutine. The run replays.
# Time passes with the default limits too, but the rerun of a failure would then cost much more.
case_timeout_of_go_decides() { # slow cpu=60
  prepare
  GOCACHE=$TMPDIR/go go test -vet=off -c -o retry retry_test.go
  exits 0 "$ORDAIN" test --jobs 1 -- ./retry -test.run InBackground
  grep -q 'ordain: the command stays busy' store/latest/node-logs/job.log
  echo 'job: ./retry -test.v -test.run Retry$ -test.timeout 5s' >Procfile
  echo '{"procfile": "Procfile", "limits": {"busy_seconds": 1}}' >cluster.json
  exits 1 "$ORDAIN" test --jobs 1 --cluster .
  grep -q 'test timed out after 5s' stdout
  log=store/latest/node-logs/job.log
  grep -q 'processors: 4' $log
  grep -q 'ordain: the command stays busy' $log
  if grep 'stack unavailable' $log; then fail "Go could not stop the busy goroutine"; fi
  exits 0 "$ORDAIN" replay store/latest --cluster .
  grep -q 'the digest is the same' stdout
}

# No time passes in a loop without system calls. A campaign is undecided, and shows the stack.
case_loop_without_calls() { # cpu=30
  prepare
  exits 4 "$ORDAIN" test --jobs 1 --runs 2 -- ./busy spins 0
  grep -q 'spin_forever at busy.c' stdout
}
