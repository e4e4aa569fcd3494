# shellcheck shell=bash
. "$CASES/prelude.sh"

# The failure names the runner's reason, for which CTest skips. Only x86-64 programs have sites.
prepare() {
  if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
  [[ $(uname -m) == x86_64 ]] || exit 0
  cc -O2 -pthread locks.c -o locks
}

# passes KIND ROUNDS: each run passes, and has the same digest when it is repeated.
passes() {
  prepare
  exits 0 "$ORDAIN" test --jobs 1 --seed 1 --runs 2 --verify --faults switch -- ./locks "$@"
}

# A lock that counts its attempts passes, although a switch parks its holder.
case_counted_lock() {
  passes counted 3
}

# So does a lock that backs off for longer than a simple spin may.
case_backoff_lock() {
  passes backoff 3
}

# The threads of a fair lock do not take turns at each of its acquisitions after a switch.
case_ticket_lock() {
  passes ticket 100000
}

# The report, its JSON and its page suggest switches only if they reach the program's own threads.
case_suggested_switches() {
  prepare
  suggests() {
    local expected=$1; shift
    exits 0 "$ORDAIN" test --jobs 1 --runs 2 -- "$@"
    [[ $(grep -c -- '--faults switch' stdout) == "$expected" ]] || fail "$1: the report is wrong"
    [[ $(grep -c -- '--faults switch' store/latest/index.html) == "$expected" ]] ||
      fail "$1: the page is wrong"
    exits 0 "$ORDAIN" test --jobs 1 --format json -- "$@"
    holds "r['untried_faults'].count('switch') == $expected"
  }
  suggests 1 ./locks counted 1
  suggests 0 true
  if command -v node >/dev/null; then suggests 0 node -e 0; fi
}
