# shellcheck shell=bash
# Each function takes the arguments of a command.

lacks_input() {
  exits 4 "$ORDAIN" "$@" --format json
  holds 'r["reasons"][0]["rule"] == "input"'
}

passes() {
  exits 0 "$ORDAIN" "$@" --format json
}
