# Functions for the cases of this folder.
# shellcheck shell=bash
program='map(pair).reduce_by_key(sum).sort_by_key().collect()'

# job STATUS PATH [OPTION...]: runs $program on the lines of PATH.
job() {
  exits "$1" "$ORDAIN" run sum.json --input "sales=$2" --output out \
    --set "/config/program=[\"text().$program\"]" "${@:3}"
}

# table STATUS TEXT [OPTION...]: runs it on a CSV file with this text.
table() {
  printf '%b' "$2" >t.csv
  job "$1" t.csv "${@:3}"
}

gives() { test "$(cat out/results/* | tr '\t\n' ' /')" = "$1/" || fail "$(cat out/results/*)"; }
says() { grep -q -- "$1" stderr || fail "no \"$1\" in: $(cat stderr)"; }
