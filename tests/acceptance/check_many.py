#!/usr/bin/env python3
"""Compares the CPU time of one `ordain check` of many files with that of one command for each."""
import argparse
import statistics
import subprocess
import sys
from pathlib import Path

import running

ROUNDS = 15
LIMIT = 0.2


def cpu_ms(program: str, arguments: list[str]) -> float:
    """Returns the CPU time of one command, which must reach a verdict."""
    return running.ordain(program, "check", *arguments, statuses=[0, 1],
                          stdout=subprocess.DEVNULL).cpu_seconds * 1000


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("folder", type=Path)
    args = parser.parse_args()
    files = sorted(map(str, args.folder.glob("*.log")))
    if not files:
        parser.error(f"there are no logs in {args.folder}")
    worst = 0.0
    for output in ("text", "json"):
        one, each = running.paired(
            lambda sets: sum(cpu_ms(args.program, [*some, "--format", output]) for some in sets),
            ([files], [[file] for file in files]), ROUNDS, statistics.median)
        worst = max(worst, one / each)
        print(f"{output}: 1 command {one:.1f} ms, {len(files)} commands {each:.1f} ms: "
              f"ratio {one / each:.3f}, limit {LIMIT}")
    return 0 if worst <= LIMIT else 1


if __name__ == "__main__":
    sys.exit(main())
