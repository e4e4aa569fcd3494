#!/usr/bin/env python3
"""Runs one check of placements.sh, and prints its figures."""
import argparse
import json
import os
import statistics
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import Any

SCENARIOS = Path(__file__).resolve().parents[2] / "scenarios"
SYSTEMS = ["raft", "paxos", "2pc", "3pc", "hashing", "sharding", "mapreduce", "spark"]
# Its proposers can duel for ever. Released seed tokens depend on the file, so it cannot say so.
WITHOUT_LIVENESS = SCENARIOS / "paxos/red_and_blue.json"


@dataclass
class Result:
    status: int
    report: Any
    cpu: float
    peak_kb: int


@dataclass
class Checks:
    program: Path
    part: int
    folder: Path

    def call(self, *words: object) -> Result:
        command = [str(word) for word in (self.program, *words, "--format", "json")]
        with subprocess.Popen(command, cwd=self.folder, stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL) as process:
            assert process.stdout
            text = process.stdout.read()
            _, status, usage = os.wait4(process.pid, 0)
        return Result(os.waitstatus_to_exitcode(status), json.loads(text or "{}"),
                      usage.ru_utime + usage.ru_stime, usage.ru_maxrss)

    def explore(self, story: object, faults: int) -> Result:
        settings = ["--set", "/liveness=false"] if story == WITHOUT_LIVENESS else []
        result = self.call("explore", story, "--faults", faults, *settings)
        if result.status != 0:
            print(f"{story}: status {result.status}: {result.report.get('reasons')}")
        return result

    def one(self) -> bool:
        stories = [path for path in sorted(SCENARIOS.glob("*/*.json"))
                   if json.loads(path.read_text()).get("events")]
        results = [self.explore(story, 1) for story in stories[::self.part]]
        print(f"{len(results)} stories, {sum(r.report.get('runs', 0) for r in results)} "
              f"placements, {sum(r.cpu for r in results):.1f} CPU s")
        return all(result.status == 0 for result in results)

    def two(self) -> bool:
        passed = True
        for system in SYSTEMS[1::self.part] if self.part > 1 else SYSTEMS:
            result = self.explore(f"{system}/short_story", 2)
            tried = [str(level["tried"]) for level in result.report.get("placements", [])]
            print(f"{system}: {' and '.join(tried)} placements, {result.cpu:.1f} CPU s")
            passed &= result.status == 0
        return passed

    def mutants(self) -> bool:
        mutants = self.call("list", "mutants").report[::self.part]
        results = []
        for mutant in mutants:
            story = SCENARIOS / mutant["protocol"] / "short_story.json"
            if story.exists():
                results.append(self.call("explore", story, "--faults", 1, "--jobs", 1,
                                         "--mutant", mutant["name"]))
                if results[-1].status not in (0, 1, 4):
                    print(f"{mutant['name']}: status {results[-1].status}")
        found = [r.report["violations"][0] for r in results if r.status == 1]
        placed = sum(bool(violation["faults"]) for violation in found)
        print(f"{len(results)} of {len(mutants)} mutants have a short story, which finds "
              f"{len(found)}, {placed} of them only with a placed fault; "
              f"{sum(r.status == 4 for r in results)} are undecided; "
              f"{sum(r.cpu for r in results):.1f} CPU s")
        return (placed > 0 or self.part > 1) and all(r.status in (0, 1, 4) for r in results)

    def cost(self) -> bool:
        """Compares the time for each event, because a fault lengthens its run."""
        ratios, lengths = {}, []
        runs = 10_000  # with fewer, the enumeration and the start dominate
        for system in SYSTEMS:
            common = [f"{system}/short_story", "--set", "/liveness=true", "--jobs", "1"]
            varied = self.call("explore", *common, "--runs", runs)
            plain = self.call("run", *common, "--runs", varied.report["runs"], "--seed", 1)
            ratios[system] = varied.cpu / plain.cpu
            lengths.append(varied.report["events"] / plain.report["events"])
        mean = statistics.geometric_mean(ratios.values())
        print(", ".join(f"{system} {ratio:.2f}" for system, ratio in ratios.items()))
        print(f"CPU time of `explore` over that of `run --runs`: {mean:.2f} as a geometric mean")
        length = statistics.geometric_mean(lengths)
        print(f"its runs have {length:.2f} times as many events, at {mean / length:.2f} each")
        return mean <= length

    def memory(self) -> bool:
        counts = [3000, max(150_000 // self.part, 9000)]
        few, many = (self.call("explore", "paxos/short_story", "--runs", runs, "--jobs", 1)
                     for runs in counts)
        for result in few, many:
            print(f"{result.report['runs']} variations: {result.peak_kb // 1024} MB at the peak")
        return many.report["runs"] == counts[1] and many.peak_kb <= few.peak_kb * 1.1


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path)
    parser.add_argument("check", choices=["one", "two", "mutants", "cost", "memory"])
    parser.add_argument("--part", type=int, default=1, help="try one in so many inputs")
    parser.add_argument("--folder", type=Path, required=True, help="for repros")
    options = parser.parse_args()
    checks = Checks(options.program.resolve(), options.part, options.folder)
    return 0 if getattr(checks, options.check)() else 1


if __name__ == "__main__":
    sys.exit(main())
