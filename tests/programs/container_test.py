#!/usr/bin/env python3
"""Requires equal results inside and outside Docker's default seccomp profile.

usage: container_test.py ORDAIN PART...
"""
import json
import os
import sys
from pathlib import Path

import running
from harness import EXAMPLES, HERE, example, scratch

ORDAIN = Path(sys.argv[1]).resolve()
INSIDE = [sys.executable, HERE / "in_container.py"]
TEST = ["test", "--no-store", "--no-shrink"]


def report(host, words):
    return running.ordain(*host, ORDAIN, words[0], "--format", "json", *words[1:], statuses=[0],
                          skip=None if host else running.skip, cwd=scratch.name).report


def same_digests(words, hosts=(INSIDE,)):
    digests = [report(host, TEST + words)["digest"] for host in ([], *hosts)]
    assert len(set(digests)) == 1, digests


def maelstrom():
    flags = "-w g-counter --node-count 2 --time-limit 3 --nemesis power-loss,partition --bin"
    same_digests(flags.split() + example("python", "durable_counter"))


def hosts():
    longer_path = ["env", "PATH=/missing/a:/missing/b:" + os.environ["PATH"]]
    others = [INSIDE, longer_path]
    limited = [*INSIDE, "sh", "-c", 'ulimit -v 2000000 && exec "$@"', "sh"]
    # The sanitizers cannot start under such a limit.
    if running.ordain(*limited, ORDAIN, "--version").returncode == 0:
        others.append(limited)
    flags = "-w echo --node-count 1 --time-limit 1 --verify --bin".split()
    same_digests([*flags, sys.executable, HERE / "host_traces.py", EXAMPLES / "python/echo.py"],
                 others)


def cluster():
    running.ordain(ORDAIN, "new", "--cluster", "new", "--quiet", statuses=[0], cwd=scratch.name)
    same_digests(["--cluster", "new", "--time-limit", "3"])


def lab():
    sys.path.append(str(HERE.parent / "labs"))
    from submissions import Submission
    folder = Submission(ORDAIN, "at-most-once", "python").solve().folder
    node = ["--bin", sys.executable, folder / "node.py"]
    grade = ["grade", folder, "--part", "basic", "--jobs", "1"]
    outside = report([], grade + node)
    inside = report(INSIDE, [*grade, "--submission", folder])  # which also traces a build
    assert inside["tests"] == outside["tests"] and inside["score"] > 0, (outside, inside)
    # A grade has no digest, so one of its scenarios runs again.
    scenario = json.loads((folder / "lab.json").read_text())["tests"][0]["scenario"]
    run = ["run", folder / scenario, "--seed", "1", *node]
    assert report([], run)["digest"] == report(INSIDE, run)["digest"]


for part in sys.argv[2:]:
    {"maelstrom": maelstrom, "hosts": hosts, "cluster": cluster, "lab": lab}[part]()
