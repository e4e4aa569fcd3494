"""Checks for sampled kills that shrinking keeps the bug. Usage: oracle.py ORDAIN SEEDS

The last lost number of a history identifies the bug of store.c, by being even or odd.
"""
import json
import re
import subprocess
import sys
from pathlib import Path


def ordain(*words):
    done = subprocess.run([sys.argv[1], *words, "--cluster", "cluster.json", "--format", "json"],
                          capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1), done.stdout + done.stderr
    return json.loads(done.stdout)


def last_lost(repro):
    ordain("replay", repro, "--history", "history.edn")
    values = re.findall(r":type :ok,.*:value (\d+|\[.*?\])", Path("history.edn").read_text())
    return max(map(int, set(values[:-1]) - set(values[-1].strip("[]").split())))


bugs, changed = [], []
for seed in range(1, int(sys.argv[2]) + 1):
    repro = ordain("test", "--nemesis", "process-kill", "--seed", str(seed), "--no-shrink",
                   "--no-store", "--out", f"found{seed}").get("repro")
    if not repro:
        continue
    report = ordain("shrink", repro, "--out", f"small{seed}.json", "--replays", "16")
    before, after = last_lost(repro), last_lost(report["repro"])
    bugs.append(before % 2)
    if before % 2 != after % 2:
        changed.append(seed)
    remark = report["counterexample"].get("original_loss", "")
    if (f"another operation: add {before}." in remark) != (before != after):
        sys.exit(f"seed {seed}: {before} became {after}, but the remark is '{remark}'")
print(f"{len(bugs)} failures; the bug has changed with the seeds {changed}")
assert set(bugs) == {0, 1} and not changed
