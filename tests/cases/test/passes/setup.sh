# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi

says() { cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/ in the output"; }

# Both take STATUS MODE FLAG...
server() { exits "$1" "$ORDAIN" test --cluster cluster.json --var "mode=$2" --no-shrink "${@:3}"; }
node() { exits "$1" "$ORDAIN" test --no-shrink "${@:3}" --bin /usr/bin/python3 -- -S "$PWD/node.py" "$2"; }

checked() { exits "$1" "$ORDAIN" check store/latest/history.edn; }
