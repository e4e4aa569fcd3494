#!/usr/bin/env python3
"""Kills campaigns and damages their resume files. They must end as if nothing had happened.

A seed chooses the moments and the damage, but the machine's speed decides what a kill hits.
ORDAIN_THOROUGH=1 takes more rounds and more kinds of campaign. Usage: resume_test.py ORDAIN
"""
import json
import os
import random
import signal
import struct
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

import running

ORDAIN = str(Path(sys.argv.pop(1)).resolve())
IS_THOROUGH = os.environ.get("ORDAIN_THOROUGH") == "1"
ROUNDS = 10 if IS_THOROUGH else 1
TINY = {"protocol": "paxos", "nodes": 3, "duration": "100ms",
        "clients": {"count": 1, "operations": 1}}
# It ends in one of three ways.
COMMAND = """byte=$(($(od -An -N1 -tu1 /dev/urandom)))
[ $byte -ge 40 ] || { echo no leader; exit 1; }
[ $byte -ge 80 ] || { echo a write is lost; exit 1; }
"""
SHORT_RAFT = ["raft/swarm", "--mutant", "rf.no_uptodate", "--set", "/duration=1s",
              "--set", "/clients/operations=5"]


def contents(path):
    return path.read_bytes() if path.exists() else b""


def end_of_head(data):
    return struct.unpack_from("<Q", data)[0] + 16


def half_replaced(old, new, chance):
    """Returns a file as a kill leaves it while one checkpoint replaces another."""
    start, offset = end_of_head(old), max(len(old), len(new))
    both = old.ljust(offset, b"\0") + new[start:] + struct.pack("<Q", offset)
    if chance.random() < 0.5:
        return both[:chance.randrange(offset, len(both))]
    written = chance.randint(start, len(new))
    return new[:written] + both[written:]


class Campaigns(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.folder = self.root / "project"
        self.folder.mkdir()
        self.file = self.root / "progress"
        (self.folder / "tiny.json").write_text(json.dumps(TINY))

    def command(self, words, runs, jobs):
        return [ORDAIN, "fuzz", *words, "--runs", str(runs), "--jobs", str(jobs), "--no-shrink",
                "--out", "../found", "--format", "json"]

    def finish(self, command):
        return running.ordain(*command, statuses=[0, 1, 4], skip=self.skipTest,
                              cwd=self.folder).report

    def result(self, command):
        """Returns the report without its speeds, and the saved repros, which it removes."""
        report = self.finish(command)
        for key in "wall_ms", "runs_per_second", "resumed_runs":
            report.pop(key, None)
        repros = {path.name: path.read_text() for path in self.root.glob("found/*.json")}
        self.remove_repros()
        return report, repros

    def remove_repros(self):
        for path in self.root.glob("found/*.json"):
            path.unlink()

    def kill(self, command, chance):
        """Kills all processes of the campaign at some moment after its next write."""
        before = contents(self.file)
        with subprocess.Popen(command, cwd=self.folder, stdout=subprocess.DEVNULL,
                              stderr=subprocess.DEVNULL, start_new_session=True) as process:
            while process.poll() is None and contents(self.file) == before:
                time.sleep(0.002)
            time.sleep(chance.choice([0, 0.02, 0.2]) * chance.random())
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGKILL)

    def check(self, words, runs, killed_jobs=3):
        whole = self.result(self.command(words, runs, 1))
        for seed in range(ROUNDS):
            chance = random.Random(f"{words} {seed}")
            self.file.unlink(missing_ok=True)

            def resumed(until=runs, most_jobs=3):
                jobs = chance.randint(1, most_jobs)
                return self.command(words, until, jobs) + ["--resume", self.file]
            # Fewer runs end within a block and a batch, however fast the machine is.
            steps = []
            for until in sorted(chance.sample(range(1, runs // 2), 2)):
                self.finish(resumed(until))
                steps.append(contents(self.file))
            self.remove_repros()
            self.file.write_bytes(half_replaced(*steps, chance))
            self.assertGreater(self.finish(resumed(1)).get("resumed_runs", 0), 0)
            self.remove_repros()
            for _ in range(chance.randint(1, 5) if IS_THOROUGH else 1):
                self.kill(resumed(most_jobs=killed_jobs), chance)
            self.assertEqual(self.result(resumed()), whole, f"seed {seed}")
            if IS_THOROUGH or runs < 100:
                data = contents(self.file)
                self.file.write_bytes(data[:chance.randrange(end_of_head(data), len(data))])
                self.assertEqual(self.result(resumed()), whole, f"seed {seed}, cut")
        return whole

    def test_a_strategy_that_learns(self):
        self.assertTrue(self.check([*SHORT_RAFT, "--strategy", "portfolio"], 150)[1])

    def test_a_whole_system(self):
        self.check(["paxos"], 200 if IS_THOROUGH else 20)

    def test_a_command(self):
        (self.folder / "test.sh").write_text(COMMAND)
        (self.folder / "Procfile").write_text("job: sh test.sh\n")
        self.finish([ORDAIN, "test", "--cluster", ".", "--store", "../store", "--format", "json"])
        words = ["../store/latest/scenario.json", "--cluster", "."]
        # Several jobs save whichever failing run ends first, so a kill may leave a further repro.
        self.assertEqual(len(self.check(words, 16, killed_jobs=1)[1]), 2)

    if IS_THOROUGH:
        def test_large_blocks(self):
            self.check(SHORT_RAFT, 3000)

        def test_a_search_that_ends_at_its_failure(self):
            self.check(["raft", "--mutant", "rf.vote_volatile", "--until-failure"], 300)

    def test_a_kill_loses_little_of_a_campaign_with_a_time_limit(self):
        command = [ORDAIN, "fuzz", "tiny.json", "--jobs", "2", "--resume", self.file]
        self.finish([*command, "--runs", 1, "--format", "json"])
        with subprocess.Popen([*command, "--time", "9m"], cwd=self.folder,
                              stdout=subprocess.DEVNULL, start_new_session=True) as process:
            seen = {contents(self.file)}
            while process.poll() is None and len(seen) < 4:  # one may be only half written
                seen.add(contents(self.file))
                time.sleep(0.05)
            os.killpg(process.pid, signal.SIGKILL)
        kept = self.finish([*command, "--runs", 1, "--format", "json"])["runs"]
        self.assertGreater(kept, 1)
        self.assertEqual(self.result(self.command(["tiny.json"], kept, 1)),
                         self.result([*command, "--runs", kept, "--format", "json"]))

    def test_the_file_does_not_grow_with_passes(self):
        sizes = []
        for runs in 128, 512:
            self.finish(self.command(["tiny.json"], runs, 1) + ["--resume", self.file])
            sizes.append(self.file.stat().st_size)
        self.assertLess(sizes[1], 1.5 * sizes[0])


unittest.main()
