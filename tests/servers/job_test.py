#!/usr/bin/env python3
"""Compares the verdicts on generated batch jobs with those that their parameters imply.

A worker of job/batch.c is killed or paused in its first task, beyond the coordinator's timeout.
  - A job that fails without faults, or whose result then varies, is undecided.
  - With a declared result, it fails exactly if that changes, and its shrunk repro replays.
  - Otherwise it passes if no output changes, and fails if each loses a line.
  - The lines share a machine exactly if workers write files.
"""
import argparse
import collections
import itertools
import json
import random
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

import running

# The faults that expose each bug.
BUGS = {"none": [], "always_fails": [], "waits": ["kill"], "counts_twice": ["pause"],
        "forgets": ["kill", "pause"], "gives_up": ["kill", "pause"]}
SINKS = ["stdout", "file", "worker"]
NOISES = ["none", "timestamps", "retry_lines", "retry_count", "retry_file", "log_file",
          "random_result"]
LINKS = ["tcp", "tcp_and_files", "unix"]  # the last also has files


class Job(NamedTuple):
    bug: str
    sink: str
    noise: str
    link: str
    fault: str
    is_declared: bool

    def outputs(self) -> dict[str, set[str]]:
        """Returns what happens to each output that may be the result."""
        result = "-" if self.sink == "stdout" else "result"
        found: dict[str, set[str]] = {result: set()}
        if self.sink == "worker":
            found["-"] = set()  # the finished tasks
        if self.link != "tcp":
            found["parts"] = set()
        if self.fault in BUGS[self.bug]:
            found[result].add("loses")
            if self.sink == "worker" and self.bug == "forgets":
                found["-"].add("loses")
        retries = self.fault != "none" and self.bug != "waits"
        varying = {"timestamps": "-", "log_file": "log", "random_result": result}
        counting = {"retry_count": "-", "retry_file": "log"}
        if self.noise in varying:
            found.setdefault(varying[self.noise], set()).add("varies")
        if self.noise in counting:
            found.setdefault(counting[self.noise], set()).update(["loses"] if retries else [])
        if self.noise == "retry_lines" and retries and "-" in found:
            found["-"].add("gains")
        return {result: found[result]} if self.is_declared else found

    def right_verdict(self) -> str:
        changes = self.outputs().values()
        if self.bug == "always_fails" or any("varies" in each for each in changes):
            return "undecided"
        if self.bug in ("waits", "gives_up") and self.fault in BUGS[self.bug]:
            return "failed"
        if not any(changes):
            return "passed"
        is_certain = self.is_declared or all("loses" in each for each in changes)
        return "failed" if is_certain else "undecided"


def verdict(program: Path, batch: Path, job: Job, folder: Path) -> tuple[str, str]:
    def ordain(*arguments: str) -> running.Run:
        return running.ordain(program, *arguments, "--cluster", ".", "--format", "json", cwd=folder)

    folder.mkdir()
    (folder / "batch").hardlink_to(batch)
    lines = [("job", "coordinator"), ("w1", "worker"), ("w2", "worker")]
    random.Random(str(job)).shuffle(lines)
    (folder / "Procfile").write_text("".join(
        f"{name}: ./batch {role} {job.bug} {job.sink} {job.noise} {job.link}\n"
        for name, role in lines))
    settings: dict[str, object] = {"procfile": "Procfile", "ordered": False}
    if job.is_declared:
        settings["output"] = ["-" if job.sink == "stdout" else "res*"]
    (folder / "cluster.json").write_text(json.dumps(settings))
    fault = {"when": {"fact": "clients_started"}, "after": "700ms", job.fault: "w1", "for": "4s"}
    faults = [] if job.fault == "none" else [fault]
    done = ordain("test", "--jobs", "1", "--set", f"/faults={json.dumps(faults)}",
                  "--set", "/config/recovery=15s", "--set", "/duration=6s")
    result = {0: "passed", 1: "failed", 4: "undecided"}.get(done.returncode, "error")
    if result == "failed" and ordain("replay", done.report["repro"]).returncode != 0:
        result = "not reproduced"
    writes = job.link != "tcp" or job.sink == "worker"
    if result in ("passed", "failed") and done.report["shared_machine"] != writes:
        result = "on the wrong machines"
    return result, done.stdout[:1000] + done.stderr


def main(scratch: Path) -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=lambda path: Path(path).resolve(), help="ordain")
    parser.add_argument("--programs", type=int, default=15, help="how many of the 2268 to test")
    options = parser.parse_args()
    batch = scratch / "batch"
    subprocess.run(["cc", "-w", Path(__file__).parent / "job/batch.c", "-o", batch], check=True)
    jobs = [Job(*each) for each in
            itertools.product(BUGS, SINKS, NOISES, LINKS, ["none", "kill", "pause"], [False, True])]
    random.Random(1).shuffle(jobs)
    # The three verdicts take turns, so that a small sample has enough of each.
    turns = {name: itertools.count() for name in ("passed", "failed", "undecided")}
    jobs.sort(key=lambda job: next(turns[job.right_verdict()]))
    counts: collections.Counter[tuple[str, str]] = collections.Counter()
    for number, job in enumerate(jobs[:options.programs]):
        result, output = verdict(options.program, batch, job, scratch / str(number))
        if "programs cannot run here" in output:
            return 77
        counts[job.right_verdict(), result] += 1
        if result != job.right_verdict():
            print(f"{job} should be {job.right_verdict()}, and is {result}:\n{output}", flush=True)
    for (right, result), count in sorted(counts.items()):
        print(f"{count:5} should be {right}, and are {result}")
    return 0 if all(right == result for right, result in counts) else 1


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="ordain-job-") as temporary:
        sys.exit(main(Path(temporary)))
