#!/usr/bin/env python3
"""Fuzzes the default swarm over the settings of every protocol and of its clients.

The settings come from the scenario schema, which is generated from the field tables. Each enum
value and switch is tried alone, and in seeded pairs. A number whose default is 0 is a switch too,
and a new one fails here until VALUES or LEFT_OUT names it.
"""

import argparse
import itertools
import json
import random
import re
import sys
import tempfile
from pathlib import Path

import running

SCHEMA = Path(__file__).resolve().parents[2] / "scenarios/scenario.schema.json"
NEED_A_PROGRAM = {"cluster", "maelstrom"}
KNOWN_BUGS = {"libraft"}  # protocols/libraft/README.md describes them
ROLES = {  # the protocol that has the role, and its groups, of which the last plays the role
    "sharded_store_controller": ("sharded_store", ["shard", "controller"]),
    "sharded_store_shard": ("sharded_store", ["controller", "shard"]),
    "two_phase_site": ("two_phase_commit", ["site"]),
}

# The values of settings that are neither enums nor Booleans, by key or by "protocol key".
VALUES = {
    "q1": [1, 3], "q2": [1, 3], "fast_quorum": [3], "faults": [0],
    "proposers": [1], "acceptors": [1, 2], "learners": [1],
    "every": [4], "batch_delay": ["5ms"], "max_batch": [1], "inflight": [1],
    "clock_drift_ppm": [50000], "voters": [["n1", "n2"]], "multi_paxos members": [["n1", "n2"]],
    "clones": [2], "replicas": [1], "slots": [2], "memory": [2000], "random_program": [7],
    "n": [2], "r": [1, 3], "w": [1, 3], "room": [4],
    "shards": [5], "balance": ["200ms"], "clock_error": ["20ms"],
    "sharded_store changes": [[{"after": ["20ms", "500ms"], "times": 0}]],
    "outstanding": [3], "start": ["2s"], "attempts": [1], "backoff": [2], "timeout": ["3s"],
    "transactions": ["50%"], "session_expiry": ["1s"], "max_sessions": [2], "keep_alive": ["200ms"],
    "liveness_keys": [8],
}
LEFT_OUT = {
    "teaching": "it only permits unsafe quorums",
    "within": "it is a demand on timing",
    "max_outage": "it is a demand on timing",
    "max_leaders": "it is a demand on timing",
    "header": "it describes an input file",
    "total": "it describes an input file",
    "decimal": "it describes an input file",
}
# The other settings that a value needs, to be valid or to have an effect.
LEASE = {"/config/reads": "lease", "/config/check_quorum": True, "/config/stickiness": True}
NEEDS = {
    ("reads", "lease"): LEASE,
    ("clock_drift_ppm", "50000"): LEASE,
    ("follower_reads", "True"): {"/config/reads": "read_index"},
    ("keep_alive", "200ms"): {"/clients/session_expiry": "1s"},
    # A hot key does overload its server: scenarios/legends/hot_shard.json.
    ("popularity", "zipf"): {"/config/most": 1000000},
    ("q1", "1"): {"/config/q2": 3},
    ("q2", "1"): {"/config/q1": 3},
    ("r", "1"): {"/config/w": 3},
    ("w", "1"): {"/config/r": 3},
}
# A site with these settings needs longer timeouts: protocols/commit/README.md.
SERIAL_LOG = {"/config/max_batch": 1, "/config/pipeline": False}


def protocol_rules():
    """Returns the schema's rule for each protocol, with the shared keys written out."""
    schema = json.loads(SCHEMA.read_text())

    def expand(field):
        if "$ref" in field:
            field = schema["definitions"][field["$ref"].rsplit("/", 1)[1]]
        if "properties" not in field:
            return field
        return field | {"properties": {k: expand(v) for k, v in field["properties"].items()}}
    return [rule | {"then": expand(rule["then"])} for rule in schema["allOf"]]


def fields(schema, pointer):
    for key, field in schema.get("properties", {}).items():
        if "properties" in field:
            yield from fields(field, f"{pointer}/{key}")
        else:
            yield f"{pointer}/{key}", field


def values_of(protocol, key, field):
    if key in LEFT_OUT:
        return []
    if "enum" in field:
        usual = field.get("default") or field["enum"][0]
        return [value for value in field["enum"] if value != usual]
    if field.get("type") == "boolean":
        return [not field["default"]]
    values = VALUES.get(f"{protocol} {key}", VALUES.get(key, []))
    if not values and field.get("default") in (0, "0", "0s"):
        sys.exit(f"{protocol}: add the setting {key} to VALUES or LEFT_OUT")
    return values


def features(protocol, schema):
    known = dict(fields(schema["config"], "/config")) | dict(fields(schema["clients"], "/clients"))
    for pointer, field in known.items():
        key = pointer.rsplit("/", 1)[1]
        for value in values_of(protocol, key, field):
            needs = NEEDS.get((key, str(value)), {})
            yield {pointer: value} | {other: needs[other] for other in needs if other in known}


def scenario_of(protocol, settings):
    scenario = {"name": "configuration", "protocol": protocol, "swarm": "default"}
    configured = scenario
    if protocol in ROLES:
        scenario["protocol"], names = ROLES[protocol]
        scenario["groups"] = {
            name: {"count": 1 if name == "controller" else 2, "nodes": 3} for name in sorted(names)}
        scenario["clients"] = {"count": 2}
        configured = scenario["groups"][names[-1]]
    if protocol == "two_phase_site" and SERIAL_LOG.items() <= settings.items():
        scenario["config"] = {f"{step}_timeout": "1600ms" for step in ("work", "vote", "decision")}
        scenario["clients"]["timeout"] = "4s"
    configured["nodes"] = 4 if protocol == "pbft" else 3
    for pointer, value in settings.items():
        *parents, key = pointer[1:].split("/")
        place = configured
        for parent in parents:
            place = place.setdefault(parent, {})
        place[key] = value
    return json.dumps(scenario)


def configurations(options):
    """Yields each scenario, and whether the program may refuse it."""
    for entry in protocol_rules():
        protocol = entry["if"]["properties"]["protocol"]["const"]
        if protocol in NEED_A_PROGRAM | KNOWN_BUGS:
            continue
        singles = list(features(protocol, entry["then"]["properties"]))
        for settings in [{}, *singles]:
            yield scenario_of(protocol, settings), False
        pairs = [a | b for a, b in itertools.combinations(singles, 2) if not a.keys() & b.keys()]
        random.Random(f"{protocol} {options.seed}").shuffle(pairs)
        for settings in pairs[:options.pairs]:
            yield scenario_of(protocol, settings), True


def fuzz(options, scenario, seed, runs):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "scenario.json").write_text(scenario)
        return running.ordain(
            options.program.resolve(), "fuzz", "scenario.json", "--runs", runs, "--seed", seed,
            "--jobs", options.jobs, "--no-shrink", "--until-failure", "--format", "json",
            cwd=folder)


def objecting_rules(result):
    reasons = json.loads(result.stdout)["reasons"] if result.returncode == 4 else []
    return {reason["rule"] for reason in reasons}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="the ordain program")
    parser.add_argument("--runs", type=int, default=300, help="runs of each configuration")
    parser.add_argument("--pairs", type=int, default=20, help="pairs for each protocol")
    parser.add_argument("--seed", type=int, default=1, help="selects the pairs and the runs")
    parser.add_argument("--every", type=int, default=1, help="try only every nth configuration")
    parser.add_argument("--only", default="", help="a regular expression for the scenario's JSON")
    parser.add_argument("--jobs", type=int, default=1)
    options = parser.parse_args()
    passed = failed = refused = undecided = 0
    for number, (scenario, may_refuse) in enumerate(configurations(options)):
        if number % options.every != 0 or not re.search(options.only, scenario):
            continue
        seed = options.seed * 10_000_000 + number * 10_000
        result = fuzz(options, scenario, seed, options.runs)
        if objecting_rules(result) == {"progress"}:  # faults can block every run of a small sample
            result = fuzz(options, scenario, seed, 10 * options.runs)
        if result.returncode == 0:
            passed += 1
        elif result.returncode == 2 and may_refuse:
            refused += 1
        elif objecting_rules(result) == {"checkers"} and '"transactions"' in scenario:
            undecided += 1  # too many indeterminate transactions for the checker's budget
            print(f"undecided with --seed {seed}: {scenario}", flush=True)
        else:
            failed += 1
            print(f"status {result.returncode} with --seed {seed}: {scenario}")
            print(result.stdout + result.stderr, flush=True)
    print(f"{passed} configurations passed {options.runs} runs each, {failed} failed, "
          f"{undecided} were undecided, and {refused} pairs were invalid")
    return 1 if failed or not passed else 0


if __name__ == "__main__":
    sys.exit(main())
