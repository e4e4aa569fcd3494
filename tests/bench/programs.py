#!/usr/bin/env python3
"""Compares the CPU time that two builds of Ordain need to test programs, with and without kills."""
import argparse
import os
import shutil
import subprocess
import tempfile
from pathlib import Path

import running

ROOT = Path(__file__).resolve().parents[2]
EXAMPLES = ROOT / "tools/examples"
TESTS = {
    "C node": ["--runs", 20, "-w", "g-set", "--node-count", 1, "--rate", 20,
               "--bin", "./set_node", "atomic"],
    "C server": ["--runs", 5, "--cluster", "set.json"],
    "Python nodes": ["-w", "g-counter", "--node-count", 3, "--rate", 20, "--runs", 2,
                     "--bin", EXAMPLES / "maelstrom/python/durable_counter.py"],
    "Python server": ["--runs", 2, "--cluster", "cluster.json", "--var", "mode=correct"],
    "etcd": ["--cluster", EXAMPLES / "etcd/cluster.json"],
    "Python command": ["--runs", 20, "--", "python3", "-c", "import asyncio, json, unittest"],
    "shell command": ["--runs", 20, "--", "sh", "-c", "for i in 1 2 3; do ls -l | date; done"],
}
# The Python server does not survive a power loss, and a command cannot be restarted.
FAULTS = {"Python server": ["process-kill"], "Python command": [], "shell command": []}


def cpu_seconds(ordain, nemesis, flags, folder):
    return running.ordain(ordain, "test", "--seed", 1, "--jobs", 1, "--no-store", "--time-limit",
                          10, "--nemesis", nemesis, *flags, statuses=[0], cwd=folder).cpu_seconds


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("builds", nargs=2, type=os.path.abspath, metavar="ORDAIN")
    parser.add_argument("--only", action="append", choices=TESTS)
    parser.add_argument("--repeats", type=int, default=3, help="of which the fastest counts")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(ROOT / "tests/cases/test/durability", folder, dirs_exist_ok=True)
        for name in ("set_node", "set_cluster"):
            subprocess.run(["cc", "-w", name + ".c", "-o", name], cwd=folder, check=True)
        for name in options.only or TESTS:
            for nemesis in ["none", *FAULTS.get(name, ["power-loss"])]:
                old, new = running.paired(
                    lambda build: cpu_seconds(build, nemesis, TESTS[name], folder),
                    options.builds, options.repeats, min)
                print(f"{name:14} {nemesis:12} {old:6.2f} s {new:6.2f} s {new / old:5.2f} times",
                      flush=True)


if __name__ == "__main__":
    main()
