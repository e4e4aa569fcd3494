#!/usr/bin/env python3
"""Tests ordain_common.py with odd and with lazy servers. Usage: common_test.py ORDAIN"""
import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import running

ORDAIN = str(Path(sys.argv.pop(1)).resolve())
PASSED, INCONSISTENT = ({0}, "PASSED"), ({1}, "consistent is violated")
EVENTUAL = "dict(eventual=True, pause=0.2)"


class Common(unittest.TestCase):
    def expect(self, verdict, kind, server, nemesis="none", servers=1, options="{}"):
        """Returns the history."""
        with tempfile.TemporaryDirectory() as folder:
            shutil.copytree(Path(__file__).parent / "common", folder, dirs_exist_ok=True)
            path = Path(folder, "cluster.json")
            file = json.loads(path.read_text())
            file["variables"].update(kind=kind, server=server, options=options)
            file["servers"]["db"]["count"] = servers
            path.write_text(json.dumps(file))
            run = running.ordain(ORDAIN, "test", "--cluster", path, "--nemesis", nemesis,
                                 "--no-shrink", "--jobs", 1, statuses=verdict[0],
                                 skip=self.skipTest, cwd=folder, stderr=subprocess.STDOUT)
            self.assertRegex(" ".join(run.stdout.split()), verdict[1])
            history = Path(folder, "store/latest/history.edn")
            running.ordain(ORDAIN, "check", history, statuses=[run.returncode])
            return history.read_text()

    def test_an_http_store_with_redirects_and_ambiguous_errors_passes(self):
        history = self.expect(PASSED, "http", "odd", servers=2, options="dict(pause=0.05, keys=1)")
        for text in ("returned 500", "status 202", "no acknowledgement", "is no value",
                     "may be incomplete"):
            self.assertIn(text, history)

    def test_a_refused_connection_is_a_definite_failure(self):
        self.assertRegex(self.expect(PASSED, "http", "correct", "kill"),
                         ":fail.*:write.*refused the connection")

    def test_a_status_is_a_definite_failure_only_if_it_is_listed(self):
        self.expect(INCONSISTENT, "http", "odd", options="dict(rejected=[500], keys=1)")

    def test_a_response_without_the_value_is_quoted(self):
        self.expect(({4}, "has no value"), "http", "correct",
                    options="dict(value=lambda body: body['data'])")

    def test_a_store_that_only_acknowledges_fails(self):
        self.expect(INCONSISTENT, "http", "ignores")
        self.expect(INCONSISTENT, "resp", "ignores")

    def test_a_wrong_path_for_writes_does_not_pass(self):
        self.expect(({4}, "write operations succeeded.*404"), "http", "correct",
                    options="dict(write='GET /none/{key}/x{value}')")

    def test_only_known_errors_of_resp_are_definite_failures(self):
        history = self.expect(PASSED, "resp", "odd", options="dict(keys=1)")
        self.assertRegex(history, ":info.*ERR timeout")
        self.assertRegex(history, ":fail.*READONLY")
        self.expect(INCONSISTENT, "resp", "false_refusal", options="dict(keys=1)")

    def test_an_accusation_quotes_the_responses_and_explains_itself_once(self):
        text = '^(?!.*(inferred|longest partial)).*to write .* was: 200 {"state": "aborted"}'
        self.assertRegex(self.expect(({1}, text), "http", "aborts", options="dict(keys=1)"),
                         ':ordain/response "200 .*aborted')

    def test_replicas_may_converge_late(self):
        self.assertRegex(self.expect(PASSED, "resp", "gossips", servers=2, options=EVENTUAL),
                         ":ok.*:read.*nil")

    def test_replicas_must_have_all_keys_and_agree(self):
        for server, text in [("correct", "lacks .* keys"),
                             ("keeps_conflicts", "disagree on the key.*has.*and db2:7000 has")]:
            self.expect(({1}, text), "resp", server, servers=2, options=EVENTUAL)

    def test_jobs_may_finish_late_and_out_of_order(self):
        history = self.expect(PASSED, "jobs", "correct", "kill", options="dict(failover=True)")
        self.assertRegex(history, '"not found".*:final')
        self.assertRegex(history, ":submit.*:probe")

    def test_a_lost_job_fails(self):
        self.expect(({1}, "consistent is violated.*never finished"), "jobs", "forgets", "kill",
                    options="dict(pause=0.5)")
        self.expect(({1}, "two unfinished jobs of c. have the id"), "jobs", "same_id")

    def test_workers_that_stop_are_stuck(self):
        self.expect(({1}, "recovers is violated.*await-new-job"), "jobs", "stops", "kill",
                    options="dict(pause=1)")

    if "ORDAIN_THOROUGH" in os.environ:
        def test_replication_that_stops_after_a_fault_fails(self):
            self.expect(({1}, "consistent is violated.*lacks"), "resp",
                        "gossips_until_restart", "kill", servers=2, options=EVENTUAL)


if __name__ == "__main__":
    result = unittest.main(exit=False).result
    sys.exit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)
