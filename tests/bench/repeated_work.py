#!/usr/bin/env python3
"""Measures the ratios of repeated work in tests of programs, and checks them against their limits.

CPU time and memory are those of all processes, including orphans.
"""
import argparse
import contextlib
import ctypes
import json
import os
import subprocess
import sys
import tempfile
import threading
from pathlib import Path
from typing import NamedTuple

import running

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/servers"))
from check import example  # noqa: E402

PR_SET_CHILD_SUBREAPER = 36
FURTHER_RUNS = 10  # they include one boot, as every ten runs do
COUNTER = ["--bin", "/usr/bin/python3", ROOT / "tools/examples/maelstrom/python/durable_counter.py"]
COUNTER_FLAGS = "-w g-counter --node-count 3 --rate 10 --nemesis-interval 2"
options = argparse.Namespace()


class Cost(NamedTuple):
    seconds: float
    megabytes: float
    report: dict


def megabytes_below(process):
    """Returns the memory of all descendants. A shared page counts once."""
    total = 0
    try:
        for children in Path(f"/proc/{process}/task").glob("*/children"):
            total += sum(map(megabytes_below, children.read_text().split()))
        if process != "self":
            text = Path(f"/proc/{process}/smaps_rollup").read_text()
            total += int(text.split("Pss:")[1].split()[0]) / 1024
    except (OSError, IndexError):  # it has ended
        pass
    return total


def adopt_orphans():
    if ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) != 0:
        sys.exit("this process cannot adopt orphans")


def measure(arguments, status=0, samples_memory=False):
    end_of_flags = arguments.index("--") if "--" in arguments else len(arguments)
    command = [options.program, *arguments[:end_of_flags], "--format=json", "--quiet",
               *arguments[end_of_flags:]]
    samples, has_ended = [0], threading.Event()

    def sample():
        while not has_ended.wait(0.1):
            samples.append(megabytes_below("self"))

    if samples_memory:
        threading.Thread(target=sample, daemon=True).start()
    # Without pipes to read, the orphans are reaped as soon as they end.
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile("w+") as output:
        run = running.ordain(*command, with_orphans=True, cwd=folder, stdout=output, stderr=None)
        has_ended.set()
        output.seek(0)
        if run.returncode != status:
            sys.exit(f"{command}: status {run.returncode}\n{output.read()}")
        return Cost(run.cpu_seconds, max(samples), json.load(output))


def test(flags, target, status=0, samples_memory=False):
    return measure(["test", "--jobs=1", *flags.split(), *target], status, samples_memory)


def restarts():
    return [test(f"{COUNTER_FLAGS} --time-limit 20 --runs 20 --nemesis {fault}", COUNTER).seconds
            for fault in ("power-loss", "pause")]


def memory():
    flags = f"{COUNTER_FLAGS} --time-limit 4 --nemesis power-loss --runs"
    return [test(f"{flags} {runs}", COUNTER, samples_memory=True).megabytes for runs in (200, 20)]


@contextlib.contextmanager
def flaky_test():
    """Compiles the bundled flaky test, and yields the path of its program."""
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["go", "test", "-c", "-o", f"{folder}/flaky.test"],
                       cwd=ROOT / "tools/examples/flaky", check=True)
        yield f"{folder}/flaky.test"


def command_memory():
    """The command ignores the test's result, so that both campaigns pass."""
    with flaky_test() as program:
        return [test(f"--runs {runs}", ["--", "sh", "-c", f"{program}; true"],
                     samples_memory=True).megabytes for runs in (500, 100)]


def etcd():
    stale = example("etcd", "reads=serializable")
    flags = "--time-limit 6 --nemesis partition --nemesis-interval 2"
    search = test(f"{flags} --runs 20 --until-failure --no-shrink", stale, 1)
    flags += f" --seed {search.report['statistics']['seed']}"
    failing = test(f"{flags} --shrink-replays 20 --shrink-time 1h", stale, 1)
    assert failing.report["shrunk"]
    return failing.seconds, test(flags, example("etcd")).seconds


def further_run(name):
    """The cold run is `ordain run`, which boots once; `ordain test` also measures the start-up."""
    cluster = example(name)
    flags = f"--nemesis {options.nemesis}"
    with tempfile.TemporaryDirectory() as folder:
        one = test(f"{flags} --runs 1 --save-scenario {folder}/run.json", cluster)
        cold = measure(["run", f"{folder}/run.json", *cluster])
    many = test(f"{flags} --runs {1 + FURTHER_RUNS}", cluster)
    return (many.seconds - one.seconds) / FURTHER_RUNS, cold.seconds


RATIOS = {
    "restarts": (restarts, "CPU s", 3.5),
    "etcd": (etcd, "CPU s", 5),
    "zookeeper": (lambda: further_run("zookeeper"), "CPU s", 0.5),
    "postgres": (lambda: further_run("postgres"), "CPU s", 0.5),
    "memory": (memory, "MiB", 1.5),
    "command": (command_memory, "MiB", 1.2),
}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=os.path.abspath, help="ordain")
    parser.add_argument("--only", action="append", choices=RATIOS)
    parser.add_argument("--nemesis", default="none", help="the faults of ZooKeeper and PostgreSQL")
    parser.parse_args(namespace=options)
    adopt_orphans()
    failed = False
    for name in options.only or RATIOS:
        pair, unit, limit = RATIOS[name]
        cost, base = pair()
        print(f"{name:10} {cost:7.2f} over {base:7.2f} {unit:5} = {cost / base:.2f}; "
              f"allowed: {limit}", flush=True)
        failed |= cost / base > limit
    return failed


if __name__ == "__main__":
    sys.exit(main())
