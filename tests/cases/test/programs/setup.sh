# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
chmod +x node.py
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
mkdir tmp
export TMPDIR=$PWD/tmp

# echo_test STATUSES ARGUMENT...: a short test of one node.
echo_test() {
  exits "$1" "$ORDAIN" test -w echo --bin ./node.py --node-count 1 --time-limit 1 --seed 1 "${@:2}"
}
# Runs a printed command.
pasted() { eval "exits $1 \"\$ORDAIN\" ${2#ordain }"; }
says() { cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/ in the output"; }
nothing_is_left() {
  [[ -z $(ls -A tmp) ]] || fail "a temporary folder is left"
  ! pgrep -f "$PWD/node.py" >/dev/null || fail "a process is left"
}
