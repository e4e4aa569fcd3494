#!/usr/bin/env python3
"""Compares the runs per CPU second of `fuzz SYSTEM --jobs 1` with those of a baseline program.

Both programs run the same seeds at the same time, so that other load affects them equally. The
geometric mean over the eight systems must be at least 1.1.
"""
import argparse
import os
import statistics
import subprocess
import sys

SYSTEMS = ["raft", "paxos", "2pc", "3pc", "hashing", "sharding", "mapreduce", "spark"]
LEAST_SPEEDUP = 1.1


def cpu_seconds(process):
    _, status, used = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit(f"{' '.join(process.args)} did not pass")
    return used.ru_utime + used.ru_stime


def speedup(options, system):
    words = ["fuzz", system, "--seed", "1", "--runs", options.runs, "--jobs", "1"]
    processes = [subprocess.Popen([program, *words], stdout=subprocess.DEVNULL,
                                  stderr=subprocess.DEVNULL)
                 for program in (options.program, options.baseline)]
    new, old = map(cpu_seconds, processes)
    return old / new


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("baseline")
    parser.add_argument("--runs", default="1000")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    medians = []
    for system in SYSTEMS:
        medians.append(statistics.median(speedup(options, system) for _ in range(options.rounds)))
        print(f"{system:10} {medians[-1]:.2f}", flush=True)
    mean = statistics.geometric_mean(medians)
    print(f"geometric mean: {mean:.2f} (at least {LEAST_SPEEDUP})")
    return 0 if mean >= LEAST_SPEEDUP else 1


if __name__ == "__main__":
    sys.exit(main())
