#!/usr/bin/env python3
"""Compares the CPU time of `fuzz SYSTEM --jobs 1` with that of a baseline program.

Both programs run the same seeds at the same time, so that other load affects them equally. The
geometric mean over the eight systems must not regress, nor may a campaign whose clients contend for
one key.
"""
import argparse
import collections
import json
import pathlib
import statistics
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor

import running
from regression import MOST_GROWTH, keeps_costs

SYSTEMS = ["raft", "paxos", "2pc", "3pc", "hashing", "sharding", "mapreduce", "spark"]
PLOTS = 45
MOST_GROWTH_OF_STORIES = 1.1
HOT_KEY = {"protocol": "raft", "nodes": 3, "swarm": "default",
           "clients": {"count": 4, "keys": 1, "reads": "80%", "timeout": "50ms",
                       "think": ["0ms", "30ms"], "operations": 1000}}


def growth(options, words):
    def cpu_seconds(program):
        return running.ordain(program, *words, "--seed", 1, "--runs", options.runs, "--jobs", 1,
                              statuses=[0, 1, 4] if options.stories else [0],
                              stdout=subprocess.DEVNULL).cpu_seconds

    with ThreadPoolExecutor(2) as pool:
        new, old = pool.map(cpu_seconds, (options.program, options.baseline))
    return new / old


def story_campaigns(baseline, folder):
    """Returns each protocol's commands. A story passes with its own seed, but maybe no other."""
    sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "stories"))
    from recording import text_of
    from stories_test import stories_of
    out = collections.defaultdict(list)
    for plot in range(PLOTS):
        runs = (run for _, run, _ in stories_of(baseline, plot, folder))
        if story := next((run.story for run in runs if run.verdict == "pass"), None):
            path = folder / f"{plot}.json"
            path.write_text(text_of(story), encoding="utf-8")
            out[story["protocol"]].append(["run", str(path)])
    return out


def hot_key_growth(options, folder):
    path = folder / "hot_key.json"
    path.write_text(json.dumps(HOT_KEY), encoding="utf-8")
    ratio = growth(options, ["fuzz", str(path)])
    print(f"one hot key {ratio:.2f}")
    return ratio


def measure(options, campaigns, folder):
    ratios = {system: statistics.geometric_mean(growth(options, words) for words in commands)
              for system, commands in campaigns.items()}
    print(", ".join(f"{system} {ratio:.2f}" for system, ratio in ratios.items()))
    out = {"the geometric mean": statistics.geometric_mean(ratios.values())}
    if not options.stories:
        out["one hot key"] = hot_key_growth(options, folder)
    return out


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("baseline")
    parser.add_argument("--runs", default="1000")
    parser.add_argument("--stories", action="store_true", help="run generated stories instead")
    options = parser.parse_args()
    campaigns, most = {system: [["fuzz", system]] for system in SYSTEMS}, MOST_GROWTH
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        if options.stories:
            campaigns = story_campaigns(options.baseline, folder)
            most = MOST_GROWTH_OF_STORIES
        return 0 if keeps_costs(lambda: measure(options, campaigns, folder), most) else 1


if __name__ == "__main__":
    sys.exit(main())
