#!/usr/bin/env python3
"""Tests maintenance faults with servers that are shell scripts. Usage: THIS_FILE ORDAIN"""
import json
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import running

ORDAIN = str(Path(sys.argv.pop(1)).resolve())
CLIENT = """while :; do for f in write read; do
  echo '{"type": "invoke", "f": "'$f'", "value": 1}'
  read -t 0.3 line
  echo '{"type": "ok", "value": 1}'
  [ -z "$line" ] || { echo final >&2; exit; }
done; done"""
LISTENER = "import socket; s = socket.create_server(('', 7000)); input()"
SLOW_STOP = "trap 'sleep 2; exit' TERM"


def bash(script):
    return ["bash", "-c", script, "bash"]


def server(script=":"):
    return bash(script + "; echo serving; while :; do read -t 100; done")


def at(time, lasts=None, **action):
    return {"at": f"{time}s", **action, **({"for": f"{lasts}s"} if lasts else {})}


def task(time, target="db1"):
    return at(time, admin={"task": "work", "target": target})


class Maintenance(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def ordain(self, status, *words):
        run = running.ordain(ORDAIN, *words, statuses=[status], skip=self.skipTest, cwd=self.folder,
                             stderr=subprocess.STDOUT)
        return " ".join(run.stdout.split())

    def expect(self, status, faults=(), script=":", flags="--no-shrink", top=None, work=None,
               others=None, **role):
        """The faults end at 10 s. `work` is an admin task, and `others` has further roles."""
        role = {"count": 2, "command": server(script), "ready": {"log": "serving"}, **role}
        file = {"servers": {**(others or {}), "db": role}, "clients": {"command": bash(CLIENT)},
                "admin": {"work": work} if work else {}, "check": {"model": "cas-register"},
                "time_limit": "7s", **(top or {})}
        (self.folder / "cluster.json").write_text(json.dumps(file))
        settings = ["--set", f"/faults={json.dumps(faults)}"] if faults else []
        return self.ordain(status, "test", "--cluster", "cluster.json", "--jobs", "1",
                           *flags.split(), *settings)

    def times(self, node, text):
        """Returns the whole seconds at which the node's log has the text."""
        log = (self.folder / f"store/latest/node-logs/{node}.log").read_text()
        return [int(time) for time in re.findall(rf"^ *(\d+)\..*{text}", log, re.M)]

    def test_a_role_has_a_user_and_first_arguments_and_the_setup_has_variables(self):
        setup = [{"command": bash("echo $WORD"), "env": {"WORD": "{{db.count}} servers"}}]
        self.expect(0, [at(2, 1, kill="all"), at(4, 1, crash="all")],
                    'echo "<$*> $(id -un) $(id -u) $(stat -c %U made) $(cat made)"',
                    user="dba", init=bash("id -gn > made"), top={"setup": setup},
                    first_args=["{{if db1}}--new{{end}}"])
        self.assertEqual(self.times("db1", "<--new> dba 1000 dba dba"), [0])
        self.assertEqual(self.times("db1", "<> dba"), [3, 5])
        self.assertEqual(self.times("db2", "<> dba"), [0, 3, 5])
        self.assertEqual(self.times("setup", "2 servers"), [0])

    def test_only_a_clean_exit_is_no_crash(self):
        faults = [at(2, 1, terminate="db1")]
        for script, stop in ((":", {}), ("trap 'exit 0' TERM", {}), ("trap 'exit 143' TERM", {}),
                             ("trap '' TERM; trap 'exit 3' INT",
                              {"signal": "SIGINT", "statuses": [3]})):
            self.assertIn("1 of 1 stop ended in time", self.expect(0, faults, script, stop=stop))
            self.assertEqual(self.times("db1", "serving"), [0, 3])
        for script in ("trap 'exit 3' TERM", "trap 'kill -KILL $$' TERM"):
            self.assertIn("while it was stopping", self.expect(1, faults, script))

    def test_a_deaf_or_paused_server_is_killed_after_the_grace_period(self):
        for script, more in (("trap '' TERM", []), (":", [at(1, 8, pause="db1")])):
            faults = [at(2, 1, terminate="db1"), *more]
            self.assertIn("0 of 1 stop", self.expect(0, faults, script, stop={"grace": "3s"}))
            self.assertEqual(self.times("db1", "killed after its grace period"), [5])
            self.assertEqual(self.times("db1", "serving"), [0, 5])

    def test_overlapping_stops_send_one_signal_and_spare_the_next_process(self):
        self.expect(0, [at(2, 1, terminate="db1"), at(2.5, 1, terminate="db1"),
                        at(3, 2, crash="db1")], SLOW_STOP)
        self.assertEqual(self.times("db1", "SIGTERM"), [2])
        self.assertEqual(self.times("db1", "serving"), [0, 5])

    def test_a_rolling_restart_waits_for_each_kind_of_readiness(self):
        faults = [at(5, rolling_restart="all")]
        for script, ready in (("sleep 2", {"log": "serving"}), (":", {"command": ["sleep", "2"]})):
            self.expect(0, faults, script, ready=ready)
            self.assertEqual(self.times("db1", "SIGTERM") + self.times("db2", "SIGTERM"), [5, 7])
        self.assertIn("db1 did not meet", self.expect(4, faults, "mkdir once || read"))
        self.assertEqual(self.times("db2", "SIGTERM"), [])

    def test_a_stop_waits_for_max_down(self):
        self.expect(0, [at(1, 4, kill="db2"), at(2, rolling_restart="db1")],
                    flags="--set /max_down=1")
        self.assertEqual(self.times("db1", "SIGTERM"), [5])

    def test_a_version_lasts_until_the_next_upgrade(self):
        faults = [at(1, upgrade={"target": "db1", "version": "2"}), at(3, 1, crash="db1"),
                  at(5, upgrade={"target": "all", "version": "2"}),
                  at(8, upgrade={"target": "db1", "version": "initial"})]
        self.expect(0, faults, "echo former", flags="--verify", versions={"2": server("echo new")},
                    others={"proxy": {"command": server()}})
        self.assertEqual([self.times("db1", "former"), self.times("db1", "new")], [[0, 8], [1, 4]])
        self.assertEqual([self.times("db2", "new"), self.times("proxy1", "serving")], [[5], [0]])

    def test_a_task_that_never_succeeds_leaves_the_run_undecided(self):
        for text, target, work in (
                ("never succeeded", "db1", ["false"]), ("never began", "paused", ["true"]),
                ("never succeeded", "db1", {"command": ["sleep", "9"], "timeout": "1s"}),
                ("never finished for db1", "db1", {"steps": [["true"], ["sleep", "99"]]})):
            self.assertIn(f"admin task work {text}", self.expect(4, [task(2, target)], work=work))
        report = self.expect(0, [task(2, "all")], work=["test", "{{name}}", "=", "db2"])
        self.assertIn("1 of 5 admin commands succeeded", report)

    def test_a_task_that_failed_during_the_faults_is_tried_after_them(self):
        self.expect(0, [at(1, kill="db1"), task(2, "any")],
                    work=bash(": <>/dev/tcp/{{address}}/7000"),
                    count=1, ready={"port": 7000}, command=["/usr/bin/python3", "-Sc", LISTENER])
        self.assertEqual(self.times("db1", "succeeds"), [10])

    def test_neither_healing_nor_a_restart_interrupts_a_task(self):
        work = {"steps": ["stop", ["sleep", "8"], "wipe", "start"]}
        self.expect(0, [task(8), at(9, restart="db1")], "mkdir data && echo empty", work=work)
        self.assertEqual(self.times("db1", "empty"), [0, 16])
        self.assertEqual(self.times("c1", "final"), [19])

    def test_a_failure_shrinks_to_a_name_and_replays(self):
        flags = "--nemesis upgrade,admin,terminate,rolling-restart --out found"
        report = self.expect(1, flags=flags, versions={"2": "false"}, work=["true"])
        self.assertNotIn("read by gdb", report)  # a clean stop has no stack
        (repro,) = self.folder.glob("found/*[0-9a-f].json")
        text = repro.read_text()
        (fault,) = json.loads(text)["faults"]
        self.assertEqual(fault["upgrade"]["version"], "2")
        self.assertNotIn("serving;", text)
        self.assertIn("changes to version 2",
                      self.ordain(0, "replay", repro, "--cluster", "cluster.json"))

    def test_mistakes_are_refused(self):
        for text, settings in (
                ('no admin task "work"', {"faults": [task(1)]}),
                ('no version "3"', {"faults": [at(1, upgrade={"target": "all", "version": "3"})]}),
                ("applies only to servers", {"faults": [at(1, terminate="c1")]}),
                ("needs a lasting fault", {"faults": [at(1, 1, rolling_restart="all")]}),
                ('has no "versions"', {"flags": "--nemesis upgrade"}),
                ('has no "admin"', {"top": {"nemesis": ["admin"]}}),
                ('mean "admin=work"', {"flags": "--nemesis admin=wokr", "work": ["true"]}),
                ("the target is running", {"work": {"steps": ["wipe"]}}),
                ("leaves its target stopped", {"work": {"steps": ["stop"]}}),
                ("unknown placeholder", {"work": ["echo", "{{nam}}"]}),
                ("was not found", {"versions": {"2": "no-such-program"}}),
                ("a user's name", {"user": "a:b"})):
            self.assertIn(text, self.expect(2, **settings))

    def test_other_protocols_refuse_maintenance(self):
        scenario = {"protocol": "raft", "faults": [at(1, terminate="any")]}
        (self.folder / "raft.json").write_text(json.dumps(scenario))
        for words in ("run raft.json", "test --bin cat -w echo --nemesis terminate"):
            self.assertIn("servers of a cluster file", self.ordain(2, *words.split()))


if __name__ == "__main__":
    result = unittest.main(exit=False).result
    sys.exit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)
