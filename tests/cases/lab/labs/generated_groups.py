"""Checks the grouping of feedback on generated labs. Usage: generated_groups.py SEEDS

Each test is built to pass, or to break one rule. Its run grows with its number of operations.
"""
import json
import os
import random
import re
import subprocess
import sys
from pathlib import Path

BYTES = 85  # a little less than an operation writes, so that only the last one exceeds the limit

for seed in range(int(sys.argv[1])):
    rng = random.Random(seed)
    tests, by_rule = [], {}
    for number, operations in enumerate(rng.sample(range(1, 7), 5), 1):
        bounds = {"": {}, "progress": {"progress": {"ok": 99}},
                  "limits": {"limits": {"disk_bytes": BYTES * operations}}}
        rule, is_hidden = rng.choice([*bounds, "progress"]), rng.random() < 0.25
        tests.append({"name": f"t{number}", "points": 1, "scenario": "echo.json", **bounds[rule],
                      "set": [f"/clients/operations={operations}"],
                      "visibility": "hidden" if is_hidden else "visible"})
        if rule:
            by_rule.setdefault(rule, {})[number] = float("inf") if is_hidden else operations
    Path("groups.json").write_text(json.dumps({"lab": 1, "name": "groups", "tests": tests}))
    text = subprocess.run([os.environ["ORDAIN"], "grade", "groups.json", "--jobs", "1", "--bin",
                           sys.executable, "node.py", "hoard"],
                          capture_output=True, text=True, check=False).stdout
    printed = [(rule, int(number), [*map(int, re.findall(r"\d+", rest.partition("\n  also ")[2]))])
               for number, rule, rest
               in re.findall(r"\n(\d)\. t\d.*\n  rule +(\w+)((?:.+\n)+)", text)]
    expected = []
    for rule, sizes in by_rule.items():
        smallest = min(sizes, key=sizes.get)
        expected.append((rule, smallest, [number for number in sizes if number != smallest]))
    assert printed == expected, (seed, expected, text)
