#!/usr/bin/env -S python3 -B
"""Saves one newly found, shrunk failure of each mutant as PROTOCOL-MUTANT.json, with its report."""
import argparse
import re
import sys
import tempfile
from pathlib import Path

import running
from rotation import sample
from seed_tokens import ROOT, candidates


def attempts(options, mutant, scratch):
    """Yields commands that may save a repro. A mutant that its swarm misses has a scenario."""
    path, *settings = next(candidates(mutant))
    yield ["fuzz", path, *(f"--set={each}" for each in settings),
           f'--set=/mutants=["{mutant["name"]}"]', "--runs", options.runs, "--seed", options.seed,
           "--jobs", "1", "--until-failure", "--shrink-replays", options.replays, "--out", scratch]
    if mutant["scenario"]:
        yield ["shrink", ROOT / mutant["scenario"], "--replays", options.replays,
               "--out", scratch / "shrunk.json"]


def save_failure(options, mutant):
    """Returns the subcommand that found the failure, or None."""
    name = f"{mutant['protocol']}-{mutant['name']}"
    with tempfile.TemporaryDirectory() as scratch:
        for words in attempts(options, mutant, Path(scratch)):
            done = running.ordain(options.ordain, *words)
            for repro in sorted(Path(scratch).glob("*.json")):
                (options.folder / f"{name}.json").write_text(repro.read_text())
                (options.folder / f"{name}.txt").write_text(done.stdout)
                return words[0]
    return None


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ordain")
    parser.add_argument("folder", type=Path, help="an existing folder")
    parser.add_argument("--part", type=int, default=1, help="try every nth mutant")
    parser.add_argument("--only", default="", help="a regular expression for PROTOCOL-MUTANT")
    parser.add_argument("--runs", default="2000")
    parser.add_argument("--replays", default="5000", help="the shrinker's budget")
    parser.add_argument("--seed", default="1")
    options = parser.parse_args()
    listed = running.ordain(options.ordain, "list", "mutants", "--format", "json", statuses=[0])
    found = []
    for mutant in sample(listed.report, options.part):
        if re.search(options.only, f"{mutant['protocol']}-{mutant['name']}"):
            found.append(save_failure(options, mutant))
            print(f"{mutant['protocol']:24} {mutant['name']:32} {found[-1]}", flush=True)
    print(f"{found.count('fuzz')} found by fuzzing, {found.count('shrink')} in their own "
          f"scenarios, {found.count(None)} not found (required: none)")
    return 0 if found and all(found) else 1


if __name__ == "__main__":
    sys.exit(main())
