# shellcheck shell=bash
. "$CASES/prelude.sh"

# Three-phase commit keeps agreement under crashes, however soon a site restarts.
case_instant_restart() {
  exits 0 "$ORDAIN" run instant_restart.json --format json
}
