#!/usr/bin/env python3
"""Compares each bundled system's counts of facts, messages, timers and writes with type_counts.txt.

A difference is no verdict: the system does another amount of work, which may be intended. Read it,
and accept it with ORDAIN_REWRITE=1. That rewrites only the systems that differ.

Usage: type_counts_test.py PROGRAM
"""
import os
import sys
import tempfile
from pathlib import Path

import running

KEPT = Path(__file__).with_name("type_counts.txt")
SYSTEMS = ("raft paxos 2pc 3pc hashing sharding mapreduce spark multi_paxos pbft fast_paxos "
           "cas_paxos paxos_commit placement ping").split()
SWARMS = {"fast_paxos": "paxos/swarm_fast", "cas_paxos": "paxos/swarm_cas",
          "placement": "hashing/swarm_placement", "ping": "ping"}
# The seeds keep their settings and faults, so another schedule changes most counts only a little.
# Rare types come in bursts, for which the slack allows.
RUNS, FACTOR, SLACK = 20, 2, 100

Counts = dict[str, int]  # by "KIND NAME"


def measure(program: Path, system: str) -> Counts:
    with tempfile.TemporaryDirectory() as folder:
        report = running.ordain(program, "fuzz", SWARMS.get(system, f"{system}/swarm"), "--runs",
                                RUNS, "--strategy", "random", "--jobs", 1, "--no-shrink",
                                "--format", "json", cwd=folder).report
    return {f"{kind} {name}": count
            for kind, counts in report["counts_by_type"].items() for name, count in counts.items()}


def large_changes(old: Counts, new: Counts) -> list[str]:
    pairs = {name: (old.get(name, 0), new.get(name, 0)) for name in sorted(old | new)}
    return [f"{name}: {pair[0]} -> {pair[1]}" for name, pair in pairs.items()
            if max(pair) > FACTOR * min(pair) + SLACK]


def main() -> int:
    kept: dict[str, Counts] = {system: {} for system in SYSTEMS}
    for line in KEPT.read_text().splitlines():
        system, *name, count = line.split()
        kept[system][" ".join(name)] = int(count)
    differs = False
    for system in SYSTEMS:
        counts = measure(Path(sys.argv[1]).resolve(), system)
        changes = large_changes(kept[system], counts)
        for change in changes:
            print(system, change)
        if changes or not kept[system]:
            kept[system], differs = counts, True
    if differs and os.environ.get("ORDAIN_REWRITE") == "1":
        KEPT.write_text("".join(f"{system} {name} {count}\n" for system in SYSTEMS
                                for name, count in kept[system].items()))
    elif differs:
        print("If these changes are intended, accept them with ORDAIN_REWRITE=1.")
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
