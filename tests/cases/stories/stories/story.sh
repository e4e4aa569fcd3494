# shellcheck shell=bash
# story ENTRY...: writes s.json, whose n-th entry is on line n + 1. $protocol and $keys are optional.
story() {
  local separator=
  {
    printf '{"protocol": "%s", "nodes": 3, "seed": 1, %s "events": [' "${protocol-raft}" "${keys-}"
    for entry in "$@"; do
      printf '%s\n{%s}' "$separator" "$entry"
      separator=,
    done
    echo ']}'
  } >s.json
}

# ends STATUS ENTRY...: runs that story.
ends() {
  story "${@:2}"
  exits "$1" "$ORDAIN" run s.json
}

# prints TEXT: requires the text in the output, wherever its lines break.
prints() {
  [[ $(cat stdout stderr | tr -s ' \n' ' ') == *"$1"* ]] || fail "the output lacks: $1"
}
