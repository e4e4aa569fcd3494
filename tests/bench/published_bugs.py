#!/usr/bin/env python3
"""Measures how many runs the default `fuzz` needs for each flaw of the protocols in published_bugs.

A missed flaw is only a figure, but the exit status is 1 if correct code does not pass.
"""
import argparse
import math
import statistics
import sys
import tempfile
from pathlib import Path

import running

SCENARIOS = Path(__file__).resolve().with_suffix("")
# Correct Redlock violates one_worker if a client is paused, which would hide its other flaws.
LEASES = ['/properties=["leases_disjoint"]']
CORRECT = {"isr": [], "epaxos": [], "abd": [], "redlock": LEASES}
SETTINGS = {
    "isr": "kip101 kip279 kip320 kip497 kafka7128",
    "epaxos": "one_ballot lost_dependency commit_unsynced not_thrifty small_quorum no_recovery",
    "abd": "no_crash_vectors no_write_back",
    "redlock": "wall_clock eager_restart blind_unlock no_elapsed",
}
FLAWS = [(protocol, name, [f"/config/flaw={name}", *CORRECT[protocol]])
         for protocol, names in SETTINGS.items() for name in names.split()]
FLAWS.append(("redlock", "paused_client", ['/properties=["one_worker"]']))
CAMPAIGNS = 5


def campaign(options, protocol, settings, seed):
    with tempfile.TemporaryDirectory() as out:
        return running.ordain(
            options.program.resolve(), "fuzz", SCENARIOS / f"{protocol}.json", "--seed", seed,
            "--runs", options.runs, "--until-failure", "--no-shrink", "--jobs", 1, "--out", out,
            "--format", "json", *(f"--set={each}" for each in settings), statuses=(0, 1, 4)).report


def runs_to_failure(report):
    # The list also has undecided runs, which show no flaw.
    violations = [each for each in report["failures"] if each["property"] != "undecided"]
    return min((each["runs_to_first"] for each in violations), default=math.inf)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path)
    parser.add_argument("--runs", type=int, default=5000, help="the most runs of a campaign")
    parser.add_argument("--seed", type=int, default=1, help="the first campaign's seed")
    parser.add_argument("--only", nargs="+", metavar="NAME", help="these flaws or protocols")
    options = parser.parse_args()
    known = {name for row in FLAWS for name in row[:2]}
    chosen = set(options.only or known)
    if not chosen <= known:
        parser.error(f"--only takes {', '.join(sorted(known))}")
    for protocol, name, settings in FLAWS:
        if chosen & {protocol, name}:
            runs = [runs_to_failure(campaign(options, protocol, settings, options.seed + i * 10**6))
                    for i in range(CAMPAIGNS)]
            found = sum(map(math.isfinite, runs))
            print(f"{protocol} {name}: found in {found} of {CAMPAIGNS} campaigns, after a median "
                  f"of {statistics.median(runs)} runs", flush=True)
    all_pass = True
    for protocol in sorted(chosen & set(CORRECT)):
        status = campaign(options, protocol, CORRECT[protocol], options.seed)["status"]
        print(f"{protocol}, correct: status {status} after at most {options.runs} runs", flush=True)
        all_pass &= status == 0
    return 0 if all_pass else 1


if __name__ == "__main__":
    sys.exit(main())
