#!/usr/bin/env python3
"""Compares the verdicts on generated batch jobs with those that their parameters imply.

A worker of job/batch.c is killed or paused in its first task, beyond the coordinator's timeout.
  - A job that fails without faults, or whose result then varies, is undecided.
  - Otherwise it fails if the fault exposes its bug, and its shrunk repro replays.
  - A job is never accused because of its logs, and they do not matter once its output is declared.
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

# The faults that expose each bug.
BUGS = {"none": [], "always_fails": [], "waits": ["kill"], "counts_twice": ["pause"],
        "forgets": ["kill", "pause"], "gives_up": ["kill", "pause"]}
SINKS = ["stdout", "file", "worker"]
NOISES = ["none", "timestamps", "retry_lines", "retry_count", "log_file", "random_result"]


class Job(NamedTuple):
    bug: str
    sink: str
    noise: str
    fault: str
    is_declared: bool

    def right_verdict(self) -> str:
        needs_stdout = self.sink == "stdout" or (self.sink == "worker" and not self.is_declared)
        varies = {"random_result": True, "timestamps": needs_stdout,
                  "log_file": not self.is_declared}
        if self.bug == "always_fails" or varies.get(self.noise):
            return "undecided"
        if self.fault in BUGS[self.bug]:
            # The standard output might be a log, and a worker's file an intermediate one.
            is_unclear = self.bug in ("counts_twice", "forgets") and self.sink != "file"
            return "undecided" if is_unclear and not self.is_declared else "failed"
        retries = self.fault != "none" and self.bug != "waits"
        if self.noise.startswith("retry") and retries and needs_stdout:
            return "failed" if self.is_declared else "undecided"
        if self.noise == "retry_count" and retries and not self.is_declared:
            return "undecided"
        return "passed"


def verdict(program: Path, batch: Path, job: Job, folder: Path) -> tuple[str, str]:
    def ordain(*arguments: str) -> "subprocess.CompletedProcess[str]":
        return subprocess.run([program, *arguments, "--cluster", ".", "--format", "json"],
                              cwd=folder, capture_output=True, text=True, check=False)

    folder.mkdir()
    (folder / "batch").hardlink_to(batch)
    lines = [("job", "coordinator"), ("w1", "worker"), ("w2", "worker")]
    random.Random(str(job)).shuffle(lines)
    (folder / "Procfile").write_text("".join(
        f"{name}: ./batch {role} {job.bug} {job.sink} {job.noise}\n" for name, role in lines))
    settings: dict[str, object] = {"procfile": "Procfile", "ordered": False}
    if job.is_declared:
        settings["output"] = ["-" if job.sink == "stdout" else "res*"]
    (folder / "cluster.json").write_text(json.dumps(settings))
    faults = [] if job.fault == "none" else [{"at": "800ms", job.fault: "w1", "for": "4s"}]
    done = ordain("test", "--jobs", "1", "--set", f"/faults={json.dumps(faults)}",
                  "--set", "/config/recovery=15s", "--set", "/duration=5s")
    result = {0: "passed", 1: "failed", 4: "undecided"}.get(done.returncode, "error")
    if result == "failed" and ordain("replay", json.loads(done.stdout)["repro"]).returncode != 0:
        result = "not reproduced"
    return result, done.stdout[:1000] + done.stderr


def main(scratch: Path) -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=lambda path: Path(path).resolve(), help="ordain")
    parser.add_argument("--programs", type=int, default=15, help="how many of the 648 to test")
    options = parser.parse_args()
    batch = scratch / "batch"
    subprocess.run(["cc", "-w", Path(__file__).parent / "job/batch.c", "-o", batch], check=True)
    jobs = [Job(*each) for each in
            itertools.product(BUGS, SINKS, NOISES, ["none", "kill", "pause"], [False, True])]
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
