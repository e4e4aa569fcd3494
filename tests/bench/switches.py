#!/usr/bin/env python3
"""Counts the context switches of all processes for each operation, and fails above a limit.

A stop of a program costs two. Other load on the machine adds some."""
import argparse
import re
import sys
from pathlib import Path

import running

ROOT = Path(__file__).resolve().parents[2]
TESTS = {
    "asyncio": (14, ["-w", "unique-ids", "--node-count", 1, "--time-limit", 15, "--rate", 100,
                     "--bin", "/usr/bin/python3", ROOT / "tests/bench/asyncio_ids.py"]),
    "etcd": (350, ["--cluster", ROOT / "tools/examples/etcd", "--time-limit", 6,
                   "--nemesis", "partition", "--nemesis-interval", 2]),
}


def switches_per_operation(ordain, flags):
    run = running.ordain(ordain, "test", "--no-store", *flags, statuses=[0])
    return run.context_switches / int(re.search(r"operations +(\d+) invoked", run.stdout)[1])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ordain")
    parser.add_argument("--repeats", type=int, default=2,
                        help="of which the lowest counts; the first may have to fetch etcd")
    options = parser.parse_args()
    failed = False
    for name, (limit, flags) in TESTS.items():
        count = min(switches_per_operation(options.ordain, flags) for _ in range(options.repeats))
        print(f"{name:8} {count:6.1f} context switches for an operation, of at most {limit}")
        failed |= count > limit
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
