#!/usr/bin/env python3
"""found_races.py ORDAIN RUNS: measures the fault `switch` on the programs of tests/servers/races.

Each race must be found, and its failure must replay ten times. Each corrected twin must pass, at no
more than four times the CPU time of plain runs. Python's, which is a loop with a lock, must also
cost at most ten times its native CPU time.
"""
import json
import sys
import tempfile
from pathlib import Path

import running

sys.dont_write_bytecode = True
sys.path.insert(1, str(Path(__file__).resolve().parents[1] / "servers"))
from races.programs import NAMES, command_of  # noqa: E402

REPLAYS = 10
LEAST_RUNS_OF_SEARCH = 300  # the rarest race fails about one run in 40


def measure(ordain, name, runs, folder):
    """Prints the program's row, and returns whether it meets the aims."""
    command = command_of(name, folder)
    if command is None:
        print(f"{name:12} has no compiler here")
        return True

    def run(status, *words, twin=()):
        return running.ordain(ordain, *words, "--format", "json", "--", *command, *twin,
                              statuses=[status], cwd=folder)

    def campaign(status, count, faults, twin=()):
        return run(status, "test", "--runs", count, "--jobs", 1, "--faults", faults, twin=twin)

    searched = max(runs, LEAST_RUNS_OF_SEARCH)
    failures = campaign(1, searched, "switch").report["failures"]
    repro = failures[0]["repro"]
    digest = json.loads(Path(folder, repro).read_text())["repro"]["digest"]
    assert all(run(0, "replay", repro).report["digest"] == digest for _ in range(REPLAYS)), name
    plain, switched = (campaign(0, runs, faults, ["fixed"]).cpu_seconds / runs
                       for faults in ("none", "switch"))
    native = min(running.ordain(*command, "fixed", cwd=folder).cpu_seconds for _ in range(REPLAYS))
    failed = sum(each["count"] for each in failures)
    print(f"{name:12} {failed:4} of {searched} fail; its twin takes "
          f"{native * 1000:.0f} ms natively, {plain * 1000:.0f} ms plainly and "
          f"{switched * 1000:.0f} ms with switches", flush=True)
    return switched <= 4 * plain and (name != "tally.py" or plain <= 10 * native)


def main():
    ordain, runs = Path(sys.argv[1]).resolve(), int(sys.argv[2])
    has_missed = False
    for name in NAMES:
        with tempfile.TemporaryDirectory() as folder:
            has_missed |= not measure(ordain, name, runs, folder)
    return int(has_missed)


if __name__ == "__main__":
    sys.exit(main())
