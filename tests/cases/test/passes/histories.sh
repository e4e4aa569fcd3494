# shellcheck shell=bash
# op F ARGUMENT RESULT
op() { printf '{:process 0, :type :%s, :f :%s, :value %s}\n' invoke "$1" "$2" ok "$1" "$3"; }

# checks STATUS PATTERN FLAG...: checks the history on standard input.
checks() {
  cat >given.edn
  exits "$1" "$ORDAIN" check given.edn "${@:3}"
  tr -s ' \n' ' ' <stdout | grep -E -- "$2" >/dev/null || fail "no /$2/ in the output"
}
