#!/usr/bin/env python3
"""Tests ordain_client.py with good and bad servers and clients. Usage: module_test.py ORDAIN"""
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
CHECKS = {
    "Register": {"model": "cas-register"},
    "Set": {"model": "set"},
    "Queue": {"model": "total-queue"},
    "FifoQueue": {"model": "queue", "property": "linearizable"},
    "Bank": {"model": "bank", "initial": [100, 100, 100]},
    "ListAppend": {"property": "strict-serializable"},
}
PASSED, INCONSISTENT = (0, "PASSED"), (1, "consistent is violated")
CRASHED, UNDECIDED = (1, "no_crash is violated"), (4, "UNDECIDED")


def sample(*workloads):
    """Only the first one tests what is common to all workloads, unless ORDAIN_THOROUGH is set."""
    return workloads if "ORDAIN_THOROUGH" in os.environ else workloads[:1]


class Module(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        """Compiles the module once, and not at each start of a client."""
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.project = shutil.copytree(Path(__file__).parent / "module", Path(folder.name, "module"))
        subprocess.run(["/usr/bin/python3", "-m", "compileall", "-q", "--invalidation-mode",
                        "checked-hash", "ordain_client.py"], cwd=cls.project, check=True)

    def expect(self, verdict, workload, nemesis="none", servers=1, clients=2, setup=False,
               **variables):
        """Returns the report and the history."""
        with tempfile.TemporaryDirectory() as folder:
            shutil.copytree(self.project, folder, dirs_exist_ok=True)
            path = Path(folder, "cluster.json")
            file = dict(json.loads(path.read_text()), check=CHECKS[workload])
            file["variables"].update(variables, workload=workload)
            file["servers"]["db"]["count"] = servers
            file["clients"]["count"] = clients
            file["setup"] = [file["clients"]["command"]] if setup else []
            path.write_text(json.dumps(file))
            run = running.ordain(ORDAIN, "test", "--cluster", path, "--nemesis", nemesis,
                                 "--no-shrink", "--jobs", 1, skip=self.skipTest, cwd=folder,
                                 stderr=subprocess.STDOUT)
            with self.subTest(workload=workload, **variables):
                self.assertEqual(run.returncode, verdict[0], run.stdout)
                self.assertIn(verdict[1], run.stdout)
            return run.stdout + Path(folder, "store/latest/history.edn").read_text()

    def test_a_correct_server_passes_with_kills(self):
        for workload in CHECKS:
            self.assertIn(":fail", self.expect(PASSED, workload, "kill"))

    def test_a_late_response_is_indeterminate_and_answers_no_other_request(self):
        for workload in sample("Register", "Set", "ListAppend"):
            self.assertIn("Timeout", self.expect(PASSED, workload, server="late"))

    def test_a_server_that_only_acknowledges_fails(self):
        for workload in CHECKS:
            self.expect(INCONSISTENT, workload, clients=1, server="ignores")

    def test_a_server_that_forgets_at_a_restart_fails(self):
        for workload in sample(*CHECKS):
            self.expect(INCONSISTENT, workload, "kill", server="forgets",
                        options="dict(reads=0)" if workload == "ListAppend" else "{}")

    def test_other_lazy_servers_do_not_pass(self):
        self.expect(INCONSISTENT, "Register", server="unconditional")
        self.expect(INCONSISTENT, "FifoQueue", server="stack")
        self.expect(INCONSISTENT, "Bank", clients=1, server="no_credit")
        self.expect(INCONSISTENT, "Set", clients=1, server="false_refusal")
        self.expect(UNDECIDED, "Set", clients=1, server="no_reads")

    def test_endless_final_reads_are_explained_by_their_error(self):
        for verdict, reason, nemesis, server in [
                (UNDECIDED, "no operation succeeded; the last error was final read: Rejected",
                 "none", "last_leads"),
                ((1, "recovers is violated"), "Timeout: no response within 10 s, with no response",
                 "kill", "hangs_at_restart")]:
            report = self.expect(verdict, "Set", nemesis, server=server)
            self.assertIn(reason, " ".join(report.split()))

    def test_final_reads_reach_a_server_that_no_client_has_used(self):
        self.expect(INCONSISTENT, "Set", servers=3, server="last_writes",
                    options="dict(failover=True, final_servers=['db3', 'db3', 'db1'])")

    def test_failover_finds_the_leader(self):
        self.expect(PASSED, "Set", servers=3, server="last_leads", options="dict(failover=True)")

    def test_a_setup_command_calls_setup(self):
        self.assertIn("[-1 ", self.expect(INCONSISTENT, "Set", clients=1, setup=True))

    def test_a_library_may_log_to_standard_output(self):
        self.expect(PASSED, "Set", clients=1, client="print('noise', file=sys.__stdout__, flush=1)")

    def test_a_bug_in_one_operation_of_a_client_fails_the_run(self):
        for code, text in [("misspelled", "NameError"), ("False", "return None"),
                           ("open('missing')", "FileNotFoundError"), ("sys.exit()", "SystemExit"),
                           ("throw(ProgrammingError())", "ProgrammingError"),
                           ("threading.Thread(target=retry_forever).start() + 1", "TypeError")]:
            self.assertIn(text, self.expect(CRASHED, "Set", clients=1, client=code,
                                            options="dict(errors=LibraryError)"))

    def test_a_missing_result_fails_the_run(self):
        for workload in ("Register", "Set", "ListAppend"):
            self.assertIn("not None", self.expect(CRASHED, workload, clients=1, client="no_result"))

    def test_all_exceptions_cannot_be_declared_as_expected(self):
        self.assertIn("`errors` must", self.expect(CRASHED, "Set", clients=1,
                                                   options="{'errors': Exception}"))

    def test_an_error_after_the_request_is_indeterminate(self):
        for code in ("throw(LibraryError())", "throw(ConnectionRefusedError())",
                     "print('a log line') or retry_forever()"):
            self.assertIn(":info", self.expect(PASSED, "Set", clients=1, client=code,
                                               options="dict(errors=LibraryError)"))

    def test_a_new_project_passes_and_its_bug_is_found(self):
        with tempfile.TemporaryDirectory() as folder:
            running.ordain(ORDAIN, "new", "--cluster", folder, "--quiet", statuses=[0])
            self.assertLessEqual(len(Path(folder, "client.py").read_text().splitlines()), 25)
            search = "--var sync=never --test-count 20 --jobs 1 --no-shrink"
            for flags, status in (("", 0), (search, 1)):
                run = running.ordain(ORDAIN, "test", "--cluster", ".", *flags.split(), cwd=folder,
                                     statuses=[status], skip=self.skipTest,
                                     env={"PATH": "/usr/bin"})
            self.assertIn("linearizable", run.stdout)


if __name__ == "__main__":
    result = unittest.main(exit=False).result
    sys.exit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)
