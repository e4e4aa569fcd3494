#!/usr/bin/env python3
"""Compares the CPU time of tests of a store. Usage: convergence_costs.py ORDAIN [BASELINE]

A lost key of a converging store must be found and shrunk within the time of ten passing runs. A
passing run may take 1.2 times as long as the baseline's. Each program uses its own client modules.
"""
import resource
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

SERVER = Path(__file__).resolve().parents[1] / "cases/convergence/store.c"
REPETITIONS = 5


def cpu_seconds(ordain, is_eventual, status=0, *options):
    with tempfile.TemporaryDirectory() as folder:
        for command in ([ordain, "new", ".", "--cluster"],
                        ["cc", "-w", "-pthread", SERVER, "-o", "db"]):
            subprocess.run(command, cwd=folder, check=True, capture_output=True)
        Path(folder, "workload.py").write_text(
            "from ordain_common import RespStore\n"
            f"RespStore(['localhost:7000'], eventual={is_eventual}).run()\n")
        Path(folder, "Procfile").write_text(
            "db: ./db memory\nclient: /usr/bin/python3 workload.py\n")
        before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        run = subprocess.run([ordain, "test", "--cluster", "Procfile", "--jobs", "1", *options],
                             cwd=folder, capture_output=True, text=True)
        if run.returncode != status or (status and "; shrunk" not in run.stdout):
            sys.exit(run.stdout + run.stderr)
        return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before


def compare(title, limit, measured, reference):
    pairs = [(cpu_seconds(*measured), cpu_seconds(*reference)) for _ in range(REPETITIONS)]
    cost, unit = map(statistics.median, zip(*pairs))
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
