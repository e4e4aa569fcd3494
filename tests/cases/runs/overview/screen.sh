# shellcheck shell=bash
# fits ARGUMENT...: the report of this passing run has at most 40 lines of 80 ASCII columns, one
# verdict, and no identifier or internal term.
fits() {
  exits 0 "$ORDAIN" run "$@"
  (($(wc -l <stdout) <= 40)) || fail "$*: $(wc -l <stdout) lines"
  [[ $(grep -c PASSED stdout) == 1 ]] || fail "$*: the verdict does not appear once"
  if sed '1d; /^reproduce/d' stdout | LC_ALL=C grep -E '.{81}|[^ -~]|[a-z]_[a-z]|[Ss]warm|ppm|probe'; then
    fail "$*: the line above is too long, or is not plain text"
  fi
}

# story PROTOCOL EVENTS: writes s.json.
story() { echo "{\"protocol\": \"$1\", \"nodes\": 3, \"seed\": 1, \"events\": [$2]}" >s.json; }
