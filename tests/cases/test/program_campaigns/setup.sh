# shellcheck shell=bash
# The cases use a released store, whose mode `rewrite` loses data in a crash after a truncation.
cp "$SCENARIOS"/../tests/released/0.8/programs/{node.py,store.py} .
saved=$SCENARIOS/../tests/released/0.8/programs/bin.rewrite.process-kill
cp "$saved.json" repro.json

# with MODE ARGUMENT...: runs Ordain on the store.
with() { "$ORDAIN" "${@:2}" --bin /usr/bin/python3 --arg=-S node.py "$1"; }
says() { cat stdout stderr | tr -s '\n ' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/"; }
add_original() { cp "$saved.original.json" repro.original.json; }
