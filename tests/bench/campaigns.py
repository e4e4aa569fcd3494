#!/usr/bin/env python3
"""Compares the runs that programs fuzz in a second of CPU time, for each of the eight systems."""
import argparse
import os
import statistics
import sys
import tempfile

sys.dont_write_bytecode = True
import running  # noqa: E402

SYSTEMS = ["raft", "paxos", "2pc", "3pc", "hashing", "sharding", "mapreduce", "spark"]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", nargs="+", type=os.path.abspath, metavar="ORDAIN")
    parser.add_argument("--only", action="append", help="a system, or a scenario's absolute path")
    parser.add_argument("--runs", type=int, default=1000)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    ratios = []
    with tempfile.TemporaryDirectory() as folder:
        for name in options.only or SYSTEMS:
            def rate(program):
                run = running.ordain(program, "fuzz", name, "--runs", options.runs, "--seed",
                                     options.seed, "--jobs", 1, "--format", "json", statuses=[0],
                                     cwd=folder)
                return run.report["runs"] / run.cpu_seconds
            rates = running.paired(rate, options.programs, options.rounds, statistics.median)
            ratios.append(rates[-1] / rates[0])
            print(f"{name:10}", *(f"{each:7.0f}" for each in rates), f"{ratios[-1]:5.2f} times",
                  flush=True)
    print(f"the last program is {statistics.geometric_mean(ratios):.2f} times as fast as the first")


if __name__ == "__main__":
    main()
