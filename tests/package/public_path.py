#!/usr/bin/env python3
"""Takes a user's protocol through each feature that the manual offers to protocols.

The argument is a project of `ordain new`. Its protocol is replaced with tests/consumer/ballots, and
its CMake file stays. Each row's command must pass, and must report the row's planted fault.
"""
import json
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import traceback
import urllib.request
from pathlib import Path
from typing import Callable, NamedTuple
from xml.etree import ElementTree

SOURCE = Path(__file__).resolve().parents[1] / "consumer/ballots"
FEW_RUNS = "--runs 40 --jobs 1 --no-shrink"


class Project:
    def __init__(self, root, folder):
        self.root, self.folder = root, folder  # commands run and write their files in the folder
        self.program = root / "build" / root.name
        self.output = ""  # of the latest command

    def shell(self, words, status=0):
        done = subprocess.run(words, cwd=self.folder, stdin=subprocess.DEVNULL, text=True,
                              capture_output=True, check=False)
        self.output = done.stdout + done.stderr
        assert done.returncode == status, f"{words}: status {done.returncode}\n{self.output}"
        return done.stdout

    def build(self):
        shutil.copytree(SOURCE, self.root, dirs_exist_ok=True, copy_function=shutil.copyfile)
        shutil.copytree(SOURCE / "scenarios", self.folder / "scenarios")
        (self.root / "src/server.cc").write_text("")
        self.shell(["cmake", "--build", self.program.parent, "--target", self.program.name,
                    f"{self.program.name}_test"])
        assert "warning" not in self.output, self.output

    def ordain(self, line, status=0):
        return self.shell([self.program, *shlex.split(line)], status)

    def json(self, line, status=0):
        return json.loads(self.ordain(f"{line} --format json", status))

    def read(self, name):
        return (self.folder / name).read_text()


def values_of(key, report):
    """Returns the values of this key at any depth."""
    if isinstance(report, list):
        return [value for part in report for value in values_of(key, part)]
    if not isinstance(report, dict):
        return []
    return ([report[key]] if key in report else []) + values_of(key, list(report.values()))


class Row(NamedTuple):
    feature: str
    command: str
    mutant: str
    violates: str
    then: Callable = lambda project, report: True  # a further check, after the failure


def only(name):
    return f"--set '/properties=[\"{name}\"]'"


def replays(project, report):
    repro = values_of("repro", report)[0]
    project.ordain(f"replay {repro} --strict")
    project.ordain(f"replay {repro} --expect-pass", 1)
    project.ordain(f"replay {repro} --expect-pass --set /mutants=[]")
    return True


def shrinks(project, report):
    project.ordain("shrink failure.json --out shrunk.json --jobs 1")
    return project.json("replay shrunk.json --strict")["events"] < report["events"]


def explains(_project, report):
    steps = report["violations"][0]["cause"]["counterexample"]["steps"]
    return any(step.get("highlighted") for step in steps)


def names_in(file, *words):
    return lambda project, _report: all(word in project.read(file) for word in words)


def fails_in_junit(project, _report):
    cases = ElementTree.fromstring(project.read("junit.xml")).iter("testcase")
    return any("one_winner" in case.get("name") for case in cases if case.findall("failure"))


def fails_as_a_history(project, _report):
    return project.ordain("check history.ndjson --property workload --model unique-ids", 1)


def resumes(project, report):
    again = project.json(f"fuzz ballots {FEW_RUNS} --resume ballots.ignores_votes.resume "
                         "--mutant ballots.ignores_votes", 1)
    return values_of("fingerprint", again) == values_of("fingerprint", report)


def replays_the_recording(project, _report):
    return project.ordain("replay ballots.ignores_votes --strict")


RACE, SWARM = "scenarios/race.json", "scenarios/swarm.json"
# MUTANT stands for the mutant's name, or for "correct".
TABLE = [
    Row("a client's mutant", f"run {RACE} --verify", "ignores_votes", "one_winner"),
    Row("a server's mutant", f"fuzz {SWARM} --runs 400 --jobs 2 --until-failure", "forgets_votes",
        "one_winner", replays),
    Row("an assertion", f"run {RACE}", "fails_assertion", "no_crash"),
    Row("several seeds", f"run {RACE} --seeds 1..5", "ignores_votes", "one_winner"),
    Row("a state invariant and an effect mutator",
        f"run {RACE} --set /disk/latency=50ms {only('wins_are_durable')}", "answers_early",
        "wins_are_durable"),
    Row("a history check", f"run {RACE} {only('workload')} --history history.ndjson",
        "ignores_votes", "workload", fails_as_a_history),
    Row("a story", "run scenarios/story.json", "forgets_votes", "one_winner"),
    Row("a story's expectation", f"run scenarios/story.json {only('operations_complete')}",
        "ignores_votes", "story"),
    Row("a story under faults", f"fuzz scenarios/short_story.json --faults loss {FEW_RUNS}",
        "never_retries", "story"),
    Row("--faults and liveness", f"fuzz {RACE} --faults loss {FEW_RUNS}", "never_retries",
        "operations_complete"),
    Row("shrinking a stuck run", f"fuzz {SWARM} --runs 40 --jobs 1 --until-failure",
        "never_retries", "operations_complete", replays),
    Row("shrinking", f"run {RACE} --save-repro failure.json", "ignores_votes", "one_winner",
        shrinks),
    Row("--why", f"run {RACE} --why", "ignores_votes", "one_winner", explains),
    Row("the model checker", "explore scenarios/model.json", "forgets_votes", "one_winner"),
    Row("placements", "explore scenarios/short_story.json --faults 1 --jobs 1", "never_retries",
        "story"),
    Row("the explorer's page", f"run {RACE} --html MUTANT.html", "ignores_votes", "one_winner",
        names_in("ballots.ignores_votes.html", "ordain-recording", "one_winner")),
    Row("a failure's page", f"run {RACE} --report failure.html", "ignores_votes", "one_winner",
        names_in("failure.html", "has two winners")),
    Row("a trace", f"run {RACE} --trace run.ndjson", "ignores_votes", "one_winner",
        names_in("run.ndjson", "vote_ballot", "vote_value")),
    Row("JUnit", f"fuzz {RACE} {FEW_RUNS} --junit junit.xml", "ignores_votes", "one_winner",
        fails_in_junit),
    Row("the protocol's name, and resuming", f"fuzz ballots {FEW_RUNS} --resume MUTANT.resume",
        "ignores_votes", "one_winner", resumes),
    Row("live mode", f"live {RACE} --record MUTANT", "ignores_votes", "one_winner",
        replays_the_recording),
]


def check_row(project, row):
    project.json(row.command.replace("MUTANT", "correct"))
    mutant = f"ballots.{row.mutant}"
    report = project.json(f"{row.command.replace('MUTANT', mutant)} --mutant {mutant}", 1)
    assert row.violates in values_of("property", report), project.output
    assert row.then(project, report), project.output


def shards(project):
    for shard in range(2):
        project.ordain(f"fuzz {RACE} --runs 40 --shard {shard}/2 --report shards/ "
                       "--mutant ballots.ignores_votes", 1 - shard)  # the first has all runs
    assert "one_winner" in values_of("property", project.json("merge shards --no-shrink", 1))


def sweep(project):
    project.ordain(f"run {RACE} --sweep retry=100ms,200ms")
    project.ordain(f"run {RACE} --sweep retry=100ms,200ms --mutant ballots.ignores_votes", 1)


def lists_and_validates(project):
    assert "ballots.never_retries" in project.ordain("list mutants ballots")
    project.ordain("validate scenarios/story.json")
    assert "warning" not in project.output, project.output
    project.ordain("validate scenarios/story.json --set /events/1/expect/where/vote_balot=7", 2)
    assert '"vote_ballot"' in project.output, project.output


def unchecked_liveness(project):
    stuck = f"{RACE} --faults loss --mutant ballots.never_retries {only('one_winner')}"
    assert project.json(f"fuzz {RACE} {FEW_RUNS}")["liveness"]["recovered_runs"] == 40
    assert project.json(f"fuzz {stuck} {FEW_RUNS}")["liveness"]["recovered_runs"] == 0
    assert "no liveness property" in project.ordain(f"fuzz {stuck} {FEW_RUNS}")
    assert project.json(f"run {stuck}")["liveness"]["outcome"] == "unchecked"
    story = project.json("run scenarios/story.json --set /liveness=true")
    assert story["liveness"]["outcome"] == "on_time"
    assert project.json("explore scenarios/short_story.json --faults 1")["checks_liveness"]


def endless_recovery(project):
    command = f"fuzz {RACE} --faults crash {FEW_RUNS}"
    assert "runs_still_recovering" not in project.json(command)["liveness"]
    assert project.json(f"{command} --set rejoins=false")["liveness"]["runs_still_recovering"] > 0


def explorer(project):
    """The page sends this request, which the user's program answers with a run of its own."""
    def violations(url, mutants):
        scenario = json.dumps({**json.loads(project.read(RACE)), "mutants": mutants})
        request = urllib.request.Request(
            f"{url}cores/a", json.dumps({"do": "open", "scenario": scenario}).encode(),
            {"Content-Type": "application/json"})
        without_proxy = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with without_proxy.open(request) as response:
            return values_of("property", json.load(response)["violations"])

    with subprocess.Popen([project.program, "serve", "--port", "0"], cwd=project.folder, text=True,
                          stdout=subprocess.PIPE) as server:
        try:
            address = re.match(r"http://127\.0\.0\.1:\d+/", server.stdout.readline())
            assert address, "the server has printed no address"
            assert violations(address[0], []) == []
            assert violations(address[0], ["ballots.ignores_votes"]) == ["one_winner"]
        finally:
            server.kill()


def googletest(project):
    assert "[  PASSED  ] 3 tests" in project.shell([f"{project.program}_test"])


# The faults of these rows are not reported as one command's violation.
OTHER_ROWS = [shards, sweep, lists_and_validates, unchecked_liveness, endless_recovery, explorer,
              googletest]


def failures(project):
    project.build()
    checks = [(row.feature, check_row, row) for row in TABLE]
    for feature, check, *arguments in checks + [(each.__name__, each) for each in OTHER_ROWS]:
        try:
            check(project, *arguments)
        except (AssertionError, LookupError):
            yield f"{feature}: {traceback.format_exc(limit=-1)[:2000]}"


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        found = list(failures(Project(Path(sys.argv[1]).resolve(), Path(scratch))))
    sys.exit("\n\n".join(found) or None)
