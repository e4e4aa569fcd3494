# shellcheck shell=bash
. "$CASES/prelude.sh"

# A cluster that needs 95 s passes, with its time, unless the cluster file has a deadline.
case_late_recovery() { # slow
  . ./setup.sh
  killed 0 slow; says 'late: recovered within 1[0-3][0-9]s'
  killed 0 slow --format json
  holds 'r["liveness"]["outcome"] == "late" and r["operations"]["invoked"] < 200'
  sed -i 's/"recovery"/"recovery_deadline"/' cluster.json
  killed 1 slow --no-shrink; says 'available is violated'
}

# A server that never works again is a failure, also if the final reads succeed.
case_never_recovers() { # slow
  . ./setup.sh
  killed 1 read_only --no-shrink; says 'recovers is violated.*submit still fails.*not now'
  killed 1 never_listens --no-shrink
  says 'broker1 has restarted, but still does not listen on TCP port 7000'
}

# The report of a deadlock has the line at which the threads wait.
case_blocked_threads() { # slow cpu=30
  . ./setup.sh
  killed 1 keeps_lock --no-shrink
  says 'no response from broker1.*the last requests to broker1 failed'
  if command -v gdb >/dev/null; then
    says \
      "threads in pthread_mutex_lock serve at broker.c:$(grep -n '// waits' broker.c | cut -d: -f1)"
  fi
}

# A stuck run is undecided if a fault has damaged files, if it is stuck without faults too, or if
# its client may be at fault.
case_not_accused() { # slow
  . ./setup.sh
  killed 4 miscounts; says 'unfinished jobs.*without faults either'
  tested 4 miscounts; says 'keep failing'
  killed 4 no_reconnect; says 'may not reconnect'
  tested 4 read_only --set /disk/budget=1 \
    --set '/faults=[{"at": "900ms", "kill": "broker1", "for": "100ms", "damage": {"kind": "truncate", "file": "jobs"}}]'
  says 'damaged files'
  killed 4 read_only --set '/properties=["-recovers"]'
  killed 4 read_only --set /fault_semantics='"0.10"'
}

# The last restart of disk-full does not hide a deadlock, but a server may refuse requests until
# then.
case_deadlock_on_full_disk() { # slow cpu=30
  . ./setup.sh
  tested 4 hangs_when_full --nemesis disk-full; says 'without the restart.*may have deadlocked'
  tested 0 refuses_when_full --nemesis disk-full
}

# The default faults find a worker that never reconnects, and the report has its log.
case_worker_never_reconnects() { # slow cpu=60
  . ./setup.sh
  tested 1 gives_up --nemesis auto --runs 20 --until-failure --out found
  says 'await-jobs of c1 still fails.*most frequent, [0-9]+ times: waiting for the connection'
  is_explained found 'the log of worker1 ends with'
}

# The default faults find a job that is lost with its worker. With a lease, the same runs pass.
case_lost_job() { # slow cpu=60
  . ./setup.sh
  tested 0 correct --nemesis auto --runs 10; says 'of them late'
  says '[1-9] had none before healing' # the other runs make up for them
  tested 1 no_lease --nemesis auto --runs 10 --until-failure --out found; says 'unfinished jobs: 1'
  is_explained found 'unfinished jobs'
}

# A campaign shrinks a stuck run that is undecided, and gives it a page.
case_undecided_is_shrunk() { # slow cpu=60
  . ./setup.sh
  tested 4 no_reconnect --nemesis kill --runs 2 --out found; says 'may not reconnect'
  is_explained found UNDECIDED
}

# Each limit has its own fingerprint, and a run that reaches one can be shrunk. Too few results
# cannot.
case_storm_is_shrunk() {
  echo '{"name": "storm", "protocol": "raft", "nodes": 5, "seed": 1, "duration": "5s", "clients": {"count": 2, "operations": 20}, "faults": [{"at": "100ms", "pause": "n1", "for": "50ms"}, {"at": "200ms", "crash": "n2", "for": "50ms"}]}' >s.json
  fuzz() { exits 4 "$ORDAIN" fuzz s.json --runs 1 --jobs 1 --strategy random --format json "$@"; }
  fuzz --set /limits/waiting=5 --no-shrink
  other=$(value 'r["failures"][0]["fingerprint"]')
  fuzz --set /limits/events=500
  holds "r['failures'][0]['fingerprint'] != '$other' and r['failures'][0]['shrunk']['faults'] == 0"
  repro=$(value 'r["failures"][0]["repro"]')
  grep -q UNDECIDED "${repro%.json}.html"
  exits 0 "$ORDAIN" replay "$repro"
  exits 0 "$ORDAIN" shrink "$repro" --unshrunk
  grep -q 'the undecided run, shrunk' stdout
  exits 1 "$ORDAIN" shrink s.json --set '/properties=[]'
  grep -q 'run is undecided' stderr
}
