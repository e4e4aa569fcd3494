# shellcheck shell=bash
"$ORDAIN" new . --cluster >/dev/null
cc -w -g -pthread store.c -o db
echo 'import ordain_common as c; c.RespStore(["localhost:7000"], eventual=True).run()' >workload.py
# tested STATUS MODE OPTION...
tested() {
  printf '%s\n' "db: ./db $2" 'client: /usr/bin/python3 -S workload.py' >Procfile
  exits "$1" "$ORDAIN" test --jobs 1 --cluster Procfile --time-limit 2 --concurrency 2 --seed 1 \
    --no-shrink "${@:3}"
}
killed() { tested "$@" --set '/faults=[{"at": "3500ms", "kill": "db", "for": "500ms"}]'; }
# Checks the operations alone, without the result that the test has saved with them.
checked() {
  grep -v ordain/result store/latest/history.edn >operations.edn
  exits "$1" "$ORDAIN" check operations.edn
}
says() { cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/ in $(<stdout)"; }
