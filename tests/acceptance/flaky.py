#!/usr/bin/env python3
"""flaky.py ORDAIN RUNS: finds each failing seed of the flaky example, and replays it ten times.

The example's delays predict one failure in 200 runs. The count must lie between a quarter of that
and two and a half times as many. With fewer than 2,000 runs, the search goes on until the first
failure, which must occur within 2,000.
"""
import json
import subprocess
import sys
import tempfile
from pathlib import Path

import running

EXAMPLE = Path(__file__).resolve().parents[2] / "tools/examples/flaky"
REPLAYS = 10
ENOUGH_RUNS = 2000


def main():
    program, runs = Path(sys.argv[1]).resolve(), int(sys.argv[2])
    failing = []
    with tempfile.TemporaryDirectory() as folder:
        def ordain(*words):
            return running.ordain(program, *words, "--format", "json", "--", "./flaky.test",
                                  statuses=[0, 1], cwd=folder).report

        subprocess.run(["go", "test", "-c", "-o", f"{folder}/flaky.test"], cwd=EXAMPLE, check=True)
        while not failing or failing[-1] < runs:
            seeds = f"{failing[-1] + 1}..{runs}" if failing else f"1..{max(runs, ENOUGH_RUNS)}"
            found = ordain("test", "--seeds", seeds, "--until-failure", "--jobs", "1")
            if not found["failures"]:
                break
            failure = found["failures"][0]
            failing.append(int(failure["seed"]))
            saved = json.loads(Path(folder, failure["repro"]).read_text())["repro"]["digest"]
            for _ in range(REPLAYS):
                replay = ordain("replay", failure["repro"])
                assert replay["recurs"] and replay["digest"] == saved, f"seed {failing[-1]} differs"
    runs = max(runs, failing[-1] if failing else ENOUGH_RUNS)
    print(f"{len(failing)} of {runs} runs failed, and each replayed {REPLAYS} times:", *failing)
    return 0 if runs / 800 <= len(failing) <= max(runs, ENOUGH_RUNS) / 80 else 1


if __name__ == "__main__":
    sys.exit(main())
