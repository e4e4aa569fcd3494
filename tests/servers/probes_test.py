#!/usr/bin/env python3
"""Compares the output of tests/runner/probes on Linux and under the runner.

Usage: probes_test.py ORDAIN [Probes.test_TOPIC]
"""
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from command_test import Project

ROOT = Path(__file__).resolve().parents[2]
SEEDS = 1, 2


def listed_differences():
    manual = (ROOT / "tools/docs/runner.md").read_text()
    table = manual.partition("## Differences from a real machine")[2].partition("\n#")[0]
    return re.findall(r"(?m)^\| (.*?) \|", table)


def by_probe(lines):
    probes = {}
    for line in lines:
        name, _, text = line.partition(": ")
        probes.setdefault(name, []).append(text.strip())
    return probes


class Probes(Project):
    maxDiff = None

    def compare(self, source):
        program = self.folder / "probes"
        subprocess.check_call(["gcc", "-D_GNU_SOURCE", "-pthread", source, "-o", program])
        with tempfile.TemporaryDirectory() as folder:
            native = by_probe(subprocess.check_output(
                [program], cwd=folder, stdin=subprocess.DEVNULL, text=True).splitlines())
        self.assertTrue(native)
        for seed in SEEDS:
            simulated = by_probe(self.output(f"test --seed {seed} -- ./probes"))
            self.assertEqual(list(simulated), list(native))
            for name, lines in native.items():
                with self.subTest(name, seed=seed):
                    self.assertEqual(lines[-1], "status 0")
                    if row := lines[0].removeprefix("row").strip():
                        self.assertIn(row, listed_differences())
                        self.assertNotEqual(lines, simulated[name], "the manual's row is outdated")
                    else:
                        self.assertEqual(lines, simulated[name])


for topic in (ROOT / "tests/runner/probes").glob("*.c"):
    setattr(Probes, f"test_{topic.stem}", lambda self, source=topic: self.compare(source))

if __name__ == "__main__":
    unittest.main()
