#!/usr/bin/env python3
"""Tests the reports on clusters with a wrong set-up. Usage: setup_test.py ORDAIN"""
import json
import os
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import running

ORDAIN = str(Path(sys.argv.pop(1)).resolve())
# Its argument is a statement that it executes for each request, before it responds.
SERVER = """
import socket, sys
listener = socket.create_server((sys.argv[2], int(sys.argv[3])))
while True:
    with listener.accept()[0] as connection:
        try:
            connection.recv(9)
            exec(sys.argv[1])
            connection.sendall(b"ok\\n")
        except Exception as error:
            print("Exception in a handler:", file=sys.stderr)
            sys.excepthook(type(error), error, error.__traceback__)
"""
# Its final audit sends no request.
CLIENT = """
until read -rt 0.5; do
  echo '{"type": "invoke", "f": "submit"}'
  if { echo >&3 && read -r <&3; } 2>/dev/null 3<>/dev/tcp/db1/7000
  then echo '{"type": "ok"}'; else echo '{"type": "info", "error": "no response"}'; fi
done
echo '{"type": "invoke", "f": "audit", "final": true}'; echo '{"type": "ok"}'
"""


def server(statement="", address="", port=7000, **more):
    return {"ports": {"api": port}, **more,
            "command": ["/usr/bin/python3", "-S", "server.py", statement, address, str(port)]}


class SetUp(unittest.TestCase):
    def report(self, status, servers, *flags, **more):
        """Returns the text as one line, and results.json."""
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "server.py").write_text(SERVER)
            Path(folder, "client.sh").write_text(CLIENT)
            Path(folder, "cluster.json").write_text(json.dumps({
                "servers": servers, "clients": {"count": 1, "command": ["bash", "client.sh"]},
                "check": {"command": ["echo", '{"valid": true}']}, "startup": "0s",
                "time_limit": "2s", "recovery": "1s", "nemesis_interval": "500ms", **more}))
            run = running.ordain(ORDAIN, "test", "--cluster", ".", "--jobs", 1, *flags,
                                 statuses=[status], skip=self.skipTest, cwd=folder)
            return (" ".join(run.stdout.split()),
                    json.loads(Path(folder, "store/latest/results.json").read_text()))

    def test_a_passing_run_has_no_section(self):
        text, result = self.report(0, {"db": server()})
        self.assertNotIn("set-up", text)
        self.assertNotIn("setup", result)

    def test_a_peer_on_localhost_is_named_with_the_owner_of_its_port(self):
        text, result = self.report(4, {
            "db": server("socket.create_connection(('localhost', 7311))"),
            "ledger": server(port=7311, faults=False)})
        for row in ("listening db1: port 7000 ledger1: port 7311",
                    "db1: every connection to localhost:7311; that port is open on ledger1",
                    "isolated db1, ledger1:", "exception db1: ConnectionRefusedError"):
            self.assertIn(row, text)
        self.assertEqual(result["setup"][0]["refused"], [{"host": "localhost", "port": 7311}])
        self.assertIn("no operation succeeded; the last error was submit: no response", text)
        self.assertNotIn("flush", text)

    def test_working_connections_and_known_names_are_not_listed(self):
        _, result = self.report(4, {
            "db": server("socket.create_connection(('ledger1', 7311)).sendall(b'x')\n"
                         "try: socket.getaddrinfo('ledger1', 1, socket.AF_INET6)\n"
                         "except OSError: socket.gethostbyname('cache.internal')"),
            "ledger": server(port=7311)}, "--runs", "2")
        first = result["setup"][0]
        self.assertEqual((first["refused"], first["unresolved"], first["isolated"]),
                         ([], ["cache.internal"], False))

    def test_the_name_server_gives_the_address_of_a_host(self):
        self.report(0, {"db": server(
            "udp = socket.socket(type=socket.SOCK_DGRAM)\n"
            "udp.sendto(bytes.fromhex('123401000001000000000000 03444231 0000010001'),"
            " ('127.0.0.1', 53))\n"
            "assert udp.recv(99) == bytes.fromhex('123485800001000100000000 03444231 0000010001"
            " c00c 00010001 0000003c 0004 0a000001')")})

    def test_an_exception_with_a_stack_takes_precedence(self):
        log = "flags: ExitOnError\\njava.io.IOException: full\\n\\tat Main.run\\nOtherError: later"
        _, result = self.report(4, {"db": server(f"print('{log}', file=sys.stderr); 1 / 0")})
        self.assertEqual(result["setup"][0]["first_exception"], "java.io.IOException: full")

    def test_a_harmless_exception_hides_no_other(self):
        stack = "Traceback (most recent call last):\\n  File x\\n12:00:01 new\\nself.run()\\n"
        log = f"{stack}OSError: a\\n{stack}OSError: b\\n{stack}NameError: c"
        text, result = self.report(4, {"db": server(f"print('{log}', file=sys.stderr); 1 / 0")})
        self.assertEqual(result["setup"][0]["first_exception"], "OSError: a")
        self.assertEqual(result["setup"][0]["other_exceptions"][0], "NameError: c")
        self.assertIn("db1: NameError: c", text)

    def test_a_cluster_that_never_starts_gets_neither_faults_nor_a_counterexample(self):
        for flags in ((), ("--runs", "3")):
            text, result = self.report(1, {"db": server(address="127.0.0.1")}, *flags,
                                       nemesis=["kill"])
            self.assertIn("FAILED: the cluster did not start (", text)
            self.assertIn("db1: port 7000 (only on localhost)", text)
            self.assertNotRegex(text + json.dumps(result), "(?i)counterexample|is killed")

    def test_a_missing_module_gets_the_name_of_the_folder(self):
        role = {"ports": {"api": 7000}, "command": ["/usr/bin/python3", "-Sm", "server"]}
        self.assertRegex(self.report(1, {"db": role})[0], "did not start.*{{dir}}")

    def test_a_crash_of_a_client_is_no_failed_start(self):
        for flags in ((), ("--runs", "2")):
            text, _ = self.report(1, {"db": server()}, *flags,
                                  clients={"count": 1, "command": ["false"]})
            self.assertIn("The servers have started, but the client c1 has failed", text)
            self.assertNotIn("Counterexample", text)
            self.assertNotIn("did not start", text)

    def test_errors_are_grouped_by_server(self):
        client = "n=0" + CLIENT.replace("db1", "db$((++n % 3 + 1))").replace(
            "no response", "code '$((n % 3 > 0))'")
        text, result = self.report(4, {"db": server("1 / 0", count=3)},
                                   clients={"count": 1, "command": ["bash", "-c", client]})
        self.assertIn("errors db1: submit: code 0 db2, db3: submit: code 1", text)
        self.assertEqual(result["setup"][0]["client_errors"], ["submit: code 0"])

    def test_a_thread_that_keeps_reading_a_closed_connection_does_not_stop_the_run(self):
        self.report(0, {"db": server(
            "import _thread\n"
            "def read(own):\n while True: own.recv(9)\n"
            "_thread.start_new_thread(read, (connection.dup(),))")},
            "--set", "/limits/events=2500")

    def test_a_stall_in_python_has_its_line(self):
        role = server("import os, time; start = time.time(); os.getcwd()\n"
                      "time.time() < start + 0.1 or sys.exit(5)")
        stall = {"at": "700ms", "stall": {"target": "db1", "call": "getcwd"}, "for": "200ms"}
        with tempfile.TemporaryDirectory() as folder:
            spy = Path(folder, "py-spy")  # it serves only if the real one is not installed
            spy.write_text("#!/bin/sh\necho 'Thread 1 (idle)\n    <module> (server.py:8)'\n")
            spy.chmod(0o755)
            with mock.patch.dict(os.environ, PATH=f"{os.environ['PATH']}:{folder}"):
                text, _ = self.report(1, {"db": role}, "--set", f"/faults=[{json.dumps(stall)}]")
        self.assertRegex(text, r"in Python step \d+ stalls db1 in .*<module> at server.py:8")

    def test_a_crash_after_a_success_is_no_failed_start(self):
        crash = "n = globals().get('n', 0) + 1; n < 3 or sys.exit(5)"
        text, _ = self.report(1, {"db": server(crash)})
        self.assertRegex(text, "^FAILED: no_crash.*Check the set-up.*Counterexample")

    def test_a_failure_that_needs_a_fault_has_no_section(self):
        crash = "import os; 'n' in globals() or os.mkdir('once') or (n := 1)"
        text, _ = self.report(1, {"db": server(crash, forbidden_log=["FileExistsError"])},
                              "--nemesis", "kill", "--time-limit", "4", "--runs", "5",
                              "--until-failure", "--no-shrink")
        self.assertNotRegex(text, "set-up|did not start")


if __name__ == "__main__":
    result = unittest.main(exit=False).result
    sys.exit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)
