#!/usr/bin/env python3
"""Measures how often the shipped scenarios hit the probes that their "reach" requires.

A campaign of 200 runs must hit each of them. At the lowest accepted rate, 3%, about one such
campaign in 400 misses a probe. A scenario gets more runs only while one of its rates is in doubt.
"""

import argparse
import json
import math
import re
import sys
import tempfile
from pathlib import Path

import running

SCENARIOS = Path(__file__).resolve().parents[2] / "scenarios"
LOWEST_RATE = 0.03


def measure(options, path, probes):
    runs, hits = 0, dict.fromkeys(probes, 0)
    while runs < options.runs:
        more = min(max(runs, 50), 200)
        with tempfile.TemporaryDirectory() as folder:
            found = running.ordain(
                Path(options.program).resolve(), "fuzz", path, "--runs", more, "--seed", runs + 1,
                "--jobs", options.jobs, "--no-shrink", "--format", "json",
                cwd=folder, stderr=None).report["probes"]
        runs += more
        hits = {name: count + found.get(name, 0) for name, count in hits.items()}
        expected = runs * LOWEST_RATE
        if all(abs(count - expected) > 2.5 * math.sqrt(expected) for count in hits.values()):
            break
    return runs, hits


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--runs", type=int, default=2000, help="the most for one scenario")
    parser.add_argument("--jobs", default="1")
    parser.add_argument("--only", default="", help="a regular expression for the paths")
    options = parser.parse_args()
    failed = False
    for path in sorted(SCENARIOS.glob("*/**/*.json")):
        name, text = str(path.relative_to(SCENARIOS)), path.read_text()
        if '"reach"' not in text or not re.search(options.only, name):
            continue
        runs, hits = measure(options, path, json.loads(text)["reach"])
        rarest = sorted(hits, key=hits.get)
        rare = [probe for probe in rarest if hits[probe] < runs * LOWEST_RATE]
        failed = failed or bool(rare)
        counts = ", ".join(f"{probe} {hits[probe]}" for probe in rarest[:len(rare) + 1])
        print(f"{'TOO RARE' if rare else 'ok':8} {name}, {runs} runs: {counts}", flush=True)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
