#!/usr/bin/env python3
"""Tests the order, the inodes and the modes of a node's files. Usage: files_test.py ORDAIN"""
import json
import os
import shutil
import subprocess
import unittest
from pathlib import Path

import running
from command_test import ORDAIN, PATH, Project, flat, row

TESTS = Path(__file__).resolve().parents[1]
NOBODY = 65534
# Fails if the two folders have different orders, or if a change of one reorders its other entries.
ORDER = """#!/bin/sh
mkdir own && (cd own && touch a b c d e f g h)
order=$(ls -U own)
echo $order
sleep 1
touch own/new
[ "$order" = "$(ls -U given)" ] && [ "$order" = "$(ls -U own | grep -v new)" ]
"""
# A Maelstrom node that logs the order of its files. Its pipes must keep their inodes in a copy.
NODE = """import json, os, sys
pipes = [os.pipe()[0], os.pipe()[0]]
inodes = [os.fstat(each).st_ino for each in pipes]
for request in map(json.loads, sys.stdin):
    assert inodes[::-1] == [os.fstat(each).st_ino for each in pipes[::-1]] != inodes
    body = request["body"]
    if body["type"] == "init":
        for name in "abcdefgh":
            os.mkdir(name)
        print("order", "".join(os.listdir(".")), file=sys.stderr)
    body |= {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": body}), flush=True)
"""


class Order(Project):
    def test_the_seed_chooses_one_for_all_folders(self):
        self.write("order", ORDER)
        for name in "abcdefgh":
            self.write(f"given/{name}", "")
        orders = {self.output(f"test --seed {seed} -- ./order")[0] for seed in (1, 2, 3, 1)}
        self.assertEqual(len(orders), 3)

    def test_runs_that_share_a_start_have_their_own(self):
        self.write("node.py", NODE)
        orders = set()
        for seed in 1, 2:
            self.ordain(f"test -w echo --node-count 1 --time-limit 1 --seed {seed} --verify "
                        "--set /config/start_seeds=1 --bin /usr/bin/python3 -- -IS node.py")
            log = (self.folder / "store/latest/node-logs/n0.log").read_text()
            orders.add(log.split("order ")[1][:8])
        self.assertEqual(len(orders), 2)

    def test_a_batch_job_has_the_same_result_with_every_seed(self):
        for name in "abcdefgh":
            self.write(f"given/{name}", "")
        self.write("Procfile", "job: echo $(ls -U given)\n")
        self.write("cluster.json", '{"procfile": "Procfile", "output": ["-"]}')
        self.ordain("test --cluster . --faults none")

    def test_a_repro_of_0_14_keeps_the_sorted_one(self):
        shutil.copytree(TESTS / "released/0.14/quirks/sorted_folders", self.folder,
                        dirs_exist_ok=True)
        replay = "replay repro.json --lenient {} -- sh newest.sh"
        self.assertIn("REPRODUCED", self.ordain(replay.format("")))
        self.assertIn("did not reproduce",
                      self.ordain(replay.format("--set fault_semantics=0.15"), 1))


class Inodes(Project):
    def test_a_repro_recurs_in_a_second_clone(self):
        self.write("../../.git/HEAD", "")
        self.write("data/file", "")
        command = "-- sh -c 'stat -c %d,%i,%h,%a . .. data data/file; ls -Ui data; false'"
        self.ordain(f"test {command}", 1)
        clone = shutil.copytree(self.home / "lab", self.home / "other/clone", symlinks=True)
        self.folder = clone / "src/raft"
        (self.folder / "data/file").chmod(0o664)
        os.link(self.folder / "data/file", self.home / "second name")
        self.assertIn("the digest is the same", flat(self.ordain(f"replay store/latest {command}")))

    def test_a_file_of_the_project_keeps_its_inode_when_it_changes(self):
        self.write("data/file", "")
        show = "stat -c %d,%i data data/file"
        lines = self.output(f"test -- sh -c '{show}; echo >>data/file; {show}'")
        self.assertEqual(lines[:2], lines[2:])
        self.assertNotEqual(*lines[:2])


class Dates(Project):
    def test_make_remakes_just_the_outdated_files(self):
        self.write("Makefile", "check: made\n\tsh made\nmade: source\n\tcp source made\n")
        self.write("made", "true")
        self.write("source", "false")
        for newer, status in ("source", 1), ("made", 0):
            for name in "made", "source":
                os.utime(self.folder / name, ns=(0, 17 * 10**17 + (name == newer) * 10**6))
            self.ordain("test -- make check", status)


class Modes(Project):
    def as_user(self, *words, **options):
        """Runs a program as a user other than root, who need not be able to reach its folder."""
        if os.geteuid() == 0:
            for path in self.home, *self.home.rglob("*"):
                os.lchown(path, NOBODY, NOBODY)
            options |= {"user": NOBODY, "group": NOBODY, "extra_groups": []}
        with open(words[0], "rb") as program:
            return running.ordain(*words, executable=f"/proc/self/fd/{program.fileno()}",
                                  pass_fds=[program.fileno()], cwd=self.folder, skip=self.skipTest,
                                  env={"PATH": PATH, "HOME": self.home}, **options).stdout

    def test_they_refuse_what_linux_refuses(self):
        subprocess.check_call(["gcc", "-D_GNU_SOURCE", "-pthread", TESTS / "runner/probes/files.c",
                               "-o", self.folder / "probes"])
        names = "modes_of_a_file", "modes_of_a_folder"
        native = self.as_user(self.folder / "probes", *names, statuses=[0])
        self.assertIn("EACCES", native)
        simulated = self.output(
            "test --set /config/unprivileged=true -- ./probes " + " ".join(names))
        self.assertEqual(list(map(str.strip, simulated)), list(map(str.strip, native.splitlines())))

    def test_a_repro_keeps_the_user_who_has_started_the_test(self):
        self.write("secret", "")
        (self.folder / "secret").chmod(0o444)
        report = self.as_user(ORDAIN, "test", "--", "sh", "-c", "echo >secret", statuses=[1])
        self.assertIn("Permission denied", report)
        self.assertIn("the digest is the same", flat(self.ordain(row(report, "reproduce"))))
        self.ordain("test -- sh -c 'echo >secret'", 0 if os.geteuid() == 0 else 1)

    def test_such_a_command_is_not_root_and_owns_its_project(self):
        self.write("check", "set -e; [ $(id -u) != 0 ]; [ -O . ]; [ -O check ]\n"
                   "mkdir in out; touch in/file; chmod 555 in; tar c in | tar x -C out\n")
        self.ordain("test --set /config/unprivileged=true -- sh check")

    def test_they_apply_to_the_user_of_a_role(self):
        self.write("Procfile", "job: touch secret; chmod 0 secret; cat secret\n")
        for user, status in ("root", 0), ("worker", 1):
            self.write("cluster.json", json.dumps({"procfile": "Procfile", "servers": {"job": {
                "user": user}}}))
            self.ordain("test --cluster . --set /config/unprivileged=false", status)


if __name__ == "__main__":
    unittest.main()
