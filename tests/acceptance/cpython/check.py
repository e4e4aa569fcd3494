#!/usr/bin/env python3
"""Runs the offline parts of CPython's own tests as a node, and compares the failures with a list.

The tests never run outside the runner. Debian has them in libpython3.11-testsuite.
"""
import argparse
import collections
import fnmatch
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import running

HERE = Path(__file__).resolve().parent
MODULES = [f"test_{name}" for name in """
    time sched thread threading threading_local threadsignals queue signal os posix fileio fcntl
    shutil tempfile glob mmap subprocess fork1 wait3 wait4 select poll epoll selectors socket
    asyncio.test_streams asyncio.test_subprocess asyncio.test_unix_events
    asyncio.test_sock_lowlevel asyncio.test_server asyncio.test_sendfile""".split()]
LEAST_SHARE = 0.98


def run_node(options, module, first):
    """Returns the node's reports, each as outcome, test and detail, and Ordain's output."""
    command = [options.python, str(HERE / "node.py"), module, str(first), options.only]
    cluster = {
        "servers": {"python": {"command": command, "env": {"ORDAIN_CHILD_CRASHES": "allow"},
                               "ready": {"log": "@started"}}},
        "clients": {"count": 1, "command": ["cat"]},
        "check": {"model": "cas-register"}, "time_limit": "600s"}
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "cluster.json").write_text(json.dumps(cluster))
        done = running.ordain(options.ordain.resolve(), "test", "--cluster", "cluster.json",
                              "--no-shrink", "--jobs", "1", cwd=folder, stderr=subprocess.STDOUT)
        logs = Path(folder).glob("store/latest/node-logs/python1*")
        text = "".join(log.read_text(errors="replace") for log in logs)
    return re.findall(r"@(started|passed|failed|skipped|finished) (\S+) ?(.*)", text), done.stdout


def run_module(options, module):
    """Returns each test's outcome and detail. A new node follows a test that ends one."""
    results, first = {}, 0
    while True:
        reports, output = run_node(options, module, first)
        if not any(report[0] in ("started", "finished") for report in reports):
            sys.exit(f"{module} did not start:\n{output}")
        for outcome, test, detail in reports:
            if outcome == "finished":
                return results
            if outcome == "started":
                first = max(first, int(detail)) + 1
                outcome, detail = "failed", "it did not end: " + " ".join(output.split())[:500]
            results[test.removeprefix("test.")] = outcome, detail


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ordain", type=Path)
    parser.add_argument("modules", nargs="*", default=MODULES)
    parser.add_argument("--python", default="/usr/bin/python3")
    parser.add_argument("--only", default=".", help="a regular expression for the tests' names")
    parser.add_argument("--part", type=int, default=1, help="run one module in so many")
    parser.add_argument("--verbose", action="store_true", help="list all tests that do not pass")
    options = parser.parse_args()
    lines = (HERE / "expected_failures.txt").read_text().splitlines()
    expected = [line for line in lines if line and not line.startswith("#")]
    count = collections.Counter()
    for module in options.modules[::options.part]:
        for test, (outcome, detail) in run_module(options, module).items():
            is_new = outcome == "failed" and not any(fnmatch.fnmatch(test, it) for it in expected)
            count.update({outcome: 1, "unexpected": int(is_new)})
            if is_new or (options.verbose and outcome != "passed"):
                print(f"{'FAILED' if is_new else outcome} {test}: {detail}", flush=True)
    share = count["passed"] / max(count["passed"] + count["failed"], 1)
    print(f"{count['passed']} passed ({share:.1%}), {count['failed']} failed "
          f"({count['unexpected']} unexpectedly); {count['skipped']} skipped themselves")
    return int(count["unexpected"] > 0 or share < LEAST_SHARE)


if __name__ == "__main__":
    sys.exit(main())
