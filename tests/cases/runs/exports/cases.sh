# shellcheck shell=bash
. "$CASES/prelude.sh"

# A real validator accepts every shipped scenario, repro and lesson scenario, and rejects wrong
# ones.
case_scenario_schema_validates() { # slow
  python3 schemas.py scenarios
}

# A real validator accepts the traces of every protocol and event kind, and rejects wrong lines.
case_trace_schema_validates() { # slow
  python3 schemas.py traces
}

# Every span is on its node's track and ends when its fault or operation does, or is marked
# unfinished.
case_perfetto_spans() {
  exits 0,1,4 "$ORDAIN" run every_fault.json --trace t.perfetto.json
  python3 perfetto_spans.py t.perfetto.json >stdout
  holds '[(s["from_ms"], s["to_ms"]) for s in r if s["track"] == "network"][:4]
    == [(300, 400), (350, 450), (810, 850), (820, 850)]'
  holds '[(s["track"], s["name"], s["from_ms"], s["unfinished"])
    for s in r if s["track"] in ("n1", "n2", "n3")]
    == [("n2", "down", 500, False), ("n3", "paused", 620, False), ("n3", "down", 900, True)]'
  holds '{s["track"] for s in r if s["name"] not in ("partition", "down", "paused")}
    == {"c1", "c2"}'
}

# A trace gives each integer that JavaScript would round as a string too, under its JSON pointer.
case_exact_integers() {
  exits 0 "$ORDAIN" run keyword_groups.json --trace t.ndjson --format json
  holds '(big := [e
    for e in trace("t.ndjson") if e.get("fields", {}).get("prefix_hash", 0) >= 2**53])
    and all(e["exact"]["/fields/prefix_hash"] == str(e["fields"]["prefix_hash"]) for e in big)'
}

# Groups named like Mermaid's keywords get aliases, and text that Mermaid would interpret is
# escaped.
case_mermaid_keywords() {
  exits 0 "$ORDAIN" run keyword_groups.json --trace t.mmd
  grep -qx '  participant end_n1 as end.n1' t.mmd
  grep -qF 'style a#58;b#59; #35;1 #60;br> #38; #37;%{init #36;$x#36;$ é' t.mmd
  id='[a-z0-9]+_[nc][0-9]+'
  exits 1 grep -vE "^(sequenceDiagram$|  autonumber$|  participant $id as |  Note over $id(,$id)?: |  $id(->>|--x)$id: )" t.mmd
}

# No format keeps the run's events in memory. They would take 100 MB.
case_trace_is_streamed() { # slow cpu=30
  echo '{"protocol": "raft", "nodes": 5, "duration": "20s", "seed": 1,
    "clients": {"count": 5, "operations": 100000, "think": ["0ms", "20ms"]}}' >busy.json
  plain=$(python3 peak.py "$ORDAIN" run busy.json)
  for file in t.ndjson t.perfetto.json t.shiviz.log t.mmd; do
    traced=$(python3 peak.py "$ORDAIN" run busy.json --trace $file)
    test -s $file
    ((traced <= 2 * plain + 16)) || fail "$plain MB without $file, $traced MB with it"
  done
}

# A trace that cannot be written is an error after the verdict. The old file stays, and no other.
case_failed_trace_keeps_old_file() {
  mkdir out
  exits 0 "$ORDAIN" run ping/happy --trace out/t.ndjson
  cp out/t.ndjson old.ndjson
  (
    ulimit -f 64
    exits 2 "$ORDAIN" run raft --seed 7 --trace out/t.ndjson
    grep -q 't.ndjson" cannot be written: File too large' stderr
    grep -q PASSED stdout
  )
  cmp out/t.ndjson old.ndjson
  test "$(ls out)" = t.ndjson
}
