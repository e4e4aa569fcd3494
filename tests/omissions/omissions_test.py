#!/usr/bin/env python3
"""Generates passing commands for each kind of subject, and disables one thing that each checks.

The unchanged command must exit with 0, and the changed one must not. Only exit statuses count, so
this knows nothing of Ordain's rules.
"""
import argparse
import collections
import json
import os
import random
import sys
import tempfile
from multiprocessing.pool import ThreadPool
from pathlib import Path

import running

ROOT = Path(__file__).resolve().parents[2]
PYTHON = "/usr/bin/python3"
SERVER = 'echo "leads term ${1#db}"; read -r'
CLIENT = """while echo '{"type": "invoke", "f": "write", "value": 1}'; ! read -rt 0.2; do
  echo '{"type": "ok"}'
  echo '{"type": "invoke", "f": "read"}'; echo '{"type": "ok", "value": 1}'
done"""
UNITTEST = """import os, unittest
class Sum(unittest.TestCase):
    @unittest.skipIf("SKIP" in os.environ, "it needs a database")
    def test_right(self): self.assertEqual(1 + 1, 2)
"""
TAP = 'if [ "$1" = right ]; then echo 1..1; echo "ok 1 - right"; else echo 1..0; fi'


class Case:
    """One command. Both versions draw the same numbers, and differ only where `pick` is asked."""

    def __init__(self, options, seed, omission, folder):
        self.options, self.omission, self.folder = options, omission, folder
        self.random = random.Random(seed)
        self.lines, self.was_changed = [], False

    def pick(self, omission, checked, unchecked):
        if omission != self.omission:
            return checked
        self.was_changed = True
        return unchecked

    def write(self, name, content):
        text = content if isinstance(content, str) else json.dumps(content)
        (self.folder / name).write_text(text, encoding="utf-8")
        self.lines.append(f"{name}: {text}")

    def call(self, program, *words):
        done = running.ordain(program, *words, cwd=self.folder, skip=running.skip, input="",
                              env=os.environ | {"XDG_CACHE_HOME": str(self.folder / "cache")})
        self.lines += [" ".join(done.args), done.stdout[-1500:] + done.stderr[-1500:]]
        return done

    def seed(self):
        return self.random.randrange(1, 1000)

    def fault(self, *kinds):
        """Returns a fault for a run of two seconds."""
        at = self.random.randrange(300, 1200)
        # A cluster's run also has the time for its start, so it lasts longer than its limit.
        at = self.pick("late fault", at, at + self.random.choice([5000, 60_000]))
        return {"at": f"{at}ms", **self.random.choice(kinds), "for": "300ms"}

    def campaign(self, program, *subject, verbs=("run", "series", "fuzz", "shards")):
        """Returns the status of scenario.json under one of the subcommands."""
        verb = "shards" if self.options.wanted in SHARD_OMISSIONS else self.random.choice(verbs)
        seed = self.seed()
        words = {"run": ["run", "--seed", seed],
                 "series": ["run", "--seeds", f"{seed}..{seed + 2}", "--jobs", 1],
                 "fuzz": ["fuzz", "--seed", seed, "--runs", 4, "--jobs", 1]}
        if verb != "shards":
            return self.call(program, *words[verb], "scenario.json", *subject).returncode
        # Without --runs, a shard's report cannot be compared with a planned number of runs.
        limit = ["--time", "2s"] if self.options.wanted == "truncated shard" else ["--runs", 4]
        shards = [self.call(program, "fuzz", "scenario.json", "--seed", seed, *limit, "--shard",
                            f"{shard}/2", "--report", "shards/", "--format", "json", *subject)
                  for shard in range(2)]
        if refused := [each.returncode for each in shards if each.returncode == 2]:
            return refused[0]
        busy = self.random.choice([each.report for each in shards if each.report["runs"] > 0])
        report = self.folder / busy["report"]
        if self.pick("removed shard", False, True):
            report.unlink()
        if self.pick("truncated shard", False, True):
            os.truncate(report, report.stat().st_size - self.random.randrange(1, 40))
        return self.call(program, "merge", "shards", *subject).returncode


SHARD_OMISSIONS = ("removed shard", "truncated shard")
NODE_FAULTS = ({"crash": "n1"}, {"pause": "n1"})


def bundled(case):
    protocol = case.random.choice(["raft", "multi_paxos", "ring_store"])
    faults = [case.fault(*NODE_FAULTS, {"partition": {"isolate": "n1"}})]
    if protocol == "raft" or case.options.wanted == "renamed fact":
        protocol = "raft"
        fact = case.pick("renamed fact", "elected", "halted")
        faults.append({"when": {"fact": fact}, "pause": "n2", "for": "50ms"})
    case.write("scenario.json", {"protocol": protocol, "nodes": 3, "duration": "2s",
                                 "clients": {"count": 2, "operations": 400}, "faults": faults})
    return case.campaign(case.options.ordain)


def story(case):
    fact = case.pick("renamed fact", "elected", "halted")
    check = case.random.choice([
        {"expect": {"fact": fact}},
        {"when": {"fact": fact}, "pause": "follower", "for": "50ms"}])
    never = {"state": {"role": "leader"}, "node": case.pick("impossible never", "n1", "follower")}
    events = [{"put": {"x": 1}, "expect": "ok"}, {"crash": "leader", "for": "1s"}, check,
              {"get": "x", "expect": 1}, {"partition": {"isolate": "n1"}}, {"wait": "3s"},
              {"never": never, "for": "500ms"}]
    case.write("scenario.json", {"protocol": "raft", "nodes": 3, "events": events,
                                 "config": {"check_quorum": True}})
    return case.campaign(case.options.ordain)


def own_protocol(case):
    case.write("scenario.json", {
        "protocol": "echo", "nodes": 1, "duration": "2s", "clients": {"count": 2, "operations": 6},
        "config": {"renamed": case.pick("renamed fact", False, True)},
        "faults": [case.fault({"crash": "n1"})]})
    # One run may lack a property's input by chance, so only several must notice that.
    return case.campaign(case.options.echo, verbs=("series", "fuzz", "shards"))


def swarm(case):
    rule = {"every": case.pick("late fault", "300ms", "50s"), "crash": "n1", "for": "100ms"}
    case.write("scenario.json", {"protocol": "raft", "nodes": 3, "duration": "1s",
                                 "clients": {"count": 1, "operations": 5},
                                 "swarm": {"faults": [rule]}})
    return case.call(case.options.ordain, "fuzz", "scenario.json", "--seed", case.seed(), "--runs",
                     20, "--jobs", 1).returncode


def node(case):
    case.write("scenario.json", {
        "protocol": "maelstrom", "nodes": 2, "duration": "2s",
        "clients": {"workload": "echo", "count": 2, "operations": 40},
        "faults": [case.fault({"pause": "n1"})]})
    return case.campaign(case.options.ordain, "--bin", PYTHON, "--arg",
                         ROOT / "tools/examples/maelstrom/python/echo.py")


def cluster(case):
    case.write("server.sh", SERVER)
    case.write("client.sh", CLIENT)
    case.write("cluster.json", {
        "servers": {"db": {"count": 2, "command": ["bash", "{{dir}}/server.sh", "{{name}}"]}},
        "clients": {"command": ["bash", "{{dir}}/client.sh"]},
        "facts": {"elected": case.pick("renamed fact", "leads", "laeds") + r" term (?<term>\d+)"},
        "invariants": {"one_leader": {"fact": "elected", "one": "node", "per": "term"}},
        "check": {"model": "cas-register"}, "time_limit": "2s"})
    faults = json.dumps([case.fault({"kill": "db1"})])
    runs = case.random.choice([[], ["--runs", 2]])
    return case.call(case.options.ordain, "test", "--cluster", ".", "--jobs", 1, *runs, "--seed",
                     case.seed(), "--set", f"/faults={faults}").returncode


def command(case):
    case.write("test_sum.py", UNITTEST)
    case.write("tap.sh", TAP)
    name = case.pick("filtered tests", "right", "rihgt")
    words = [*case.pick("skipped tests", [], ["SKIP=1"]), PYTHON, "-m", "unittest", "-k", name]
    if case.options.wanted == "filtered tests":
        words = case.random.choice([words, ["sh", "tap.sh", name]])
    runs = case.random.choice([[], ["--runs", 2]])
    return case.call(case.options.ordain, "test", "--jobs", 1, *runs, "--seed", case.seed(), "--",
                     *words).returncode


def membership(case):
    at = case.random.randrange(300, 900)
    after = case.pick("late fault", at, at + 60_000)
    step = {"ask": "remove", "servers": ["n3"], "after": f"{after}ms"}
    case.write("scenario.json", {"protocol": "raft", "nodes": 3, "duration": "2s",
                                 "clients": {"count": 1, "operations": 20},
                                 "config": {"admin": [step]}})
    return case.campaign(case.options.ordain)


def comparison(case):
    case.write("scenario.json", {"protocol": "raft", "nodes": 3, "duration": "2s",
                                 "clients": {"count": 2, "operations": 400},
                                 "faults": [case.fault(*NODE_FAULTS)]})
    return case.call(case.options.ordain, "run", "scenario.json", "--compare", "raft,multi_paxos",
                     "--seed", case.seed(), "--runs", 2, "--jobs", 1).returncode


def placements(case):
    fact = case.pick("renamed fact", "elected", "halted")
    case.write("scenario.json", {"protocol": "raft", "nodes": 3, "events": [
        {"put": {"x": 1}, "expect": "ok"}, {"expect": {"fact": fact}}]})
    return case.call(case.options.ordain, "explore", "scenario.json", "--seed", case.seed(),
                     "--jobs", 1).returncode


def schedules(case):
    case.write("scenario.json", {
        "protocol": "echo", "nodes": 1, "clients": {"count": case.random.choice([1, 2])},
        "config": {"renamed": case.pick("renamed fact", False, True)}, "explore": {"timeouts": 0}})
    return case.call(case.options.echo, "explore", "scenario.json").returncode


def saved_run(case):
    fault = {"at": f"{case.random.randrange(300, 1200)}ms", **case.random.choice(NODE_FAULTS),
             "for": "300ms"}
    case.write("scenario.json", {"protocol": "raft", "nodes": 3, "duration": "2s",
                                 "clients": {"count": 2, "operations": 400}, "faults": [fault]})
    case.call(case.options.ordain, "run", "scenario.json", "--seed", case.seed(), "--save-repro",
              "saved.json")
    at = case.pick("late fault", "1s", "50s")
    verb = case.random.choice([["run"], ["fuzz", "--runs", 3, "--jobs", 1]])
    return case.call(case.options.ordain, *verb, "saved.json", "--set",
                     f"/faults/0/at={at}").returncode


def fix(case):
    """The change that fixes nothing makes the saved schedule miss the bug."""
    case.call(case.options.ordain, "run", "mutants/raft/no_uptodate", "--save-repro", "bug.json")
    case.call(case.options.ordain, "shrink", "bug.json", "--out", "small.json")
    (case.folder / "bug.json").unlink()
    shift = f"heartbeat={case.random.randrange(15, 30)}ms"
    return case.call(case.options.ordain, "replay", "small.json", "--expect-pass",
                     "--set", case.pick("missing fix", "/mutants=[]", shift)).returncode


OMISSIONS = {
    bundled: ("late fault", "renamed fact", *SHARD_OMISSIONS),
    swarm: ("late fault",),
    story: ("renamed fact", "impossible never", "removed shard"),
    own_protocol: ("late fault", "renamed fact", "removed shard"),
    node: ("late fault", "removed shard"),
    cluster: ("late fault", "renamed fact"),
    command: ("filtered tests", "skipped tests"),
    membership: ("late fault",),
    comparison: ("late fault",),
    placements: ("renamed fact",),
    schedules: ("renamed fact",),
    saved_run: ("late fault",),
    fix: ("missing fix",),
}
PAIRS = [(subject, omission) for subject, omissions in OMISSIONS.items() for omission in omissions]


def check(options, number):
    """Returns the changed command's status, and any problems. Consecutive numbers try each pair."""
    subject, omission = PAIRS[number % len(PAIRS)]
    options = argparse.Namespace(**vars(options), wanted=omission)
    problems = []
    for applied in (None, omission):
        with tempfile.TemporaryDirectory() as folder:
            case = Case(options, number, applied, Path(folder))
            status = subject(case)
        if status not in ((1, 2, 4) if case.was_changed else (0,)) or (
                applied and not case.was_changed):
            problems.append("\n".join([f"--only {number}: {subject.__name__} with "
                                       f"{applied or 'no omission'} exits with {status}",
                                       *case.lines]))
    return status, problems


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    for name in ("ordain", "echo"):
        parser.add_argument(name, type=lambda path: Path(path).resolve())
    parser.add_argument("--rounds", type=int, default=1, help="of all subjects and omissions")
    parser.add_argument("--only", type=int, nargs="+", metavar="NUMBER")
    parser.add_argument("--jobs", type=int, default=1)
    options = parser.parse_args()
    running.ordain(options.ordain, "test", "--no-store", "--", "true", skip=running.skip)
    numbers = options.only or range(options.rounds * len(PAIRS))
    with ThreadPool(options.jobs) as pool:
        results = pool.map(lambda number: check(options, number), numbers)
    problems = [problem for _, some in results for problem in some]
    print(*problems, sep="\n\n")
    statuses = collections.Counter(status for status, _ in results)
    print(f"{len(results)} omissions, by status: {dict(statuses)}; {len(problems)} problems")
    sys.exit(bool(problems))


if __name__ == "__main__":
    main()
