# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# A lost key is explained as a lost write, with at most three times the events of a pass.
case_lost_keys_are_cheap() { # slow cpu=60
  tested 0 memory --format json
  passing=$(value 'r["events"]')
  checked 0
  killed 1 memory --format json
  holds "r['events'] <= 3 * $passing"
  says 'The response to final-read'
  checked 1; says 'localhost:7000 lacks [0-9]+ of [0-9]+ keys.*response to final-read'
}

# A store may converge until the grace period ends, which a setting extends.
case_whole_grace_period() { # slow cpu=60
  killed 0 355
  checked 0
  killed 1 400
  killed 0 400 --set /liveness/grace=400s
}

# After a disk error, missing keys leave the run undecided.
case_manual_repair() { # slow cpu=60
  tested 4 9999 --nemesis disk-error,process-kill --time-limit 6
  says 'has not converged.*a disk has reported errors'
  checked 4
}

# A value that no client wrote is a violation.
case_converged_on_invented_value() { # slow cpu=60
  tested 1 mixes; says 'no client had written'
  checked 1
}

# A converging store must accept the keys whose writes have failed.
case_keys_stay_locked() { # slow cpu=60
  killed 1 locks; says 'recovers is violated.*write of the key'
}

# The client modules of 0.11 keep their verdicts.
case_released_modules() { # slow cpu=60
  cp "$SCENARIOS"/../tests/released/0.11/procfile/ordain_c*.py .
  killed 0 20
  killed 1 memory --concurrency 1 --set /liveness/grace=10s; says 'recovers is violated.*await-keys'
}

# The report of an endless loop has its stack before the set-up.
case_endless_loop() { # slow cpu=60
  tested 4 spins; says 'endless loop.*handle.*Check the set-up'
}

# Transactions that read each other's overwrites do not pass read-uncommitted.
case_dirty_writes_of_registers() {
  exits 4 "$ORDAIN" check dirty_writes.edn --property read-uncommitted
  says "suggests a dirty write"
}
