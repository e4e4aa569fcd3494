#!/usr/bin/env python3
"""Sends each kind of result through every subject, subcommand and output, which must all agree:
agreement_test.py ORDAIN LIBRARY_VERDICTS bin|cluster|protocol|manual [BEHAVIOUR...]"""
import json
import os
import re
import shutil
import subprocess
import sys
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import running
from harness import HERE, scratch, tool

ORDAIN, LIBRARY = (str(Path(word).resolve()) for word in sys.argv[1:3])
SUBJECT = sys.argv[3]
WORDS = {0: "PASSED", 1: "FAILED", 3: "NONDETERMINISTIC", 4: "UNDECIDED"}
KILL = '/faults=[{"at": "2s", "kill": "all", "for": "100ms"}]'
DAMAGE = ('/faults=[{"at": "1s", "kill": "all", "for": "10ms",'
          ' "damage": {"kind": "flip", "file": "*.wal"}}]')
INVARIANT = ['/config/facts={"counted": {"total": "integer"}}',
             '/config/invariants={"undecided": {"fact": "counted", "one": "total"}}']
# A cluster that stops working otherwise fails before the rules about its history apply.
UNJUDGED = ['/properties=["-recovers"]'] if SUBJECT == "cluster" else []
IDS = ["/clients/workload=unique-ids", "/config/counter=true"]
VIOLATION = ["/protocol=two_phase_commit", '/mutants=["tp.timeout_means_yes"]',
             "/clients/audits=0", "/clients/operations=40", "/network/loss=30%", "/duration=20s"]
EXPLORE = "--operations 1 --timeouts 2 --set /nodes=2".split()
RAFT = {"name": "raft", "protocol": "raft", "nodes": 3, "seed": 1, "duration": "1s",
        "clients": {"count": 1, "operations": 5}}


@dataclass
class Behaviour:
    status: int
    rules: dict[str, str]  # the first reason for each subject that can behave so; "" if none
    mode: str = "correct"  # of counter.c
    settings: list[str] = field(default_factory=list)
    seconds: int = 2
    differs: dict[str, int | None] = field(default_factory=dict)  # by path; None: not run
    runs: int = 2  # of a protocol's campaigns


def programs(rule: str) -> dict[str, str]:
    return {"bin": rule, "cluster": rule}


def everywhere(rule: str) -> dict[str, str]:
    return {**programs(rule), "protocol": rule}


# `explore` reads neither timed faults nor the limits of runs.
TIMED: dict[str, int | None] = {"explore": None}
ONLY_CAMPAIGNS = {**TIMED, "run": 0, "run --state": 0, "replay": 0, "api::run": 0}
# A file of --history has only the operations, and no faults, crashes or facts.
BEYOND_HISTORY: dict[str, int | None] = {"check FILE": None}
# --expect-pass and `grade` replace the scenario's expectation.
EXPECTS = {**BEYOND_HISTORY, "replay": 0, "grade": 0}
# A lab makes progress and its limits part of the task.
COSTS_POINTS = {**BEYOND_HISTORY, "grade": 1}
BEHAVIOURS = {
    "correct": Behaviour(0, everywhere(""), settings=[KILL], seconds=3),
    "lost update": Behaviour(1, programs("properties"), "forgets"),
    "crash": Behaviour(1, programs("properties"), "crashes", differs=BEYOND_HISTORY),
    "assertion": Behaviour(1, {"bin": "properties"}, "asserts", differs=BEYOND_HISTORY),
    "assertion left out": Behaviour(0, programs(""), "asserts", ['/properties=["-assertions"]']),
    "named undecided": Behaviour(1, {"bin": "properties"}, "reports", INVARIANT, 2, BEYOND_HISTORY),
    "counted ids": Behaviour(0, {"bin": ""}, settings=IDS),
    "skipped ids": Behaviour(1, {"bin": "properties"}, "skips", IDS),
    "read-only": Behaviour(4, {"bin": "updates_recover", "cluster": "recovery"}, "read_only",
                           [KILL, *UNJUDGED], 8, COSTS_POINTS),
    "ignores updates": Behaviour(4, {"bin": "updates_recover"}, "drops_adds", [KILL], 8,
                                 COSTS_POINTS),
    "killed in each update": Behaviour(0, {"bin": ""}, seconds=8, settings=[
        '/faults=[{"from": "2s", "every": "50ms", "kill": "all", "for": "1ms",'
        ' "crash_point": {"call": "write", "within": "9s"}}]']),
    "never recovers": Behaviour(1, {"cluster": "properties"}, "read_only", [KILL], 3,
                                BEYOND_HISTORY),
    "down until healing": Behaviour(0, {"bin": ""}, seconds=8, settings=[
        '/faults=[{"at": "2s", "pause": "all"}]', "/config/timeout=300ms"]),
    "hang": Behaviour(4, {"bin": "servers_answer", "cluster": "final_reads"}, "hangs",
                      [KILL, *UNJUDGED], 3, {"grade": 1}),
    # A lab of workloads only adds a note, and only if the test has no minimums.
    "paused": Behaviour(4, programs("progress"),
                        settings=['/faults=[{"at": "40ms", "pause": "all"}]'],
                        differs={**BEYOND_HISTORY, "grade": 0 if SUBJECT == "bin" else 1}),
    # Only a repro may show a blocked protocol without saying so.
    "blocked": Behaviour(4, {"protocol": "progress"},
                         settings=['/faults=[{"at": "0s", "crash": "all"}]'],
                         differs={**TIMED, "replay": 0}),
    # Only ten runs or more show that a kind of operation never succeeds.
    "no put": Behaviour(4, {"protocol": "every_kind"}, runs=10, differs=ONLY_CAMPAIGNS, settings=[
        "/protocol=ring_store", '/config={"n": 3, "r": 1, "w": 3}', "/liveness=false",
        '/faults=[{"at": "0s", "crash": "n3"}]']),
    "violation": Behaviour(1, {"protocol": "properties"}, settings=VIOLATION),
    "blocked on purpose": Behaviour(0, {"protocol": ""}, settings=[
        '/faults=[{"at": "0s", "crash": "all"}]', "/expect/blocked=true"]),
    "no clients": Behaviour(4, {"protocol": "input"},
                            settings=["/protocol=two_phase_commit", '/clients={"count": 0}']),
    "no damage": Behaviour(4, programs("damage"), settings=[DAMAGE], differs=BEYOND_HISTORY),
    "limit": Behaviour(4, everywhere("limits"), settings=["/limits/events=40"],
                       differs={**COSTS_POINTS, **TIMED}),
    "not undecided": Behaviour(1, everywhere("expectation"), differs=EXPECTS,
                               settings=['/expect={"verdict": "undecided"}']),
    "no violation": Behaviour(1, {"protocol": "expectation"}, differs=EXPECTS,
                              settings=['/expect={"verdict": "violation"}']),
    # The paths without --verify repeat no passing run, and `check` has no status 3.
    "random": Behaviour(3, programs("determinism"), "random", differs={
        **BEYOND_HISTORY, "fuzz": None, "merge": None, "replay": None, "check": 4, "grade": None,
        "run --compare": None}),
}
# Programs are slow, so only these of their behaviours take every path by default. They have each
# failing status, and a rule about a whole campaign.
SAMPLE = ("lost update", "no damage", "random")
# The quick sample has each status for each subject that can have it.
QUICK = ("correct", "lost update", "violation", "limit", "random")
problems: list[str] = []


class Trial:
    """One behaviour of one subject, in a folder of its own."""

    def __init__(self, name: str, behaviour: Behaviour) -> None:
        self.name, self.behaviour = name, behaviour
        self.folder = Path(scratch.name, name.replace(" ", "_"))
        self.folder.mkdir()
        self.takes_every_path = (SUBJECT == "protocol" or name in SAMPLE
                                 or os.environ.get("ORDAIN_THOROUGH") == "1")
        self.verify = ["--verify"] if behaviour.status == 3 else []
        self.program = {
            "bin": ["--bin", "../counter", "node", behaviour.mode], "protocol": [],
            "cluster": ["--cluster", "../cluster.json", "--var", f"mode={behaviour.mode}"]}[SUBJECT]

    def start(self, *words: str) -> running.Run:
        return running.ordain(*words, skip=running.skip, cwd=self.folder)

    def status(self, path: str) -> int | None:
        return self.behaviour.differs.get(path, self.behaviour.status)

    def expect(self, what: str, found: object, wanted: object) -> None:
        if found != wanted:
            problems.append(f"{self.name}: {what} gives {found!r}, not {wanted!r}")

    def compare_json(self, path: str, report: dict[str, Any]) -> None:
        self.expect(f"the JSON of {path}", report["status"], self.status(path))
        if path not in self.behaviour.differs:
            rules = [each["rule"] for each in report["reasons"]]
            self.expect(f"the reason of {path}", next(iter(rules), ""),
                        self.behaviour.rules[SUBJECT])

    def ordain(self, path: str, command: str, *more: str) -> None:
        """Compares the exit status, the report, and each file that the command has written."""
        status = self.status(path)
        if status is None:
            return
        program = [] if path.startswith("check") else self.program
        done = self.start(ORDAIN, *command.split(), *more, *program)
        self.expect(f"{path} ({(done.stderr or done.stdout)[:200]})", done.returncode, status)
        if done.returncode != status:
            return
        if "--format json" in command:
            self.compare_json(path, json.loads(done.stdout))
        elif "--state" not in command:
            words = set(re.findall("|".join(WORDS.values()), done.stdout))
            self.expect(f"the text of {path}", words, {WORDS[status]})
        if "--junit" in command:
            failures = ElementTree.parse(self.folder / "j.xml").findall(".//failure/..")
            self.expect(f"the JUnit file of {path}", bool(failures), status != 0)
            if status == 4:
                name = "undecided" if path in ("fuzz", "merge", "test --runs") else "verdict"
                self.expect(f"the cases of {path}", {each.get("name") for each in failures}, {name})
        if path.startswith("test"):
            self.compare_store(path, status)

    def compare_store(self, path: str, status: int) -> None:
        store = self.folder / "store/latest"
        self.compare_json(path, json.loads((store / "results.json").read_text()))
        valid = set(re.findall(r":valid\? ([:\w]+)", (store / "results.edn").read_text()))
        self.expect(f"results.edn of {path}", valid,
                    {{0: "true", 1: "false"}.get(status, ":unknown")})
        if not (store / "plots.txt").exists():  # Chart.js is optional
            page = (store / "timeline.html").read_text()
            words = set(re.findall("|".join(WORDS.values()), page))
            self.expect(f"the plots of {path}", words, {WORDS[status]})
        self.ordain("check", "check store")
        shutil.rmtree(store.parent)

    def save_scenario(self) -> None:
        settings = [word for each in self.behaviour.settings for word in ("--set", each)]
        if SUBJECT == "protocol":
            longer = {"duration": "3s"} if KILL in self.behaviour.settings else {}
            (self.folder / "raft.json").write_text(json.dumps({**RAFT, **longer}))
            printed = self.start(ORDAIN, "validate", "raft.json", "--print", *settings)
            assert printed.returncode == 0, printed.stderr
            (self.folder / "s.json").write_text(printed.stdout)
            return
        test = (f"test --time-limit {self.behaviour.seconds} --no-shrink"
                " --jobs 1 --junit j.xml")
        if SUBJECT == "bin":
            test += " -w g-counter --node-count 1 --concurrency 8 --rate 10"
        self.ordain("test", test + " --save-scenario s.json --history h.edn",
                    *settings, *self.verify)
        self.ordain("check FILE", "check h.edn")
        if self.takes_every_path or self.name in ("correct", "hang"):
            self.ordain("test --runs", test + " --runs 2", *settings, *self.verify)

    def grade(self) -> None:
        """Grades the scenario as a lab's only test."""
        if self.status("grade") is None:
            return
        test: dict[str, Any] = {"name": "all", "points": 1, "seeds": 1}
        engine = json.loads((self.folder / "r.json").read_text())["repro"]["engine"]
        lab = {"lab": 1, "name": "counter", "engine": engine, "tests": [test]}
        if SUBJECT == "bin":
            test["scenario"] = "s.json"
        else:
            cluster = json.loads((HERE / "agreement/cluster.json").read_text())
            cluster.update(variables={"mode": self.behaviour.mode},
                           time_limit=f"{self.behaviour.seconds}s")
            text = json.dumps(cluster).replace("{{dir}}", scratch.name)
            (self.folder / "cluster.json").write_text(text)
            (self.folder / "answer.txt").write_text("The server is already built.")
            test.update(cluster="cluster.json", set=self.behaviour.settings)
            lab["student_files"] = ["answer.txt"]
        (self.folder / "lab.json").write_text(json.dumps(lab))
        done = self.start(ORDAIN, *"grade lab.json --jobs 1 --no-shrink --format json".split(),
                          *(self.program if SUBJECT == "bin" else ["--submission", "answer.txt"]))
        self.expect(f"grade ({done.stderr[:200]})", done.returncode, self.status("grade"))
        if done.returncode == 0:
            self.expect("the presence of a note of grade", bool(json.loads(done.stdout)["notes"]),
                        self.behaviour.status == 4)

    def run(self) -> None:
        self.save_scenario()
        files = " --junit j.xml --format json"
        runs = f" --runs {self.behaviour.runs}" if SUBJECT == "protocol" else " --runs 1"
        self.ordain("run", "run s.json" + files, *(self.verify or ["--save-repro", "r.json"]))
        if SUBJECT != "protocol":
            self.grade()
        if not self.takes_every_path:
            return
        self.ordain("run --runs", "run s.json --junit j.xml" + runs, *self.verify)
        self.ordain("replay", "replay r.json --expect-pass --format json")
        fuzz = "fuzz s.json --seed 1 --jobs 1 --strategy random" + runs
        self.ordain("fuzz", fuzz + " --no-shrink" + files)
        self.start(ORDAIN, *fuzz.split(), "--shard", "0/1", "--report", "shard", *self.program)
        self.ordain("merge", "merge shard --no-shrink" + files)
        if SUBJECT == "protocol":
            self.ordain("run --state", "run s.json --state n1")
            self.ordain("explore", "explore s.json --format json", *EXPLORE)
        scenario = json.loads((self.folder / "s.json").read_text())
        self.ordain("run --sweep", "run s.json --sweep /name=a" + runs + files, *self.verify)
        self.ordain("run --compare", "run s.json --format json" + runs,
                    "--compare", scenario["protocol"])
        lines = self.start(LIBRARY, "s.json", *self.program, *self.verify).stdout.splitlines()
        self.expect("the number of the library's results", len(lines), 2)
        for path, line in zip(["api::run", "api::run_seeds"], lines):
            self.compare_json(path, json.loads(line))


def compare_manual() -> None:
    page = (HERE.parents[1] / "tools/docs/verdicts.md").read_text()
    documented = re.findall(r"^\| `\w+`[^|]*\| \d+ \|[^|]*\|", page, re.MULTILINE)
    rules = subprocess.check_output([LIBRARY], text=True).splitlines()
    if documented != rules:
        problems.extend(["the rows of verdicts.md must begin with:", *rules])


def main() -> None:
    if SUBJECT == "manual":
        compare_manual()
    elif SUBJECT != "protocol":
        Path(scratch.name).chmod(0o755)  # `grade` may run the program as another user
        shutil.copy(HERE / "agreement/cluster.json", scratch.name)
        subprocess.run([tool("cc"), "-w", HERE / "agreement/counter.c", "-o", "counter"],
                       cwd=scratch.name, check=True)
        if "rdrand" not in Path("/proc/cpuinfo").read_text():
            del BEHAVIOURS["random"]
    is_quick = os.environ.get("ORDAIN_QUICK") == "1"
    for name in sys.argv[4:] or [each for each in BEHAVIOURS if each in QUICK or not is_quick]:
        if SUBJECT in BEHAVIOURS[name].rules:
            Trial(name, BEHAVIOURS[name]).run()
    sys.exit("\n".join(problems) or 0)


if __name__ == "__main__":
    main()
