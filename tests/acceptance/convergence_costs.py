#!/usr/bin/env python3
"""Compares the CPU time of tests of a store. Usage: convergence_costs.py ORDAIN [BASELINE]

A lost key of a converging store must be found and shrunk within the time of ten passing runs. A
passing run may take 1.2 times as long as the baseline's. Each program uses its own client modules.
"""
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

import running

SERVER = Path(__file__).resolve().parents[1] / "cases/test/convergence/store.c"
REPETITIONS = 5


def cpu_seconds(ordain, is_eventual, status=0, *options):
    with tempfile.TemporaryDirectory() as folder:
        running.ordain(ordain, "new", ".", "--cluster", statuses=[0], cwd=folder)
        subprocess.run(["cc", "-w", "-pthread", SERVER, "-o", "db"], cwd=folder, check=True)
        Path(folder, "workload.py").write_text(
            "from ordain_common import RespStore\n"
            f"RespStore(['localhost:7000'], eventual={is_eventual}).run()\n")
        Path(folder, "Procfile").write_text(
            "db: ./db memory\nclient: /usr/bin/python3 workload.py\n")
        run = running.ordain(ordain, "test", "--cluster", "Procfile", "--jobs", 1, *options,
                             statuses=[status], cwd=folder)
        if status and "; shrunk" not in run.stdout:
            sys.exit(run.stdout + run.stderr)
        return run.cpu_seconds


def compare(title, limit, measured, reference):
    cost, unit = running.paired(lambda test: cpu_seconds(*test), (measured, reference),
                                REPETITIONS, statistics.median)
    print(f"{title}: {cost:.2f} s / {unit:.2f} s = {cost / unit:.2f} (at most {limit})")
    return cost <= limit * unit


def main(ordain, baseline=None):
    results = [compare("a lost key", 10, (ordain, True, 1, "--nemesis", "process-kill"),
                       (ordain, True))]
    for is_eventual in (False, True) if baseline else ():
        results.append(compare(f"a pass with eventual={is_eventual}", 1.2,
                               (ordain, is_eventual), (baseline, is_eventual)))
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main(*(Path(each).resolve() for each in sys.argv[1:])))
