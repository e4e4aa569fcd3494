#!/usr/bin/env python3
"""Compares the CPU time of a passing run's text report with that of its JSON report.

Usage: report_costs.py ORDAIN BASELINE. The JSON report must not cost more than the baseline's.
"""
import json
import subprocess
import sys
import tempfile

import running
from regression import MOST_GROWTH, ROUNDS

MOST_FOR_TEXT = 1.5
CLIENTS = {"count": 3, "operations": 1000000}
SCENARIOS = [{"protocol": "raft", "nodes": 5, "clients": CLIENTS, "duration": "2000s"},
             {"protocol": "raft", "nodes": 101, "clients": CLIENTS, "duration": "100s"},
             {"protocol": "multi_paxos", "nodes": 5, "clients": CLIENTS, "duration": "2000s"},
             {"protocol": "two_phase_commit", "nodes": 5, "clients": CLIENTS, "duration": "2000s"},
             {"protocol": "ping", "nodes": 1000, "duration": "3s"}]


def compare(scenario, ordain, baseline):
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        json.dump(scenario, file)
        file.flush()

        def cpu_seconds(variant):
            program, form = variant
            return running.ordain(program, "run", file.name, "--seed", 1, "--format", form,
                                  statuses=[0], stdout=subprocess.DEVNULL).cpu_seconds

        variants = (ordain, "text"), (ordain, "json"), (baseline, "json")
        text, plain, earlier = running.paired(cpu_seconds, variants, ROUNDS, min)
    print(f"{scenario['protocol']}, {scenario['nodes']} nodes: text {text:.2f} s / "
          f"JSON {plain:.2f} s = {text / plain:.2f} (at most {MOST_FOR_TEXT}); "
          f"JSON over the baseline's {plain / earlier:.2f} (at most {MOST_GROWTH})")
    return text <= MOST_FOR_TEXT * plain and plain <= MOST_GROWTH * earlier


if __name__ == "__main__":
    sys.exit(not all([compare(scenario, *sys.argv[1:]) for scenario in SCENARIOS]))
