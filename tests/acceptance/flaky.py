#!/usr/bin/env python3
"""flaky.py ORDAIN RUNS: finds each failing seed of the flaky example, and replays it ten times.

The example's delays predict one failure in 200 runs. With 2,000 runs or more, the count must lie
between a quarter of that and two and a half times as many.
"""
import json
import subprocess
import sys
import tempfile
from pathlib import Path

EXAMPLE = Path(__file__).resolve().parents[2] / "tools/examples/flaky"
REPLAYS = 10


def main():
    program, runs = Path(sys.argv[1]).resolve(), int(sys.argv[2])
    failing = []
    with tempfile.TemporaryDirectory() as folder:
        def ordain(*words):
            done = subprocess.run([program, *words, "--format", "json", "--", "./flaky.test"],
                                  cwd=folder, capture_output=True, text=True, check=False)
            assert done.returncode in (0, 1), done.stdout + done.stderr
            return json.loads(done.stdout)

        subprocess.run(["go", "test", "-c", "-o", f"{folder}/flaky.test"], cwd=EXAMPLE, check=True)
        while (first := failing[-1] + 1 if failing else 1) <= runs:
            found = ordain("test", "--seeds", f"{first}..{runs}", "--until-failure", "--jobs", "1")
            if not found["failures"]:
                break
            failure = found["failures"][0]
            failing.append(int(failure["seed"]))
            saved = json.loads(Path(folder, failure["repro"]).read_text())["repro"]["digest"]
            for _ in range(REPLAYS):
                replay = ordain("replay", failure["repro"])
                assert replay["recurs"] and replay["digest"] == saved, f"seed {failing[-1]} differs"
    print(f"{len(failing)} of {runs} runs failed, and each replayed {REPLAYS} times:", *failing)
    return 0 if runs < 2000 or runs / 800 <= len(failing) <= runs / 80 else 1


if __name__ == "__main__":
    sys.exit(main())
