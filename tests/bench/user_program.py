#!/usr/bin/env python3
"""Compares the CPU time and the memory of a user's program with those of `ordain`.

Both do the same work in turn. Each figure is the median ratio of the rounds, for all processes.
"""
import argparse
import statistics
import sys
from pathlib import Path

import repeated_work

LIMIT = 1.1
ROUNDS = 5
# Each takes long enough for several samples of its memory.
COMMANDS = {
    "run": ("run raft/happy_path --seed 1 --duration 3000s --set /limits/events=100000000"
            " --set /clients/operations=1000000", 0),
    "model check": ("explore raft --crashes 1 --depth 18", 0),
    "shrink": ("shrink mutants/raft/fig8 --seed 7 --replays 20000", 0),
}


def cost(program: Path, command: str, status: int) -> repeated_work.Cost:
    repeated_work.options.program = program.resolve()
    return repeated_work.measure(command.split(), status, samples_memory=True)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    for name in ("ordain", "user_program"):
        parser.add_argument(name, type=Path)
    options = parser.parse_args()
    repeated_work.adopt_orphans()
    worst = 0.0
    for name, work in COMMANDS.items():
        rounds = [(cost(options.user_program, *work), cost(options.ordain, *work))
                  for _ in range(ROUNDS)]
        cpu = statistics.median(own.seconds / plain.seconds for own, plain in rounds)
        memory = statistics.median(own.megabytes / plain.megabytes for own, plain in rounds)
        plain = rounds[-1][1]
        print(f"{name}: CPU {cpu:.2f} of {plain.seconds:.1f} s, "
              f"memory {memory:.2f} of {plain.megabytes:.0f} MB; at most {LIMIT}")
        worst = max(worst, cpu, memory)
    return 0 if worst <= LIMIT else 1


if __name__ == "__main__":
    sys.exit(main())
