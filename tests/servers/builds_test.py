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
STAMP = "; date +%s%N >>out"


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
        role = {"command": ["sh", "-c", 'cat "$0"; false', "{{build}}/out"]}
        if verb == ("test",):
            role["init"] = ["sh", "-c", 'echo "got $(cat "$0")."; false', "{{build}}/out"]
        (self.home / "c.json").write_text(json.dumps({
            "build": {"command": ["sh", "-c", script, "{{dir}}"], "inputs": inputs},
            "servers": {"db": role}, "clients": {"command": ["sh"]}}))
        env.update(PATH="/usr/bin:/bin", HOME=self.home)
        return subprocess.Popen([ORDAIN, *verb, "--cluster", "c.json"], cwd=self.home, text=True,
                                env=env, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)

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

    def stamped(self, script, *verb, **env):
        """Builds with a time stamp, and returns the result that the nodes get."""
        self.build(script + STAMP, "a", verb=verb, **env)
        return max(self.cache.glob("clusters/*/out"), key=os.path.getmtime).read_text()

    def save(self, script):
        shutil.rmtree(self.home / "found", ignore_errors=True)
        return self.stamped(script, "test", "--no-shrink", "--no-store", "--out", "found")

    def results_of(self, script, *changes):
        """Replays after each change. Counts how often the saved build could not be used so far."""
        shutil.rmtree(self.cache, ignore_errors=True)
        saved, counts = self.save(script), [0]
        for change in changes:
            subprocess.run(["sh", "-ec", change], cwd=self.home, check=True)
            is_new = self.stamped(script, "replay", "found") != saved
            counts.append(counts[-1] + is_new)
            if is_new:
                saved = self.save(script)
        return "".join(map(str, counts))

    def test_a_repro_keeps_its_build_until_a_source_changes(self):
        (self.home / "src/a.h").write_text("a")
        script = 'ls "$0"; (cd "$0/src" && cat *.h) >out; [ ! -e "$0/flag" ] || echo flag >>out'
        for change in ("echo b >src/a.h", "echo c >src/b.h", "rm src/a.h", "touch flag", "rm flag",
                       "truncate -s 1 .cache/ordain/builds/*.kept/files/*"):
            unrelated = "touch src/*; chmod +x src/*; echo x >>notes; rm -r .cache/ordain/clusters"
            self.assertEqual(self.results_of(script, change, unrelated), "011", change)

    def test_a_file_that_the_build_looks_up_links_or_touches_is_an_input(self):
        for script, change in (('stat -c %s "$0/src/size" >out', "echo more >>src/size"),
                               ('ln -f "$0/src/size" x; cat x >out', "echo more >>src/size"),
                               ('touch "$0/src/size"; cat "$0/src/size" >out; echo >>"$0/log"',
                                "echo more >>src/size"),
                               ('ln -sf "$0"/src/*.h .; : >out', "touch src/new.h")):
            (self.home / "src/size").write_text("a")
            self.assertEqual(self.results_of(script, ":", change, ":"), "0011", script)

    def test_only_a_variable_that_the_build_names_empties_its_folder(self):
        (self.home / "src/script").write_text('printf %s "$WINDOW" >>out')
        for expected, env in (("a", {}), ("aa", {"BUILD_NUMBER": "2", "OLDPWD": "/usr"}),
                              ("b", {"WINDOW": "b"})):
            output = self.build('sh "$0/src/script"', "", **{"WINDOW": "a", **env})
            self.assertIn(f"got {expected}.", output)

    def test_keeps_only_recently_used_builds(self):
        saved = self.save(": >out")
        for _ in range(2):
            for _ in range(30):
                self.assertNotEqual(self.stamped(": >out", "test"), saved)
            self.assertEqual(self.stamped(": >out", "replay", "found"), saved)
        for part in "files", "records":
            self.assertEqual(len(list(self.cache.glob(f"builds/*.kept/{part}/*"))), 50)

    def test_a_source_that_a_failed_build_has_compiled_is_not_missed(self):
        script = '! rmdir ~/edit || { cp "$0/src/text" object; exit 1; }; cat object >out || :'
        for _ in range(2):
            self.build(script, "new")
        (self.home / "edit").mkdir()
        self.assertIn("failed", self.build(script, "new"))
        self.assertIn("got new.", self.build(script, "new"))

    def test_a_build_that_cannot_be_traced_always_gives_its_newest_result(self):
        connect = "import socket; socket.socket(socket.AF_UNIX).connect_ex('server')"
        debug = "import ctypes, sys; sys.exit(ctypes.CDLL(None).ptrace(0, 0, 0, 0))"
        for code in connect, debug:
            script = f'{sys.executable} -Sc "{code}" || exit; : >out'
            self.assertEqual(self.results_of(script, ":"), "01", code)

    @unittest.skipUnless(shutil.which("cc"), "no C compiler")
    def test_a_build_can_run_a_program_with_a_sanitizer(self):
        command = "echo 'int main() {}' | cc -fsanitize=address -x c - && ./a.out"
        if subprocess.run(command, shell=True, cwd=self.home, capture_output=True).returncode == 0:
            self.assertIn("got a.", self.build('"$0/a.out" && ' + COPY, "a"))

    def test_a_daemon_outlives_the_build(self):
        self.build(COPY + '; (read -r line <"$0/pipe"; echo "$line" >"$0/pipe") &', "a")
        (self.home / "pipe").write_text("alive\n")
        self.assertEqual((self.home / "pipe").read_text(), "alive\n")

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
