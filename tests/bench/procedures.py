#!/usr/bin/env python3
"""Compares the two-phase commit of tests/guide/bank with handlers and with procedures."""
import json
import statistics
import sys
import tempfile
from functools import partial
from pathlib import Path

sys.dont_write_bytecode = True
import running  # noqa: E402

SOURCE = Path(__file__).resolve().parents[1] / "guide/bank"
STYLES = ["handlers", "procedures"]
# The default swarm gives the two kinds of client different workloads, so these scenarios are fixed.
SCENARIOS = {
    "calm": {"nodes": 3, "clients": {"count": 2, "operations": 100}},
    "contended": {"nodes": 5, "clients": {"count": 6, "operations": 120}},
    "faulty": {"nodes": 4, "clients": {"count": 3, "operations": 60}, "network": {"loss": "5%"},
               "faults": [{"every": "2s", "crash": "any", "for": "300ms"}]},
}


def lines_of_code(name):
    lines = [line.strip() for line in (SOURCE / f"{name}.h").read_text().splitlines()]
    return sum(1 for line in lines if line and not line.startswith("//"))


def microseconds_per_operation(program, scenario, style):
    with tempfile.TemporaryDirectory() as folder:
        text = json.dumps({"name": "bank", "protocol": style, "duration": "10s", **scenario})
        Path(folder, "bank.json").write_text(text)
        run = running.ordain(program, "fuzz", "bank.json", "--runs", 500, "--jobs", 1, "--format",
                             "json", statuses=[0], cwd=folder)
    return 1e6 * run.cpu_seconds / run.report["operations"]["invoked"]


def main():
    rows = {"lines": [lines_of_code("bank") + lines_of_code(style) for style in STYLES]}
    for name, scenario in SCENARIOS.items():
        cost = partial(microseconds_per_operation, Path(sys.argv[1]).resolve(), scenario)
        rows[f"{name}, us"] = running.paired(cost, STYLES, 5, statistics.median)
    print(f"{'':14}", *(f"{style:>10}" for style in STYLES))
    for name, (handlers, procedures) in rows.items():
        print(f"{name:14} {handlers:10.0f} {procedures:10.0f} {procedures / handlers:5.2f} times")


if __name__ == "__main__":
    main()
