# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi

says() { cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/ in the output"; }

# memory_node STATUS FLAG...
memory_node() {
  exits "$1" "$ORDAIN" test --time-limit 5 --no-shrink "${@:2}" \
    --bin /usr/bin/python3 -- -BS "$PWD/memory_node.py"
}

# agree STATUS FLAG...: the test of memory_node.py and the checks of its histories have this status.
agree() {
  rm -rf store
  memory_node "$@" --history saved.json
  exits "$1" "$ORDAIN" check store
  exits "$1" "$ORDAIN" check saved.json
}

# op F ARGUMENT COMPLETION: prints a client's two lines. COMPLETION has further keys.
op() { printf '{"type": "invoke", "f": "%s", "value": %s}\n{"type": "ok"%s}\n' "$1" "$2" "${3:+, $3}"; }

# printed STATUS CHECK [PATTERN]: tests a client that prints lines.ndjson, with these keys in "check".
printed() {
  rm -rf store
  sed "s/\"model\": \"cas-register\"/$2/" register.json >cluster.json
  exits "$1" "$ORDAIN" test --cluster cluster.json --no-shrink
  says "${3-}"
}

# The same, and `check` must agree.
printed_and_checked() {
  printed "$@"
  exits "$1" "$ORDAIN" check store
}
