# shellcheck shell=bash
# Shell functions for the cases of this folder.
PATH=/usr/bin:/bin:$PATH  # the system's Python starts fastest
cp "$SCENARIOS"/../tools/labs/common/*/ordain_lab.* .
echo '{"protocol": "maelstrom", "nodes": 2, "seed": 1, "duration": "300ms",
  "clients": {"count": 0, "workload": "echo"}}' >idle.json

# simulate ARGUMENT...: runs two servers without clients, and leaves JSON.
simulate() { exits 0,1,4 "$ORDAIN" run idle.json --format json "$@"; }

# shows EXPRESSION: it is true of the variables `v` that --state has printed.
shows() { holds "(lambda v: $1)(r['state']['variables'])"; }
