# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# Without a model, assertions or invariants decide. If none was evaluated, the run is undecided.
case_own_operations() { # slow
  app 0 correct ''
  exits 4 "$ORDAIN" check store
  app 1 unpaid '' --no-shrink; says 'orders are paid.*client.py.*1, 2'
  exits 1 "$ORDAIN" check store
  app 4 silent ''; says 'nothing was checked'
  ORDAIN_PROGRESS_MS=0 app 4 silent '' --runs 2; says '2 of 2 runs[^f]*0 distinct failures'
  app 0 silent '"facts": {"served": "served", "lost": "lost"}, "invariants": {"intact": {"fact": "served", "forbids": {"fact": "lost"}}}'
  app 4 standard ''; says 'do not fit the inferred model'
}

# Own operations may have a model's names. A generator is no true condition.
case_misleading_clients() { # slow
  app 0 mail ''
  app 4 'mail standard' ''
  exits 4 "$ORDAIN" check store/latest
  app 4 'mail standard keyed' ''; says 'inferred the model.*name it'
  exits 4 "$ORDAIN" check store/latest
  exits 1 "$ORDAIN" check store/latest --property linearizable
  app 1 'mail standard keyed' '"check": {"model": "register"}' --no-shrink
  app 1 'mail standard keyed silent' '' --no-shrink; says 'inferred the model'
  app 1 register '' --no-shrink --time-limit 5; says 'inferred the model'
  app 1 lazy '' --no-shrink; says 'one truth value'
}

# A command decides the history, also in a replay. Without its verdict, the run is undecided.
case_check_command() { # slow
  judge='"check": {"command": ["/usr/bin/python3", "-S", "judge.py"]}'
  app 0 'standard silent' "$judge"
  killed 1 sold_out "$judge" --no-shrink --save-repro repro.json
  says 'fails the rule "all succeed"'
  exits 0 "$ORDAIN" replay repro.json --strict --cluster cluster.json
  app 4 correct '"check": {"command": ["false"]}'; says 'exited with status 1'
  app 4 correct '"check": {"command": ["true"]}'; says 'printed nothing'
  app 4 correct '"check": {"command": ["cat"]}'; says 'did not exit'
}

# A missed deadline is a violation, but a timely recovery or an ordinary refusal is none.
case_recovery_deadline() { # slow
  killed 1 read_only '"recovery_deadline": "1s"' --no-shrink; says 'no order succeeded within'
  killed 1 slow '"recovery_deadline": "1s"' --no-shrink; says 'db1 did not listen'
  killed 0 slow '"recovery_deadline": "4s"'
  killed 0,4 sold_out '"recovery_deadline": "1s"'
}

# The report names the server's quietly refused call, and a campaign ends after one run.
case_failed_start() { # slow
  app 1 'unsealed stuck' '' --no-shrink; says 'never became ready.*refused.*memfd_create'
  setup='"setup": [["bash", "-c", "echo >/dev/tcp/db1/7000; sleep 9; exit 3"]]'
  app 1 unsealed "$setup" --no-shrink --runs 9 --format json
  says 'status 3.*contacted is db1.*no index.*memfd_create'
  holds 'r["runs"] == 1'
}

# The report counts a command whose success is the last event of the run.
case_late_admin_command() {
  app 0 correct '"admin": {"work": ["sleep", "5"]}' --set /config/recovery=0s \
    --set '/faults=[{"at": "800ms", "admin": {"target": "db1", "task": "work"}}]'
  says '1 of 1 admin command'
}

# Listed failures are counted, and hide no other.
case_known_failures() { # slow
  known='"known_failures": ["are paid", "old bug", "index is corrupt"]'
  killed 0 'crashes unpaid' "$known" --format json
  holds '[n for name, n in r["probes"].items() if name.startswith("known failure")] == [1, 1, 1]'
  holds 'r["known_failures"]["old bug"] == 1'
  app 1 'unpaid oversold' "$known" --no-shrink; says 'the stock suffices'
  killed 1 crashes '"known_failures": ["old bug"]' --no-shrink; says no_crash
  app 2 correct '"known_failures": [""]'
}
