#!/usr/bin/env python3
"""Fuzzes each mutant in its swarm, and runs each failure's seed command in an empty folder."""
import argparse
import json
import os
import re
import statistics
import sys
import tempfile
from pathlib import Path

import running

ROOT = Path(__file__).resolve().parents[2]
SCENARIOS = ROOT / "scenarios"
SWARMS = json.loads((ROOT / "tests/bench/mutants/swarms.json").read_text())


def candidates(mutant):
    """Yields the scenarios that may arm the mutant, each followed by its settings."""
    if chosen := SWARMS.get(f"{mutant['protocol']}:{mutant['name']}"):
        yield [SCENARIOS / chosen[0], *chosen[1:]]
    for path in sorted(SCENARIOS.glob("*/swarm*.json")):
        if json.loads(path.read_text())["protocol"] == mutant["protocol"]:
            yield [path]
    if mutant["scenario"]:
        yield [ROOT / mutant["scenario"]]


def failures_of(options, mutant):
    """Returns the failures of the first failing run, each with its repro's digest."""
    for path, *settings in candidates(mutant):
        settings.append(f'/mutants=["{mutant["name"]}"]')
        with tempfile.TemporaryDirectory() as folder:
            done = running.ordain(
                options.ordain, "fuzz", path, *(f"--set={each}" for each in settings),
                "--runs", options.runs, "--jobs", options.jobs, "--seed", options.seed,
                "--until-failure", "--no-shrink", "--out", folder, "--format", "json")
            if done.returncode != 2:
                return [(each, json.loads(Path(each["repro"]).read_text())["repro"].get("digest"))
                        for each in done.report["failures"]]
    return []


def reproduces(failure, digest):
    with tempfile.TemporaryDirectory() as folder:
        done = running.ordain(failure["seed_command"] + " --format json", shell=True, cwd=folder)
    if not done.stdout:
        print(done.stderr)
        return False
    run = done.report
    found = [each["property"] for each in run["violations"]] or [run["verdict"]]
    return failure["property"] in found and digest in (None, run["digest"])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ordain", type=lambda path: Path(path).resolve())
    parser.add_argument("--part", type=int, default=1, help="try every nth mutant")
    parser.add_argument("--only", default="", help="a regular expression for mutants' names")
    parser.add_argument("--runs", default="2000")
    parser.add_argument("--seed", default="1")
    parser.add_argument("--jobs", default="1")
    options = parser.parse_args()
    os.environ["PATH"] = f"{options.ordain.parent}:{os.environ['PATH']}"  # for printed commands
    listed = running.ordain(options.ordain, "list", "mutants", "--format", "json", statuses=[0])
    mutants = [each for each in listed.report
               if re.search(options.only, each["name"])][::options.part]
    found, wrong, lengths = 0, [], []
    for mutant in mutants:
        failures = failures_of(options, mutant)
        found += bool(failures)
        for failure, digest in failures:
            token = failure["seed_token"]
            print(f"{mutant['name']:32} {token}", flush=True)
            lengths += [] if token.isdigit() else [len(token)]
            wrong += [] if reproduces(failure, digest) else [failure["seed_command"]]
    print(f"found {found} of {len(mutants)} mutants; {len(lengths)} failures need a token")
    if lengths:
        print(f"characters: median {statistics.median(lengths):g}, at most {max(lengths)}")
    print(f"commands that do not reproduce: {len(wrong)} (required: none)", *wrong, sep="\n")
    return 0 if lengths and not wrong else 1


if __name__ == "__main__":
    sys.exit(main())
