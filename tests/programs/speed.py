#!/usr/bin/env python3
"""Prints the virtual seconds that `ordain test` simulates per CPU second, for broadcast nodes.

The CPU time is that of the whole command, with the nodes and their start. Only the 20 s in which
clients send count as virtual time, although the nodes run 10 s more before the final reads.
The figure for many runs, which share the start of the nodes, must reach the requirement.
"""
import argparse
import sys
from pathlib import Path

sys.dont_write_bytecode = True
from harness import example, ordain  # noqa: E402

VIRTUAL_SECONDS = 20
SMALL = "--node-count 3 --rate 10"
LARGE = "--node-count 25 --rate 100 --latency 100"
# The language, the cluster, the least speed, and the seeds of one command with --runs.
BENCHMARKS = [("c++", SMALL, 20, 10), ("go", SMALL, 20, 10), ("python", SMALL, 20, 10),
              ("javascript", SMALL, 20, 10), ("go", LARGE, 3, 0)]


def speed(program, node, flags, runs=1):
    done = ordain(
        program, f"test -w broadcast --time-limit {VIRTUAL_SECONDS} --no-store {flags}", node)
    assert done.returncode == 0, done.stdout
    return runs * VIRTUAL_SECONDS / done.cpu_seconds


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=lambda path: Path(path).resolve(), help="ordain")
    program = parser.parse_args().program
    too_slow = False
    for language, cluster, least, runs in BENCHMARKS:
        node = example(language, "broadcast")
        figure = speed(program, node, f"{cluster} --seed 1")
        line = f"{language} {cluster}: {figure:.1f} in one run"
        if runs:
            figure = speed(program, node, f"{cluster} --runs {runs} --jobs 1", runs)
            line += f", {figure:.1f} in {runs}"
        print(f"{line}; required: {least}", flush=True)
        too_slow |= figure < least
    return int(too_slow)


if __name__ == "__main__":
    sys.exit(main())
