"""Pairs the spans of a trace by the rules of Perfetto's JSON importer, and prints them as JSON."""
import json
import sys

with open(sys.argv[1]) as file:
    events = json.load(file)["traceEvents"]
processes = {e["pid"]: e["args"]["name"] for e in events if e["name"] == "process_name"}
begun, spans = {}, []
for event in sorted((e for e in events if e["ph"] in ("b", "e")), key=lambda e: e["ts"]):
    assert "id" not in event, f"on a global track: {event}"
    key = event["pid"], event["cat"], event["id2"]["local"], event["name"]
    if event["ph"] == "b":
        assert begun.setdefault(key, event) is event, f"begun twice: {event}"
        continue
    assert key in begun, f"ends nothing: {event}"
    spans.append({"track": processes[event["pid"]], "name": event["name"].split()[0],
                  "from_ms": begun.pop(key)["ts"] / 1000, "to_ms": event["ts"] / 1000,
                  "unfinished": "unfinished" in event.get("args", {})})
assert not begun, f"never ended: {list(begun)}"
print(json.dumps(spans))
