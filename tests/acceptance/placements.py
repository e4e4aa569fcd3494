#!/usr/bin/env python3
"""Runs one check of placements.sh, and prints its figures."""
import argparse
import json
import math
import statistics
import sys
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import running
from regression import keeps_costs
from rotation import sample

SCENARIOS = Path(__file__).resolve().parents[2] / "scenarios"
SYSTEMS = ["raft", "paxos", "2pc", "3pc", "hashing", "sharding", "mapreduce", "spark"]
# Its proposers can duel for ever. Released seed tokens depend on the file, so it cannot say so.
WITHOUT_LIVENESS = SCENARIOS / "paxos/red_and_blue.json"
FUZZED_RUNS = 1000
TIMED_RUNS = 10_000  # with fewer, the enumeration and the start dominate


@dataclass
class Result:
    status: int
    report: Any
    cpu: float
    peak_kb: int


@dataclass
class Checks:
    program: Path
    baseline: Path
    part: int
    folder: Path

    def call(self, *words: object) -> Result:
        run = running.ordain(self.program, *words, "--format", "json", cwd=self.folder)
        return Result(run.returncode, run.report if run.stdout else {}, run.cpu_seconds,
                      run.peak_bytes // 1024)

    def explore(self, story: object, faults: int) -> Result:
        settings = ["--set", "/liveness=false"] if story == WITHOUT_LIVENESS else []
        result = self.call("explore", story, "--faults", faults, *settings)
        if result.status != 0:
            print(f"{story}: status {result.status}: {result.report.get('reasons')}")
        return result

    def one(self) -> bool:
        stories = [path for path in sorted(SCENARIOS.glob("*/*.json"))
                   if json.loads(path.read_text()).get("events")]
        results = [self.explore(story, 1) for story in sample(stories, self.part)]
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

    def mutants_with_story(self) -> list[dict[str, str]]:
        return [mutant for mutant in self.call("list", "mutants").report
                if (SCENARIOS / mutant["protocol"] / "short_story.json").exists()]

    def mutants(self) -> bool:
        """The sample must find all that the baseline finds. It grows until a fault was needed."""
        old = replace(self, program=self.baseline)
        mutants = self.mutants_with_story()
        chosen = sample(mutants, self.part)
        results, placed, passed = [], 0, True
        for mutant in sorted(mutants, key=lambda each: each not in chosen):
            if placed and mutant not in chosen:
                break
            words = ["explore", f"{mutant['protocol']}/short_story", "--faults", 1, "--jobs", 1,
                     "--mutant", mutant["name"]]
            results.append(result := self.call(*words))
            if result.status == 1:
                placed += bool(result.report["violations"][0]["faults"])
            elif (was := old.call(*words).status) == 1 or result.status not in (0, 4):
                print(f"{mutant['name']}: status {result.status}, and {was} in the baseline")
                passed = False
        print(f"of {len(results)} mutants, the short stories find "
              f"{sum(r.status == 1 for r in results)}, {placed} of them only with a placed fault; "
              f"{sum(r.status == 4 for r in results)} are undecided; "
              f"{sum(r.cpu for r in results):.1f} CPU s")
        return passed and placed > 0

    def fuzzed_steps(self, mutant: dict[str, str]) -> float | None:
        result = self.call("fuzz", mutant["protocol"], "--mutant", mutant["name"], "--jobs", 1,
                           "--runs", FUZZED_RUNS, "--until-failure")
        return self.steps_of(result.report["failures"][0]["repro"]) if result.status == 1 else None

    def steps_of(self, repro: str) -> float:
        saved = json.loads((self.folder / repro).read_text())["repro"]
        return saved["shrunk"]["steps"] if "shrunk" in saved else math.inf

    def lengths(self) -> bool:
        """Compares the counterexamples of the mutants that both `explore` and `fuzz` find."""
        old = replace(self, program=self.baseline)
        rows, is_sound = [], True
        for mutant in self.mutants_with_story():
            name, repro = mutant["name"], f"{mutant['name']}.json"
            if self.call("explore", f"{mutant['protocol']}/short_story", "--faults", 1, "--jobs", 1,
                         "--mutant", name, "--save-repro", repro).status != 1:
                continue
            if self.call("run", repro, "--set", "/mutants=[]").report["violations"]:
                print(f"{name}: the correct protocol fails the counterexample too")
                is_sound = False
            row = (self.steps_of(repro), self.fuzzed_steps(mutant), old.fuzzed_steps(mutant))
            print(f"{name}: explore {row[0]}, fuzz {row[1]}, the baseline's fuzz {row[2]}")
            if None not in row:
                rows.append(row)
        explored, fuzzed, before = map(statistics.median, zip(*rows))
        print(f"median steps of {len(rows)} mutants: {explored:g} from explore, {fuzzed:g} from "
              f"fuzz, and {before:g} from the baseline's fuzz")
        return is_sound and explored <= 1.5 * fuzzed and fuzzed <= before

    def cost(self) -> bool:
        return keeps_costs(self.measure_cost)

    def measure_cost(self) -> dict[str, float]:
        ratios, lengths, growths = {}, [], []
        for system in SYSTEMS:
            common = [f"{system}/short_story", "--set", "/liveness=true", "--jobs", "1", "--runs"]
            varied = self.call("explore", *common, TIMED_RUNS)
            old = replace(self, program=self.baseline).call("explore", *common, TIMED_RUNS)
            plain = self.call("run", *common, varied.report["runs"], "--seed", 1)
            ratios[system] = varied.cpu / plain.cpu
            lengths.append(varied.report["events"] / plain.report["events"])
            growths.append(varied.cpu / varied.report["runs"] / (old.cpu / old.report["runs"]))
        mean, length = map(statistics.geometric_mean, (ratios.values(), lengths))
        print(", ".join(f"{system} {ratio:.2f}" for system, ratio in ratios.items()))
        print(f"a variation's CPU time over a plain run's: {mean:.2f} as a geometric mean (aim: 1)")
        print(f"it has {length:.2f} times as many events, at {mean / length:.2f} each")
        return {"a variation": statistics.geometric_mean(growths)}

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
    parser.add_argument("baseline", type=Path)
    parser.add_argument("check", choices=["one", "two", "mutants", "lengths", "cost", "memory"])
    parser.add_argument("--part", type=int, default=1, help="try one in so many inputs")
    parser.add_argument("--folder", type=Path, required=True, help="for repros")
    options = parser.parse_args()
    checks = Checks(options.program.resolve(), options.baseline.resolve(), options.part,
                    options.folder)
    return 0 if getattr(checks, options.check)() else 1


if __name__ == "__main__":
    sys.exit(main())
