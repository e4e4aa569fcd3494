# shellcheck shell=bash
. "$CASES/prelude.sh"

# A campaign whose faults end before the first timeout does not pass a broken protocol.
case_long_timeouts_hide_bug() {
  exits 1 "$ORDAIN" fuzz long_timeouts_hide_bug.json --runs 60 --until-failure --no-shrink \
    --jobs 1 --format json
}

# A correct protocol is not accused because its timers are longer than the default grace period.
case_long_timeouts_accused() { # slow
  exits 0 "$ORDAIN" fuzz long_timeouts_accused.json --runs 60 --until-failure --no-shrink --jobs 1 \
    --format json
}

# The default swarm keeps delays within the bound that a synchronous protocol assumes.
case_synchronous_timeout() { # slow
  exits 0 "$ORDAIN" fuzz synchronous_timeout.json --runs 60 --until-failure --no-shrink --jobs 1 \
    --format json
}

# A bug behind a deadline that is compared with a clock is found.
case_long_lease() { # slow
  exits 1 "$ORDAIN" fuzz long_lease.json --jobs 1 --format json --runs 300 --until-failure \
    --no-shrink
}

# The report names a setting that no fault outlasted.
case_time_beyond_faults() {
  exits 4 "$ORDAIN" fuzz long_lease.json --jobs 1 --format json --runs 4 --set /mutants=[] \
    --set /clients/lease=45m
  holds '"no fault outlasted /clients/lease (2700s)" in r["reasons"][0]["text"]'
  exits 0 "$ORDAIN" fuzz long_lease.json --jobs 1 --runs 4 --set /mutants=[] \
    --set /clients/lease=24h
  grep -qF 'none outlasted /clients/lease (86400s)' stdout
  exits 0 "$ORDAIN" fuzz long_lease.json --jobs 1 --runs 4 --set /mutants=[] \
    --set /clients/lease=2m --set /duration=5s
  grep -qF 'none outlasted /clients/lease (120s)' stdout
}
