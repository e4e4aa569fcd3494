"""Compares the verdicts of generated stories with a plain reading of their histories.

An unexpected result of a get is excused if a background client has invoked a write of that value
to that key. A failed cas is excused if one has invoked any write to that key.
"""
import json
import os
import random
import subprocess
import sys
from collections import Counter
from pathlib import Path

STORY_CLIENT = 2


def plain_reading(history, entry):
    end = max(i for i, event in enumerate(history) if event["process"] == STORY_CLIENT)
    result = history[end]
    written = [event["value"][1] if event["f"] == "cas" else event["value"]
               for event in history[:end]
               if event["process"] != STORY_CLIENT and event["type"] == "invoke"
               and event["key"] == result["key"] and event["f"] not in ("read", "get")]
    if result["type"] == "info":
        return "violated"
    if "cas" in entry:
        return "held" if result["type"] == "ok" else "excused" if written else "violated"
    if result["value"] == entry["expect"]:
        return "held"
    return "excused" if result["value"] in written else "violated"


seen = Counter()
for seed in range(int(sys.argv[1])):
    pick = random.Random(seed).choice
    key, value = pick(["k0", "k1", "k7"]), pick([1, 1, 2])
    last = pick([{"get": key, "expect": value}, {"cas": {key: [value, 3]}, "expect": "ok"}])
    between = pick([{"wait": "1ms"}, {"wait": "300ms"}, {"wait": "600ms"}, {"crash": "all"}])
    Path("s.json").write_text(json.dumps({
        "protocol": pick(["raft", "multi_paxos"]), "nodes": 3, "seed": seed, "duration": "3s",
        "clients": {"count": STORY_CLIENT, "operations": pick([2, 40]), "keys": 2},
        "events": [{"put": {key: 1}}, between, last | {"timeout": "500ms"}]}))
    report = json.loads(subprocess.run(
        [os.environ["ORDAIN"], "run", "s.json", "--format", "json", "--history", "h.json"],
        stdout=subprocess.PIPE).stdout)
    verdict = {0: "held", 1: "violated", 4: report["account"][-1]["outcome"]}
    expected = plain_reading(json.loads(Path("h.json").read_text()), last)
    assert verdict.get(report["status"]) == expected, (expected, Path("s.json").read_text())
    seen[expected] += 1
print(seen)
assert len(seen) == 3
