#!/usr/bin/env python3
"""Tests a cluster file's "build" and its cache. Usage: builds_test.py ORDAIN"""
import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ORDAIN = str(Path(sys.argv.pop(1)).resolve())
COPY = 'cp "$0/src/text" out'


class Builds(unittest.TestCase):
    def setUp(self):
        self.home = Path(tempfile.mkdtemp(prefix="with space "))
        self.addCleanup(shutil.rmtree, self.home)
        self.cache = self.home / ".cache/ordain"
        (self.home / "src").mkdir()
        os.mkfifo(self.home / "pipe")

    def start(self, script, text, inputs=(), verb=("test",), **env):
        """Builds with this source. In a test, `init` prints the file `out` and fails on purpose."""
        (self.home / "src/text").write_text(text)
        role = {"command": ["sh"]}
        if verb == ("test",):
            role["init"] = ["sh", "-c", 'echo "got $(cat "$0")."; false', "{{build}}/out"]
        (self.home / "c.json").write_text(json.dumps({
            "build": {"command": ["sh", "-c", script, "{{dir}}"], "inputs": inputs},
            "servers": {"db": role}, "clients": {"command": ["sh"]}}))
        env.update(PATH="/usr/bin:/bin", HOME=self.home)
        return subprocess.Popen([ORDAIN, *verb, "--cluster", "c.json"], cwd=self.home, text=True,
                                env=env, stderr=subprocess.PIPE)

    def build(self, *arguments, **options):
        output = " ".join(self.start(*arguments, **options).communicate()[1].split())
        if "programs cannot run here" in output:
            self.skipTest("programs cannot run here")
        return output

    def results(self, kind):
        return sorted(path.read_text() for path in self.cache.glob(kind + "/*/out"))

    def test_an_unlisted_source_is_never_stale(self):
        for script in (COPY, COPY + "; touch -t 200001010000 out", "mkdir sub && " + COPY,
                       'cp -r "$0/src" src; ln -sf "$PWD/src/text" out'):
            for text in "abc":
                self.assertIn(f"got {text}.", self.build(script, text), script)

    def test_keeps_its_results_through_an_error(self):
        script = '[ -s "$0/src/text" ] && cat "$0/src/text" >>out'
        for text, expected in ("a", "got a."), ("b", "got ab."), ("", "failed"), ("c", "got abc."):
            self.assertIn(expected, self.build(script, text))

    def test_a_changed_input_empties_the_one_folder(self):
        for text in "ab":
            self.assertIn(f"got {text}.", self.build("[ -e out ] || " + COPY, text, ["src"]))
        self.assertEqual(self.results("*"), ["b", "b"])

    def test_a_killed_build_ends_and_leaves_nothing(self):
        script = f'[ -e out ] || {COPY}; [ -z "$HANG" ] || exec sleep 999 >"$0/pipe"'
        self.build(script, "old")
        with self.start(script, "old", HANG="1") as first, open(self.home / "pipe") as pipe:
            first.kill()
            pipe.read()  # until `sleep` has been killed
        self.assertIn("got new.", self.build(script, "new"))

    def test_neither_a_build_nor_pruning_changes_the_files_of_a_running_command(self):
        self.build(COPY, "old")
        with self.start(COPY, "old", verb=("run", "pipe")), open(self.home / "pipe", "w"):
            self.assertIn("got new.", self.build(COPY, "new", ORDAIN_CACHE_DAYS="0"))
            self.assertEqual(self.results("clusters"), ["new", "old"])

    def test_prunes_old_builds(self):
        self.build(COPY + " # 1", "old")
        for path in self.cache.glob("*/*.used"):
            os.utime(path, (0, 0))
        self.build(COPY + " # 2", "recent")
        self.build(COPY, "new")
        self.assertEqual(self.results("*"), ["new", "new", "recent", "recent"])
        self.assertIn("not a number of days", self.build(COPY, "new", ORDAIN_CACHE_DAYS="soon"))


if __name__ == "__main__":
    result = unittest.main(exit=False).result
    sys.exit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)
