#!/usr/bin/env python3
"""Fuzzes each family's default swarm with timeouts x10 and x100, and with timeouts and delays /10.

Correct protocols must pass. Of the mutants that --runs unscaled runs find, nine in ten must be
found at each scale. These campaigns get --margin times the runs, because a mutant that was found
by luck would otherwise count as lost. A mutant keeps the cluster, settings and workload of its
scenario, but not its faults or its clients' pace.
"""

import argparse
import json
import re
import sys
import tempfile
from collections import defaultdict
from fractions import Fraction
from pathlib import Path

sys.dont_write_bytecode = True
import running  # noqa: E402
from configurations import protocol_rules  # noqa: E402

ROOT = Path(__file__).resolve().parents[2]
FAMILIES = {
    "raft": ["raft"],
    "paxos": ["paxos", "fast_paxos", "cas_paxos", "multi_paxos"],
    "commit": ["two_phase_commit", "three_phase_commit", "paxos_commit"],
    "sharding": ["ring_store", "sharded_store", "placement"],
    "mapreduce": ["mapreduce"],
    "rdd": ["rdd"],
    "pbft": ["pbft"],
    "ping": ["ping"],
}
SETTINGS = {
    entry["if"]["properties"]["protocol"]["const"]: entry["then"]["properties"]["config"]
    for entry in protocol_rules()}
NANOSECONDS = {"ns": 1, "us": 10**3, "ms": 10**6, "s": 10**9, "m": 60 * 10**9, "h": 3600 * 10**9}
DEMANDS = {"demand", "within", "max_outage"}  # no protocol meets them under arbitrary faults
PACE = {"count", "operations", "think", "timeout", "attempts", "start"}


def scaled(value, factor):
    if isinstance(value, dict):
        return {key: scaled(item, factor) for key, item in value.items()}
    if isinstance(value, list):
        return [scaled(item, factor) for item in value]
    time = re.fullmatch(r"([\d.]+)(ns|us|ms|s|m|h)", str(value))
    if not time or not Fraction(time[1]):
        return value
    return f"{int(Fraction(time[1]) * NANOSECONDS[time[2]] * factor)}ns"


def scaled_config(protocol, config, factor):
    defaults = {key: row.get("default") for key, row in SETTINGS[protocol]["properties"].items()}
    times = {key: value for key, value in defaults.items() if scaled(value, 2) != value}
    return scaled(times | config, factor)


def at_scale(scenario, factor):
    out = {"name": "scaled", "swarm": "default"} | scaled(scenario, factor)
    if factor != 1:
        out["config"] = scaled_config(out["protocol"], scenario.get("config", {}), factor)
        for group in out.get("groups", {}).values():
            group["config"] = scaled_config("raft", {}, factor)
    if factor < 1:
        out["network"] = {"delay": {"uniform": scaled(["1ms", "10ms"], factor)}}
    return out


def correct_scenarios(protocol):
    yield protocol, {"protocol": protocol, "nodes": 4 if protocol in ("fast_paxos", "pbft") else 3}
    if protocol == "two_phase_commit":
        yield "replicated sites", {
            "protocol": protocol, "groups": {"site": {"count": 2, "nodes": 3}},
            "clients": {"count": 2}}


def mutant_scenarios(protocol):
    found = {}
    for path in sorted((ROOT / "scenarios/mutants" / protocol).glob("*.json")):
        own = json.loads(path.read_text())
        config, clients = own.get("config", {}), own.get("clients", {})
        if DEMANDS & config.keys() or "nodes" not in own:
            continue
        out = {key: own[key] for key in ("protocol", "nodes", "mutants", "config") if key in own}
        if clients.keys() - PACE:
            out["clients"] = {"count": 3} | {k: v for k, v in clients.items() if k not in PACE}
        found[f"{protocol} {own['mutants'][0]}"] = out
    return found.items()


def fuzz(options, program, scenario, runs):
    """Returns the exit status and a short description of the result."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "scenario.json").write_text(json.dumps(scenario))
        done = running.ordain(
            program.resolve(), "fuzz", "scenario.json", "--runs", runs, "--no-shrink",
            "--jobs", options.jobs, "--until-failure", "--format", "json", cwd=folder)
    if done.returncode not in (0, 1, 4):
        return done.returncode, f"status {done.returncode}: {done.stderr[:200]!r}"
    report = done.report
    if done.returncode == 1:
        return 1, f"{report['failures'][0]['property']} in {report['runs']}"
    return done.returncode, "passed" if done.returncode == 0 else "undecided"


def check_correct(options, name, scenario):
    passed = True
    for factor in options.scales:
        status, text = fuzz(options, options.program, at_scale(scenario, factor), options.runs)
        print(f"  correct {name} x{factor}: {text}", flush=True)
        if status != 0:
            print(f"    {json.dumps(at_scale(scenario, factor))}")
        passed &= status == 0
    return passed


def search_mutant(options, name, scenario, found):
    """Appends to found[SCALE] whether the mutant was found there; scale 1 is for --against."""
    texts = []

    def finds(label, program, factor, runs):
        status, text = fuzz(options, program, at_scale(scenario, factor), runs)
        texts.append(f"{label} {text}")
        return status == 1

    more = options.runs * options.margin
    is_found = finds("x1", options.program, 1, options.runs)
    for factor in options.scales if is_found else []:
        found[factor].append(finds(f"x{factor}", options.program, factor, more))
    if options.against and finds("other", options.against, 1, options.runs):
        found[1].append(is_found or finds("x1", options.program, 1, more))
    print(f"  {name}: {'; '.join(texts)}", flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="the ordain program")
    parser.add_argument("--against", type=Path,
                        help="another program, all of whose unscaled mutants must be found")
    parser.add_argument("--runs", type=int, default=500)
    parser.add_argument("--margin", type=int, default=4)
    parser.add_argument("--scales", type=Fraction, nargs="*", default=[10, 100, Fraction(1, 10)])
    parser.add_argument("--only", default="",
                        help="a regular expression for 'PROTOCOL MUTANT' or 'correct PROTOCOL'")
    parser.add_argument("--jobs", type=int, default=1)
    options = parser.parse_args()
    results = []
    for family, protocols in FAMILIES.items():
        found = defaultdict(list)
        for protocol in protocols:
            for name, scenario in correct_scenarios(protocol):
                if re.search(options.only, f"correct {name}"):
                    results.append(check_correct(options, name, scenario))
            for name, scenario in mutant_scenarios(protocol):
                if re.search(options.only, name):
                    search_mutant(options, name, scenario, found)
        for factor, hits in found.items():
            print(f"{family} x{factor}: {sum(hits)} of {len(hits)} mutants", flush=True)
            results.append(all(hits) if factor == 1 else 10 * sum(hits) >= 9 * len(hits))
    print(f"{sum(results)} of {len(results)} requirements hold")
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
