#!/usr/bin/env python3
"""Runs the unedited scenarios of each release, which must still end as they expect."""
import argparse
import json
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

import running

HERE = Path(__file__).resolve().parent
# Shipped.*, Legends.* and Regressions.* run the current scenarios of these folders with their own
# seeds, and check the same expectations.
TESTED_FOLDERS = ("groups", "legends", "mapreduce", "multi_paxos", "mutants/*", "paxos",
                  "paxos_commit", "pbft", "raft", "rdd", "regressions", "ring_store",
                  "sharded_store", "three_phase_commit", "two_phase_commit")

# These show nothing without a remedy, which their report must name.
UNDECIDED = {"explore/shard_move": "/expect/blocked=true",
             "paxos/flp_adversary": "/expect/blocked=true",
             "rdd/odd_records": "filter(has_number",
             "legends/cascading_failure_repaired": "/expect/idle_faults=true"}


def released_scenarios():
    """Yields each file's name, as in "0.3/raft/happy", and its bytes."""
    for path in sorted(HERE.parent.glob("released/*/scenarios.tar.xz")):
        with tarfile.open(path) as archive:
            for member in filter(tarfile.TarInfo.isfile, archive):
                name = member.name.removeprefix("scenarios").removesuffix(".json")
                yield path.parent.name + name, archive.extractfile(member).read()


def without_wording(scenario):
    faults = [rule | {"name": ""} for rule in scenario.get("faults", [])]
    return json.dumps(scenario | {"about": "", "faults": faults})


def untested_scenarios() -> dict[str, bytes]:
    """Returns the released scenarios that equal neither an earlier one nor a tested current one."""
    seen = {without_wording(json.loads(path.read_bytes())) for folder in TESTED_FOLDERS
            for path in HERE.parents[1].glob(f"scenarios/{folder}/*.json")}
    scenarios = {}
    for name, text in released_scenarios():
        if (key := without_wording(json.loads(text))) not in seen:
            seen.add(key)
            scenarios[name] = text
    return scenarios


def ordain(text, verb, *flags):
    done = running.ordain(options.program, verb, "-", *flags, input=text.decode(),
                          stderr=subprocess.STDOUT)
    return done.returncode, " ".join(done.stdout.split())


def problem_with(name, text, remedy):
    """Returns what is wrong, or None. A scenario with a remedy misses its violation. Its report
    must then name that remedy, and the remedy must work."""
    verb = "replay" if "repro" in json.loads(text) else "run"
    if remedy is None:
        status, report = ordain(text, verb, "--quiet")
        advice = UNDECIDED.get(name.partition("/")[2])
        return None if status == 0 or (status == 4 and advice and advice in report) else report
    status, report = ordain(text, verb)
    advice = "ordain fuzz" if remedy == "fuzz" else f'"{remedy}"'
    if status != 1 or advice not in report:
        return f"missed_violations.txt requires status 1 and the advice {advice}: {report[:300]}"
    if remedy == "fuzz":
        # A mutant may violate another property first, which would end the campaign.
        scenario = json.loads(text)
        text = json.dumps(scenario | {"properties": [scenario["expect"]["violates"]]}).encode()
        status, report = ordain(text, "fuzz", "--quiet", "--seed", "1", "--runs", "2000", "--jobs",
                                "1", "--until-failure", "--no-shrink", "--out", scratch)
    else:
        status, report = ordain(text, verb, "--quiet", "--set", f'/fault_semantics="{remedy}"')
    return f"the advice does not help: {report}" if status != 0 else None


def main():
    lines = (HERE / "missed_violations.txt").read_text().splitlines()
    remedies = dict(line.split() for line in lines if line and not line.startswith("#"))
    scenarios = untested_scenarios()
    assert remedies.keys() <= scenarios.keys(), remedies.keys() - scenarios.keys()
    chosen = [name for name in scenarios if options.only in name]
    assert chosen, "no scenario was selected"
    wrong = 0
    for name in chosen:
        if (problem := problem_with(name, scenarios[name], remedies.get(name))) is not None:
            print(f"WRONG {name}: {problem}", flush=True)
            wrong += 1
    print(f"{len(chosen) - wrong} passed, {wrong} failed")
    return 1 if wrong else 0


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=lambda path: Path(path).resolve(), help="ordain")
    parser.add_argument("--only", default="", help="a part of the scenarios' names")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch:
        sys.exit(main())
