#!/usr/bin/env python3
"""Tests programs with GCC's sanitizers. Usage: sanitizers_test.py ORDAIN

sanitizer_runtimes_test.py has the slower tests, and the other compilers.
"""
import functools
import json
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from procfile_test import Project

HERE = Path(__file__).resolve().parent
BUILT = tempfile.TemporaryDirectory()
TSAN, UBSAN, ASAN = (f"gcc -g -fsanitize={name}" for name in ("thread", "undefined", "address"))


def source_for(compiler):
    return HERE / "sanitizers" / ("bugs.go" if compiler.startswith("go ") else "bugs.c")


@functools.lru_cache(maxsize=None)
def program_of(compiler):
    path = Path(BUILT.name) / compiler
    subprocess.check_call([*compiler.split(), "-o", path, source_for(compiler)])
    return path


class Sanitized(Project):
    def build(self, compiler):
        self.source = source_for(compiler)
        shutil.copy(program_of(compiler), self.project / "bugs")

    def place(self, bug):
        marks = [line.endswith(f"// {bug}") for line in self.source.read_text().splitlines()]
        return f"{self.source.name}:{marks.index(True) + 1}"

    def assert_reports(self, output, bug, node="db"):
        self.assertRegex(output, rf"{node} got a report from .{{,150}}{self.place(bug)}\b")

    def finds(self, bug, lines, *flags, node="db", faults=()):
        output = self.run_lines(lines, *flags, status=1, faults=faults)
        self.assert_reports(output, bug, node)
        return output

    def run_role(self, actions, status, role=(), **keys):
        self.write("roles.json", json.dumps({
            "servers": {"db": {"command": ["{{dir}}/bugs", *actions], **dict(role)}},
            "clients": {"command": ["{{dir}}/client"]}, **keys}))
        return self.run_file("roles.json", status=status)


class Reports(Sanitized):
    def test_a_race_fails_unless_the_user_allows_it(self):
        self.build(TSAN)
        self.write("known", "race:other\n")
        self.write(".env", "TSAN_OPTIONS=suppressions=known\n")
        self.assertIn("Previous write of size 8", self.finds("race", "db: ./bugs other race"))
        self.assertIn("halt_on_error=0 allows a report", self.run_lines(
            "a: ./bugs locked other\nb: TSAN_OPTIONS=verbosity=0:halt_on_error=0 ./bugs race"))

    def test_a_correct_program_keeps_its_text_and_its_variables(self):
        self.build(UBSAN)
        self.run_lines("db: ./bugs quote env")
        log = (self.project / "store/latest/node-logs/db.log").read_text()
        self.assertIn("TZ=UTC", log)
        self.assertNotIn("SAN_OPTIONS", log)

    def test_an_early_report_is_no_problem_of_the_set_up(self):
        self.build(UBSAN)
        for flags in (), ("--runs", "2"):
            self.assertNotRegex(self.finds("overflow", "db: ./bugs overflow", *flags),
                                "did not start|set-up")

    def test_a_report_in_the_control_run_of_a_job(self):
        self.build(UBSAN)
        self.write("Procfile", "job: sleep 3; cat out\n"
                   "w: mkdir once && sleep 2 && ./bugs overflow exit && echo 1 >out; sleep 99\n")
        self.write("cluster.json", json.dumps({"procfile": "Procfile", "shared_machine": True}))
        output = self.ordain("test", "--cluster", ".", "--no-shrink", "--set",
                             '/faults=[{"at": "1.5s", "kill": "w", "for": "0.1s"}]', status=1)
        self.assert_reports(output, "overflow", "in a rerun without faults, w")

    def test_a_report_in_the_control_run_of_a_cluster(self):
        self.build(UBSAN)
        self.write("client", """#!/bin/sh
put() { echo '{"type": "invoke", "f": "write", "key": 0, "value": 1}'; sleep 1; echo "$1"; }
put '{"type": "ok"}'
while :; do put '{"type": "fail"}'; done
""")
        self.finds("overflow", "db: mkdir once && sleep 3 && ./bugs overflow; sleep 999",
                   node="in a rerun without faults, db",
                   faults=[{"at": "2.5s", "kill": "db", "for": "0.1s"}])

    def test_a_maelstrom_node(self):
        self.build(UBSAN)
        self.assert_reports(self.ordain("test", "-w", "echo", "--node-count", "1", "--no-shrink",
                                        "--bin", "bugs", "overflow", status=1), "overflow", "n0")

    def test_a_saved_run_ignores_reports(self):
        self.project = self.home / "saved"
        shutil.copytree(HERE.parent / "released/0.12/quirks/sanitizers_ignored", self.project)
        replay = "replay", "repro.json", "--cluster", ".", "--lenient"
        self.assertIn("REPRODUCED", self.ordain(*replay))
        self.assertIn("got a report",
                      self.ordain(*replay, "--set", "fault_semantics=0.13", status=1))


def main():
    with BUILT:
        result = unittest.main(exit=False).result
    sys.exit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)


if __name__ == "__main__":
    main()
