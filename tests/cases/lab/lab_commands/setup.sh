# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
chmod 755 "$TMPDIR"      # as root, the grader runs the program as another user
PATH=/usr/bin:/bin:$PATH # the system's Python starts fastest
(umask 077 && echo "the course secret" >secret)
mkdir class

c_lab() { mkdir lab && cp echo.c echo.json lab && cp c_lab.json lab/lab.json; }
socket_lab() {
  "$ORDAIN" new lab --cluster >/dev/null
  sed -i 's/"10s"/"2s", "recovery": "500ms", "file_system": "ext4"/; s/"count": 3/"count": 1/' lab/cluster.json
  cp socket_lab.json lab/lab.json
}
tickets_lab() {
  mkdir lab
  cp tickets.json lab/cluster.json
  cp tickets_lab.json lab/lab.json
  cp "$SCENARIOS"/../tests/released/0.10/cluster/{client.py,judge.py,server.c} lab
  cp "$SCENARIOS/../tools/examples/ordain_client.py" lab
}

graded() { exits "$1" "$ORDAIN" grade lab --format json "${@:2}"; }
says() { cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/ in the output"; }
# printed LABEL FILE: prints the feedback's first command with this label, for eval.
printed() { echo "\"\$ORDAIN\" $(sed -n "/^  $1  *ordain /{s///p;q}" "$2")"; }

# packaged FILES SUBMISSION OPTION...: requires these files in the package, and as root full marks.
packaged() {
  exits 0 "$ORDAIN" lab package lab --secret-file secret "${@:3}"
  python3 -m zipfile -e autograder.zip auto/source
  [[ $(cd auto/source/lab && echo *) == "$1" ]] || fail "the package has other files"
  ((EUID == 0)) || return 0
  cp -r "$2" auto/submission
  chmod -R u+x auto/source/ordain
  AUTOGRADER_ROOT=$PWD/auto bash auto/source/run_autograder
  cp auto/results/results.json stdout
  holds "r['score'] == 5"
}
