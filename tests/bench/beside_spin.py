#!/usr/bin/env python3
"""Model-checks two-phase commit with Ordain and with SPIN, and compares their time and memory."""
import argparse
import os
import re
import statistics
import sys
import tempfile
import time
from pathlib import Path

sys.dont_write_bytecode = True
import running  # noqa: E402

MODEL = Path(__file__).resolve().parent / "spin/two_phase.pml"
# None of these can hide a state. A single process leaves nothing to a partial-order reduction.
PAN_FLAGS = ["-O2", "-DSAFETY", "-DNOREDUCE", "-DNOFAIR", "-DNOBOUNDCHECK", "-DNOCOMP"]


def timed(*command, **options):
    start = time.monotonic()
    run = running.ordain(*command, statuses=[0], **options)
    run.elapsed = time.monotonic() - start
    return run


def counts(run):
    """Returns the states and the transitions. SPIN counts its initial state as a transition."""
    states, transitions = (int(float(re.search(rf"([\d.e+]+) {word}", run.stdout)[1]))
                           for word in ("states", "transitions"))
    if "errors:" not in run.stdout:
        return states, transitions
    if "errors: 0" not in run.stdout or re.search("too small|not completed", run.stdout):
        sys.exit(run.stdout)
    return states, transitions - 1


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="ordain_two_phase")
    parser.add_argument("--managers", type=int, choices=(8, 9), default=8)
    parser.add_argument("--rounds", type=int, default=5)
    options = parser.parse_args()
    program = Path(options.program).resolve()
    ours = {f"Ordain, --jobs {threads}": [program, options.managers, threads]
            for threads in sorted({1, len(os.sched_getaffinity(0))})}
    expected = counts(timed(*next(iter(ours.values()))))
    with tempfile.TemporaryDirectory() as folder:
        built = (timed("spin", f"-DN={options.managers}", "-a", MODEL, cwd=folder).elapsed
                 + timed("cc", *PAN_FLAGS, "-o", "pan", "pan.c", cwd=folder).elapsed)
        # The table has two to four slots for each state, so that it never grows.
        table = f"-w{expected[0].bit_length() + 1}"
        commands = {"SPIN": [Path(folder, "pan"), "-n", table], **ours}
        runs = running.paired(lambda command: timed(*command, cwd=folder), commands.values(),
                              options.rounds, list)
    if found := {counts(run) for each in runs for run in each} - {expected}:
        sys.exit(f"the counts of states and transitions differ: {found} and {expected}")

    print(f"{expected[0]:,} states and {expected[1]:,} transitions in each search")
    print(f"Generating and compiling SPIN's verifier took {built:.2f} s, which is not included.\n")
    print("| Checker | Elapsed | CPU time | Peak bytes for each state | Speed |")
    print("|---|---|---|---|---|")
    elapsed = [statistics.median(run.elapsed for run in each) for each in runs]
    for name, each, seconds in zip(commands, runs, elapsed):
        cpu = statistics.median(run.cpu_seconds for run in each)
        memory = max(run.peak_bytes for run in each) / expected[0]
        speed = elapsed[0] / seconds
        print(f"| {name} | {seconds:.2f} s | {cpu:.2f} s | {memory:.0f} | {speed:.1f} |")


if __name__ == "__main__":
    main()
