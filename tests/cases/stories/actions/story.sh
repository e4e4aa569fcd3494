# shellcheck shell=bash
# story STATUS PROTOCOL NODES ENTRIES [OPTION...]: runs the entries, and requires the exit status.
story() {
  echo "{\"protocol\": \"$2\", \"nodes\": $3, \"events\": [${4//\'/\"}]}" >story.json
  exits "$1" "$ORDAIN" run story.json --seeds 1..3 "${@:5}"
}

# refused TEXT PROTOCOL NODES ENTRIES [OPTION...]: requires an error that contains the text.
refused() {
  story 2 "${@:2}"
  tr -s '\n ' ' ' <stderr | grep -qF "$1" || fail "the error lacks: $1"
}
