# shellcheck shell=bash
. "$CASES/prelude.sh"

# TCP may deliver a write of 20,000 bytes in parts, so a server that calls recv once fails within 10
# runs.
case_short_tcp_read() { # slow
  cc -w -pthread tcp.c -o tcp
  exits 0 "$ORDAIN" test --cluster tcp.json --var bug=none --runs 3 --jobs 1 --no-shrink --no-store
  exits 1 "$ORDAIN" test --cluster tcp.json --var bug=one_recv --runs 10 --jobs 1 --no-shrink \
    --no-store
}

# Closed connections outlive a killed process, so a server without SO_REUSEADDR cannot bind when it
# restarts.
case_port_in_use_after_kill() { # slow
  cc -w -pthread tcp.c -o tcp
  exits 0 "$ORDAIN" test --cluster tcp.json --var bug=none --nemesis kill --runs 3 --jobs 1 \
    --no-shrink --no-store
  exits 1 "$ORDAIN" test --cluster tcp.json --var bug=no_reuse --nemesis kill --runs 10 \
    --until-failure --jobs 1 --no-shrink
  grep -q 'port 7000 is still in TIME_WAIT' store/latest/node-logs/db1.log
}

# A power loss ends TIME_WAIT, so a server without SO_REUSEADDR can bind when it restarts.
case_power_loss_frees_port() {
  cc -w -pthread tcp.c -o tcp
  exits 0 "$ORDAIN" test --cluster tcp.json --var bug=no_reuse --nemesis power-loss --runs 2 \
    --jobs 1 --no-shrink --no-store
}
