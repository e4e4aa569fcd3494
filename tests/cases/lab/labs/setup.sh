# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
chmod 755 "$TMPDIR" # as root, the grader runs the program as another user
(umask 077 && echo "the course secret" >secret)
python=$(PATH=/usr/bin:$PATH command -v python3)

# graded STATUSES MODE ARGUMENT...: grades node.py, with JSON output unless an argument says otherwise.
graded() {
  local format=(--format json)
  [[ " ${*:3} " != *" --format "* ]] || format=()
  exits "$1" "$ORDAIN" grade lab.json "${format[@]}" "${@:3}" --bin "$python" node.py "$2"
}
answers() { exits "$1" "$ORDAIN" grade scenario_lab.json --format json "${@:2}"; }
says() { cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/ in the output"; }
never_says() { ! grep -E -- "$1" stdout stderr || fail "the output has /$1/"; }
rules() { holds "[t['rule'] for t in r['tests']] == $1"; }
