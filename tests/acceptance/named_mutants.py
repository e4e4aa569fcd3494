#!/usr/bin/env python3
"""`fuzz SYSTEM --mutant M` finds each bundled mutant, and `run SYSTEM` replays its token."""

import argparse
import sys
import tempfile
from collections import Counter

import running
from rotation import sample


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--part", type=int, default=1, help="try one mutant in so many")
    parser.add_argument("--jobs", default="1")
    options = parser.parse_args()

    def ordain(*words):
        done = running.ordain(options.program, *words, "--format=json")
        return done.returncode, done.report if done.stdout else {}

    def search(*words):
        with tempfile.TemporaryDirectory() as out:
            status, report = ordain("fuzz", *words, "--until-failure", "--no-shrink", "--out", out,
                                    "--jobs", options.jobs)
        if status != 1:
            return f"FAILED with status {status}"
        failure = next(each for each in report["failures"] if each["property"] != "undecided")
        violations = ordain("run", *words, "--seed", failure["seed_token"])[1].get("violations", [])
        if failure["fingerprint"] not in [each["fingerprint"] for each in violations]:
            return "FAILED to replay"
        if report["scenarios"][-1].get("mutant_scenario"):
            return "its own scenario"
        is_first = failure["scenario"] == report["scenarios"][0]["name"]
        return "the first scenario" if is_first else "a further swarm"

    counts = Counter()
    for mutant in sample(ordain("list", "mutants")[1], options.part):
        result = search(mutant["protocol"], "--mutant", mutant["name"])
        counts[result] += 1
        print(f"{mutant['protocol']} {mutant['name']}: {result}", flush=True)
    print(", ".join(f"{result}: {count}" for result, count in counts.most_common()))
    return 1 if not counts or any(result.startswith("FAILED") for result in counts) else 0


if __name__ == "__main__":
    sys.exit(main())
