#!/usr/bin/env python3
"""Runs stories against real servers. Usage: stories_test.py ORDAIN"""
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

import running

ORDAIN = str(Path(sys.argv.pop(1)).resolve())
ROOT = Path(__file__).resolve().parents[2]
PUT, GET = {"put": {"x": 1}}, {"get": "x", "expect": 1}
# A client in another language, whose "server" is this shell's own variable.
SHELL_CLIENT = """echo '{"type": "ready", "actions": ["get"]}'
while read -r line; do
  echo "$line" >&2
  echo '{"type": "invoke", "f": "read", "key": 0}'
  echo '{"type": "ok", "value": null}'
done"""


class Stories(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.project = Path(folder.name, "project")
        running.ordain(ORDAIN, "new", self.project, "--cluster", statuses=[0])

    def ordain(self, status: int, *words: object) -> str:
        """Returns the output as one line."""
        run = running.ordain(ORDAIN, *words, statuses=[status], skip=self.skipTest,
                             cwd=self.project, stderr=subprocess.STDOUT,
                             env={**os.environ, "PATH": "/usr/bin:" + os.environ["PATH"]})
        return " ".join(run.stdout.split())

    def story(self, status: int, events: list[Any], *words: object, verb: str = "run",
              **keys: object) -> str:
        story = {"protocol": "cluster", "seed": 1, **keys, "events": events}
        (self.project / "own.json").write_text(json.dumps(story))
        return self.ordain(status, verb, "own.json", "--cluster", ".", *words)

    def edit_cluster(self, **keys: object) -> None:
        path = self.project / "cluster.json"
        path.write_text(json.dumps({**json.loads(path.read_text()), **keys}))

    def use_project(self, source: str) -> None:
        shutil.rmtree(self.project)
        shutil.copytree(ROOT / source, self.project)

    def use_module(self, workload: str, check: dict[str, str], servers: int = 1) -> list[str]:
        self.use_project("tests/servers/module")
        role = json.loads((self.project / "cluster.json").read_text())["servers"]["db"]
        self.edit_cluster(check=check, servers={"db": {**role, "count": servers}})
        return ["--var", f"workload={workload}"]

    def test_every_run_finds_the_missing_sync_of_the_template(self) -> None:
        words = "run", "story.json", "--cluster", ".", "--seeds", "1..8"
        self.assertIn("8 passed", self.ordain(0, *words))
        failures = self.ordain(1, *words, "--var", "sync=never")
        self.assertIn("0 passed, 8 failed", failures)
        self.assertIn("line 6 (get x): expected 1, but got null from db1", failures)

    def test_an_update_after_a_restart_uses_no_stale_connection(self) -> None:
        report = self.story(0, [PUT, {"crash": "all", "for": "1s"},
                                {"put": {"x": "red"}, "expect": "ok"},
                                {"get": "x", "to": "db1", "expect": "red"},
                                {"get": "y", "expect": None}], "--verify")
        self.assertIn("c1: get x -> red from db1, as expected", report)

    def test_expectations_decide(self) -> None:
        self.assertIn("expected 2, but got 1", self.story(1, [PUT, {"get": "x", "expect": 2}]))
        report = self.story(1, [PUT, {"kill": "all"}, GET])
        self.assertIn("but got no response within 5s", report)
        self.assertIn("ConnectionRefusedError", report)
        self.story(0, [{"pause": "db1"}, {**PUT, "timeout": "2s", "expect": "no response"},
                       {"resume": "db1"}, {**PUT, "expect": "ok"}, GET])

    def test_an_expected_write_needs_no_read(self) -> None:
        self.story(0, [{**PUT, "expect": "ok"}])
        self.story(4, [PUT])

    def test_without_an_expectation_the_history_decides(self) -> None:
        events = [PUT, {"crash": "all", "for": "1s"}, {"get": "x"}]
        self.story(0, events)
        self.story(1, events, "--var", "sync=never")
        self.edit_cluster(check={"command": ["false"]})
        self.story(4, events)

    def test_concurrent_requests_get_their_own_clients(self) -> None:
        report = self.story(0, [{**PUT, "wait": False}, {"put": {"x": 2}}, {"wait": "1s"},
                                {"get": "x", "expect": {"any": [1, 2]}}])
        self.assertIn("c2: put x = 2 -> ok", report)

    def test_the_story_waits_for_the_servers(self) -> None:
        role = {"ports": {"api": 7000},
                "command": ["sh", "-c", "sleep 40; exec python3 {{dir}}/server.py 7000 always"]}
        self.edit_cluster(servers={"db": role})
        self.story(0, [PUT, GET])
        report = self.story(0, [PUT, GET], "--faults", "pause")
        self.assertLess(report.index("c1: put x = 1"), report.index("db1 pauses"))
        self.edit_cluster(servers={"db": {**role, "ports": {"api": 7001}}})
        self.assertIn("before the servers were ready", self.story(4, [PUT, GET]))
        self.assertIn("before its client had started", self.story(4, [{**PUT, "at": "1s"}]))

    def test_fuzz_finds_shrinks_and_replays_a_lost_write(self) -> None:
        words = "--faults", "crash", "--runs", 8, "--jobs", 1
        self.assertIn("8 passed", self.story(0, [PUT, GET], *words, verb="fuzz"))
        noise = [{"put": {"y": 2}}, {"pause": "db1", "for": "100ms"}]
        report = self.story(1, [*noise, PUT, GET], *words, "--var", "sync=never",
                            "--until-failure", verb="fuzz")
        repro = re.findall(r"ordain replay .*?(\S+\.json)", report)[0]
        shrunk = json.loads((self.project / repro).read_text())
        self.assertNotIn(noise[1], shrunk["events"])
        self.assertNotIn(GET, shrunk["events"])
        self.ordain(0, "replay", repro, "--cluster", ".", "--var", "sync=never")
        self.ordain(0, "replay", repro, "--cluster", ".", "--expect-pass")

    def test_liveness_finds_a_server_that_stays_stuck(self) -> None:
        words = self.use_module("Register", {"model": "cas-register"})
        events = [PUT, {"kill": "all", "for": "1s"}]
        self.story(0, events, *words, liveness=True)
        self.assertIn("recovers is violated", self.story(
            1, events, *words, "--var", "server=hangs_at_restart", liveness=True))

    def test_cas_sets_and_queues(self) -> None:
        swaps = [PUT, {"cas": {"x": [2, 3]}, "expect": "failed"},
                 {"cas": {"x": [1, 2]}, "expect": "ok"}, {"get": "x", "expect": 2}]
        words = self.use_module("Register", {"model": "cas-register"})
        self.story(0, swaps, *words)
        self.story(1, swaps, *words, "--var", "server=unconditional")
        adds = [{"add": 2}, {"add": "red"}, {"kill": "all", "for": "1s"},
                {"read": True, "expect": ["red", 2]}]
        words = self.use_module("Set", {"model": "set"})
        self.story(0, adds, *words)
        self.story(1, adds, *words, "--var", "server=forgets")
        queue = [{"enqueue": 1}, {"enqueue": 2}, {"dequeue": True, "expect": 1}]
        words = self.use_module("Queue", {"model": "total-queue"})
        self.story(0, queue, *words)
        self.story(1, queue, *words, "--var", "server=stack")

    def test_a_refused_request_goes_to_the_next_server_unless_it_names_one(self) -> None:
        words = self.use_module("Register", {"model": "cas-register"}, servers=3)
        report = self.story(0, [PUT, {"get": "x", "to": "db1", "expect": "no response"}, GET],
                            *words, "--var", "server=last_leads")
        self.assertIn("put x = 1 -> ok from db3", report)

    def test_the_ports_of_a_procfile_name_its_servers(self) -> None:
        self.use_project("tools/examples/gateway")
        events = [PUT, {"get": "x", "to": "right"}, {"cut": ["right", "db"]},
                  {"put": {"x": 2}, "to": "left"}, {"get": "x", "to": "right", "timeout": "10s"}]
        self.assertIn("consistent is violated", self.story(1, events))
        self.assertIn("/events/0/get: the client has no address of db; its servers are localhost:",
                      self.story(2, [{"get": "x", "to": "db"}]))
        shutil.copy(self.project / "Procfile.fixed", self.project / "Procfile")
        self.story(0, events)

    def test_only_the_final_reads_show_whether_replicas_converge(self) -> None:
        self.use_project("tools/examples/gateway")
        client = self.project / "workload.py"
        client.write_text(client.read_text().replace(").run()", ", eventual=True).run()"))
        for liveness in False, True:
            self.story(0, [PUT, GET], liveness=liveness)

    def test_a_client_in_another_language_takes_requests(self) -> None:
        self.edit_cluster(clients={"command": ["sh", "-c", SHELL_CLIENT]})
        self.assertIn('{"action": "get", "key": 0, "server": "db1", "timeout_ms": 5001}',
                      self.story(1, [GET], "--verbose"))

    def test_a_client_that_cannot_take_a_request_is_an_error(self) -> None:
        swap = [PUT, {"cas": {"x": [1, 2]}}]
        message = "/events/1/cas: the client has no function for cas; it takes put, get"
        self.assertIn(message, self.story(2, swap))
        self.assertIn(message, self.story(2, swap, "--runs", 4, "--jobs", 2, verb="fuzz"))
        shutil.copy(ROOT / "tests/released/0.14/cluster/ordain_client.py", self.project)
        self.assertIn("chooses its own operations", self.story(2, [PUT]))
        for command, reason in (["true"], "has exited"), (["sleep", "999"], "printed no line"):
            self.edit_cluster(clients={"command": command})
            self.assertIn(reason, self.story(2, [PUT]))
        words = self.use_module("Bank", {"model": "bank"})
        self.assertIn("only a Register, Set or Queue", self.story(2, [PUT], *words))

    def test_the_story_of_a_maelstrom_program_takes_faults_too(self) -> None:
        story = {"protocol": "maelstrom", "nodes": 2, "events": [{"echo": "hello"}]}
        (self.project / "echo.json").write_text(json.dumps(story))
        node = ROOT / "tools/examples/maelstrom/python/echo.py"
        report = self.ordain(0, "run", "echo.json", "--faults", "pause", "--seed", 1, "--bin", node)
        self.assertIn("pauses", report)

    def test_mistakes_in_the_story_are_errors(self) -> None:
        self.assertIn("add --cluster FILE", self.ordain(2, "run", "story.json"))
        self.assertIn('remove "nodes"', self.story(2, [PUT], nodes=3))
        self.assertIn("one of: db1", self.story(2, [{**PUT, "to": "n1"}]))
        self.assertIn("numbers from 1", self.story(2, [{"put": {"x": 0}}]))
        self.assertIn("background clients", self.story(2, [PUT], clients={"operations": 9}))
        (self.project / "cluster.json").unlink()
        (self.project / "Procfile").write_text("job: true\n")
        self.assertIn("a job has no client", self.story(2, [PUT]))


if __name__ == "__main__":
    unittest.main()
