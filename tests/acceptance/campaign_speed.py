#!/usr/bin/env python3
"""Compares the CPU time of `fuzz SYSTEM --jobs 1` with that of a baseline program.

Both programs run the same seeds at the same time, so that other load affects them equally. The
geometric mean over the eight systems must not regress.
"""
import argparse
import os
import statistics
import subprocess
import sys

from regression import keeps_costs

SYSTEMS = ["raft", "paxos", "2pc", "3pc", "hashing", "sharding", "mapreduce", "spark"]


def cpu_seconds(process):
    _, status, used = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit(f"{' '.join(process.args)} did not pass")
    return used.ru_utime + used.ru_stime


def growth(options, system):
    words = ["fuzz", system, "--seed", "1", "--runs", options.runs, "--jobs", "1"]
    processes = [subprocess.Popen([program, *words], stdout=subprocess.DEVNULL,
                                  stderr=subprocess.DEVNULL)
                 for program in (options.program, options.baseline)]
    new, old = map(cpu_seconds, processes)
    return new / old


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("baseline")
    parser.add_argument("--runs", default="1000")
    options = parser.parse_args()

    def measure():
        ratios = {system: growth(options, system) for system in SYSTEMS}
        print(", ".join(f"{system} {ratio:.2f}" for system, ratio in ratios.items()))
        return {"the geometric mean": statistics.geometric_mean(ratios.values())}

    return 0 if keeps_costs(measure) else 1


if __name__ == "__main__":
    sys.exit(main())
