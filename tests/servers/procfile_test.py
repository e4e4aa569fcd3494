#!/usr/bin/env python3
"""Tests Procfiles and their rules. Usage: procfile_test.py ORDAIN"""
import json
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import running

ORDAIN = str(Path(sys.argv.pop(1)).resolve())
FILES = {
    # Runs its arguments, and then writes and finally reads.
    "client": """#!/bin/sh
"$@" >&2
echo '{"type": "invoke", "f": "write", "key": 0, "value": 1}'; sleep 0.1; echo '{"type": "ok"}'
read final
echo '{"type": "invoke", "f": "read", "key": 0}'; sleep 0.1; echo '{"type": "ok", "value": 1}'
""",
    "show": '#!/bin/sh\nprintf "<%s>" "$@" "$A" "$PORT"; echo " parent $PPID"; exec sleep 99\n',
    # serve HOST PORT...: answers over TCP and UDP with its name and its peer's address.
    "serve": """#!/usr/bin/python3 -IS
import select, socket, sys
sockets = []
for host, port in zip(sys.argv[1::2], sys.argv[2::2]):
    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    sockets += socket.create_server((host, int(port)), family=family), socket.socket(family, 2)
    sockets[-1].bind((host, int(port)))
while ready := select.select(sockets, [], [])[0][0]:
    if ready.type == socket.SOCK_DGRAM:
        peer = ready.recvfrom(9)[1]
        ready.sendto(f"{socket.gethostname()} {peer[0]}".encode(), peer)
    else:
        connection, peer = ready.accept()
        with connection:
            connection.send(f"{socket.gethostname()} {peer[0]}".encode())
""",
    # ask HOST PORT...: prints both answers, and the address from which each came.
    "ask": """#!/usr/bin/python3 -IS
import socket, sys
for host, port in zip(sys.argv[1::2], sys.argv[2::2]):
    for kind in socket.SOCK_STREAM, socket.SOCK_DGRAM:
        own = socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET, kind)
        own.settimeout(0.2)
        try:
            own.connect((host, int(port)))
            peer = own.getpeername()[0]
            if kind == socket.SOCK_DGRAM:
                own.send(b"?")
            print(host, port, own.recv(99).decode(), peer)
        except OSError as error:
            print(host, port, type(error).__name__)
"""}


def contents(folder):
    return {path: path.is_file() and path.read_bytes() for path in folder.rglob("*")
            if "store" not in path.parts}


class Project(unittest.TestCase):
    def setUp(self):
        self.home = Path(tempfile.mkdtemp(prefix="with space "))
        self.addCleanup(shutil.rmtree, self.home)
        self.project = self.home / "project"
        for name, text in FILES.items():
            self.write(name, text)

    def write(self, name, text):
        path = self.project / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(text.encode())
        path.chmod(0o755 if text.startswith("#!") else 0o644)

    def ordain(self, *words, status=0):
        done = running.ordain(ORDAIN, *words, statuses=[status], skip=self.skipTest,
                              env={"PATH": f"{self.home}/bin:/usr/bin:/bin", "HOME": self.home},
                              cwd=self.project, stderr=subprocess.STDOUT)
        return " ".join(done.stdout.split())

    def run_lines(self, text, *flags, status=0, faults=(), client="./client"):
        self.write("Procfile", f"{text}\nclient: {client}\n")
        return self.run_file(".", *flags, status=status, faults=faults)

    def run_file(self, file, *flags, status=0, faults=()):
        return self.ordain("test", "--cluster", file, "--time-limit", "3", "--concurrency", "1",
                           "--jobs", "1", "--no-shrink", "--set", "/faults=" + json.dumps(faults),
                           *flags, status=status)

    def log(self, node):
        lines = (self.project / f"store/latest/node-logs/{node}.log").read_text().splitlines()
        return [line.split(maxsplit=1)[1] for line in lines if "ordain:" not in line]


class Syntax(Project):
    def test_a_line_means_what_it_means_in_a_shell(self):
        self.write(".env", "# a comment\nexport A='from .env'\n")
        lines = {
            "plain": "./show -p $PORT x${PORT} '$PORT' {{name}} show",
            "quoted_2": r"""A="a b" ./show "" a\ b "\"\n" # comment""",
            "Ampersand": "./show a#b &",
            "variable": 'A=1 ./show "$A" $PORTS 2>&1',
            "list": "cd . && export A=2; ./show s*w",
            "loop": "for A in 3; do ./show $(echo 'a;b'); done"}
        text = "\r\n\r\n# n: no\r\n".join(f"{name}:{line}" for name, line in lines.items())
        self.run_lines("\ufeff" + text + "\r\nlong: ./show a \\\r\n  b")
        for number, (name, line) in enumerate({**lines, "long": "./show a b"}.items()):
            self.write("sleep", "#!/bin/sh\n")
            env = {"A": "from .env", "PORT": str(5000 + 100 * number), "PATH": self.project}
            native = subprocess.check_output(["/bin/sh", "-c", line], cwd=self.project, env=env)
            shown, parent = self.log(name)[0].split(" parent ")
            self.assertEqual(shown, native.decode().split(" parent ")[0])
            self.assertEqual(parent == "1", name != "loop", name)

    def test_a_mistake_has_its_line(self):
        for line, expected in (("./show --at a:1", "has no name"), ("b:", "has no command"),
                               ("b: ./show 'x", "quotation"), ("a: ./show", "two lines"),
                               ("b/1: ./show", "cannot name"), ("b: ./missing", "missing")):
            self.write("Procfile", f"a: ./show\n{line}\nclient: ./client\n")
            self.assertRegex(self.ordain("validate", "Procfile", status=2),
                             f"Procfile:2.*{expected}")
        self.write("Procfile", "a: ./show\n")
        self.assertIn("no line is named client", self.ordain("validate", ".", status=2))

    def test_a_cluster_file_adds_to_the_lines(self):
        self.write("Procfile", "web: ./show\nleader: ./show\nrelease: echo released\n")
        self.write("cluster.json", json.dumps({
            "procfile": "Procfile", "clients": {"command": ["./client"]},
            "servers": {"web": {"count": 2, "env": {"A": "{{name}}"}}}}))
        self.run_file(".")
        self.assertIn("<web2><5000>", self.log("web2")[0])
        self.assertIn("<><5100>", self.log("leader1")[0])
        self.assertEqual(self.log("setup"), ["released"])

    def test_a_cluster_file_may_have_all_the_servers(self):
        self.write("Procfile", "client: ./client\n")
        self.write("cluster.json", json.dumps({"procfile": "Procfile"}))
        self.assertIn("no line starts a server", self.ordain("validate", ".", status=2))
        self.write("cluster.json", json.dumps({
            "procfile": "Procfile", "servers": {"db": {"command": ["./show", "{{name}}"]}}}))
        self.run_file(".")
        self.assertIn("<db>", self.log("db")[0])


class Loopback(Project):
    def answers(self):
        """Returns the lines of `ask`, which must be the same for TCP and UDP."""
        lines = self.log("c1")
        self.assertEqual(lines[::2], lines[1::2])
        return lines[::2]

    def test_a_port_reaches_its_node(self):
        self.run_lines("a: ./serve localhost 1 ::1 2 127.0.0.2 3\nb: ./serve 0.0.0.0 4 127.0.0.3 3",
                       "--verify", client="./client ./ask localhost 1 ::1 2 127.0.0.3 3 0.0.0.0 4 "
                       "b 4 ::1 1 localhost 5")
        self.assertEqual(self.answers(), [
            "localhost 1 a 127.0.0.1 127.0.0.1", "::1 2 a ::1 ::1",
            "127.0.0.3 3 b 127.0.0.1 127.0.0.3", "0.0.0.0 4 b 127.0.0.1 127.0.0.1",
            "b 4 b 10.0.2.1 10.0.0.2", "::1 1 ConnectionRefusedError",
            "localhost 5 ConnectionRefusedError"])

    def test_faults_apply(self):
        self.write("later", '#!/bin/sh\nsleep 3; ./ask "$@"; exec sleep 99\n')
        self.run_lines("a: ./serve localhost 1\nb: ./serve localhost 2\nd: ./serve localhost 3\n"
                       "e: ./later localhost 1 localhost 2 localhost 3",
                       faults=[{"at": "2s", "kill": "a", "for": "3s"},
                               {"at": "2s", "partition": {"isolate": "b"}, "for": "3s"}])
        self.assertEqual(self.log("e")[::2], [
            "localhost 1 ConnectionRefusedError", "localhost 2 TimeoutError",
            "localhost 3 d 127.0.0.1 127.0.0.1"])

    def test_two_nodes_with_one_port(self):
        output = self.run_lines("a: ./serve 0.0.0.0 1\nb: ./serve 0.0.0.0 1",
                                client="./client ./ask localhost 1 b 1")
        self.assertEqual(self.answers(),
                         ["localhost 1 ConnectionRefusedError", "b 1 b 10.0.2.1 10.0.0.2"])
        self.assertIn("a and b both have this port", output)
        self.assertIn("Address already in use",
                      self.run_lines("a: ./serve localhost 1\nb: ./serve localhost 1", status=1))

    def test_a_cluster_file_keeps_its_private_loopback(self):
        for rules, answer in (False, "ConnectionRefusedError"), (True, "db 127.0.0.1 127.0.0.1"):
            self.write("c.json", json.dumps({
                "procfile": rules, "servers": {"db": {"command": ["serve", "0.0.0.0", "1"]}},
                "clients": {"command": ["client", "{{dir}}/ask", "localhost", "1", "db", "1"]}}))
            self.run_file("c.json")
            self.assertEqual(self.answers()[0], f"localhost 1 {answer}")
            self.assertRegex(self.answers()[1], "db 1 db1? 10.0.2.1 10.0.0.1")

    def test_only_an_early_start_is_excused(self):
        self.write("join", "#!/bin/bash\nsleep $1; : </dev/tcp/127.0.0.1/$2 && exec sleep 99\n")
        output = self.run_lines("a: ./join 0 1\nb: sleep 1.5; ./serve localhost 1",
                                faults=[{"at": "5s", "pause": "b", "for": "1ms"}])
        self.assertIn("1/1 before faults", output)
        for line in "./join 2 2", "./join 0 2", "false":
            self.assertIn("a exited with status 1", self.run_lines(f"a: {line}", status=1))


class View(Project):
    def test_each_node_changes_only_its_copy(self):
        for name in "data/state", "data/old", "data/sub/deep", "gone", "store/code.py":
            self.write(name, name + "\n")
        (self.project / "link").symlink_to("data")
        self.write("look", "#!/bin/sh\nfor f in $(find . -name '*[a-z]' -path '*/*/*' -type f |"
                   " sort) gone; do echo $f $(cat $f 2>&1); done\n")
        self.write("change", """#!/bin/sh -e
if [ ! -e done ]; then
  echo more >>link/state; mv data/sub moved; rm gone; echo new >tmp; mv tmp data/old
  ! mkdir data 2>&-; ! rmdir data 2>&-; touch done; sync
fi
./look; exec sleep 99
""")
        self.write("Procfile", "a: ./change\nb: sleep 2; ./look; sleep 99\nclient: ./client\n")
        before = contents(self.project)
        output = self.run_file(".", faults=[{"at": "3s", "crash": "a", "for": "1s"}])
        self.assertEqual(self.log("a"), 2 * [
            "./data/old new", "./data/state data/state more", "./moved/deep data/sub/deep",
            "./store/code.py store/code.py", "gone cat: gone: No such file or directory"])
        self.assertEqual(self.log("b"), [
            "./data/old data/old", "./data/state data/state", "./data/sub/deep data/sub/deep",
            "./store/code.py store/code.py", "gone gone"])
        self.assertEqual(contents(self.project), before)
        self.assertIn("project's file data/state", output)

    def test_a_power_loss_keeps_the_project_and_what_was_synced(self):
        for name in "synced", "unsynced", "removed", "data/.keep":
            self.write(name, "old\n")
        self.write("server", """#!/usr/bin/python3 -IS
import os, time
print(*(open(name).read().split() for name in ("synced", "unsynced", "removed")),
      sorted(os.listdir("data")), flush=True)
folder = os.open("data", os.O_RDONLY)
with open("synced", "a") as file:
    print("new", file=file, flush=True)
    os.fsync(file)
open("data/new", "w").close()
os.fsync(folder)
with open("unsynced", "w") as file:
    print("new", file=file)
os.remove("removed")
time.sleep(99)
""")
        self.run_lines("a: ./server", "--set", "/config/file_system=only_synced",
                       faults=[{"at": "2s", "crash": "a", "for": "1s"}])
        self.assertEqual(self.log("a")[1], "['old', 'new'] ['old'] ['old'] ['.keep', 'new']")

    def test_results_are_hidden(self):
        digests = {re.search(r'"digest": ?"(\w+)', self.run_lines(
            "a: ls -R; sleep 99", "--format", "json"))[1] for _ in range(2)}
        self.assertEqual(len(digests), 1)
        self.assertNotIn("store", self.log("a"))


class New(Project):
    def test_adds_files_and_replaces_none(self):
        self.write("ordain_client.py", "mine")
        self.assertIn("Kept the existing ordain_client.py", self.ordain("new", ".", "--cluster"))
        self.assertIn("workload.py", (self.project / "Procfile").read_text())
        before = contents(self.project)
        self.ordain("new", ".", "--cluster")
        self.assertEqual(contents(self.project), before)
        self.assertEqual(before[self.project / "ordain_client.py"], b"mine")

    def test_a_procfile_without_a_client_gets_a_cluster_file(self):
        self.write("Procfile", "web: ./show\n")
        self.assertIn("Added cluster.json", self.ordain("new", ".", "--cluster"))
        self.assertEqual((self.project / "Procfile").read_text(), "web: ./show\n")
        self.ordain("validate", ".")


class Recovery(Project):
    def test_a_client_that_stays_with_one_replica_accuses_no_cluster(self):
        # It refuses after a restart, like a former leader.
        self.write("app", """#!/usr/bin/python3 -IS
import os, socket, sys, time
if sys.argv[1] == "worker":
    time.sleep(1000)
if "with_database" in sys.argv and not os.path.exists("started"):
    time.sleep(0.5)
    socket.create_connection(("localhost", 8002)).send(b"?")
answer = b"no" if os.path.exists("started") else b"ok"
open("started", "w").close()
server = socket.create_server(("localhost", int(sys.argv[1])))
while connection := server.accept()[0]:
    with connection:
        connection.recv(1), connection.send(answer)
""")
        self.write("stay", """#!/usr/bin/python3 -IS
import select, socket, sys
while not select.select([sys.stdin], [], [], 0.2)[0]:
    print('{"type": "invoke", "f": "ping"}', flush=True)
    try:
        with socket.create_connection(("localhost", 8001), 1) as own:
            own.send(b"?")
            is_ok = own.recv(2) == b"ok"
    except OSError:
        is_ok = False
    print('{"type": "ok"}' if is_ok else '{"type": "fail", "error": "refused"}', flush=True)
""")
        kill = [{"at": "2500ms", "kill": "alpha", "for": "100ms"}]
        for alpha, beta, status, text in [("", "8002", 4, "fail over"),
                                          ("", "worker", 1, "recovers"),
                                          ("with_database", "8002", 1, "recovers")]:
            lines = f"alpha: ./app 8001 {alpha}\nbeta: ./app {beta}"
            self.assertIn(text, self.run_lines(lines, status=status, faults=kill, client="./stay"))


class Endings(Project):
    def report(self, lines, *flags, status=0):
        self.write("Procfile", lines)
        return " ".join(self.ordain("test", "--cluster", ".", "--time-limit", "1", "--no-shrink",
                                    *flags, status=status).split())

    def test_job_is_a_server_beside_a_client_and_cannot_be_partitioned_alone(self):
        self.assertIn("cannot partition a single node; if job starts",
                      self.report("job: sleep 99\nclient: ./client true"))

    def declare(self, **settings):
        self.write("cluster.json", json.dumps({"procfile": "Procfile", **settings}))

    def test_a_job_without_a_working_worker_or_a_result_is_undecided(self):
        for lines, text in (
                ("job: echo 1 >out\nw: false >log", "no worker takes part"),
                ("job: echo 1 >out\nw: ./missing >log", "w exited with status 127.*not found"),
                ("job: date; echo 1 >out\nw: sleep 99", r'"output": \["out"\]'),
                ("job: cat out\nw: [ -e out ] || echo 1 >out", "w writes files and exits before"),
                ("job: true\nw: sleep 99", "result is empty")):
            self.assertRegex(self.report(lines, status=4), text)

    def test_the_lines_of_a_job_share_a_machine_unless_the_file_forbids_it(self):
        lines = "w: sleep 1.2; echo 1 >part; sleep 99\njob: sleep 1; cat part"
        self.assertRegex(self.report(lines, "--nemesis", "none"),
                         "result checked: the standard.*one for all lines")
        self.declare(output=["-"])
        self.assertRegex(self.report(lines, "--nemesis", "none"),
                         r'standard output, "1".*not tried kill, pause \(')
        self.assertIn("cannot hit workers", self.report(lines, "--nemesis", "delay", status=2))
        terminate = '/faults=[{"at": "500ms", "terminate": "w"}]'
        self.assertIn("cannot terminate w", self.report(lines, "--set", terminate, status=4))
        self.declare(shared_machine=False)
        self.assertIn("part: No such file", self.report(lines, status=4))
        self.declare(servers={"job": {"faults": True}})
        self.assertIn("one for each line, because faults hit", self.report(lines, status=4))

    def test_a_shared_machine_spares_a_line_without_faults(self):
        self.declare(output=["out"], servers={"boss": {"faults": False}})
        self.report("job: sleep 1\nw: sleep 1.5; echo >log; sleep 99\n"
                    "boss: sleep 1.5; for n in 1 2 3 4 5 6; do echo $n >out; done; sleep 99")

    def test_a_debugger_finds_each_line_of_a_shared_machine(self):
        lines = "job: sleep 2; cat out\nw: mkdir -p a; sleep 1.5; echo 1 >out; exec sleep 99"
        self.declare(output=["-"])
        pause = '/faults=[{"at": "1200ms", "pause": "w", "for": "9s"}]'
        report = self.report(lines, "--set", pause, status=1)
        repro = report.split("ordain replay --cluster . ")[1].split()[0]
        self.assertIn("= 0 (by w)", self.ordain("replay", "--cluster", ".", repro, "--verbose"))
        for node, command in ("job", "cat out"), ("w", "sleep 1.5"):
            self.assertIn(command, self.ordain(
                "replay", "--cluster", ".", repro, "--debug", node,
                "--debugger", "xargs -0 -a /proc/{pid}/cmdline"))

    def test_a_job_without_a_declared_result(self):
        lines = ("job: sleep 2\n"
                 "w: if [ -e out1 ]; then %s; else sleep 1.2; seq 3 >out1; fi; sleep 99")
        kill = "--set", '/faults=[{"at": "1500ms", "kill": "w", "for": "100ms"}]'
        for change, status, text in (("cp out1 out2", 4, "out2 is new"),
                                     ("cp out1 temporary", 0, "result checked"),
                                     ("seq 2 >out1", 1, "prints or writes is its result")):
            self.assertIn(text, self.report(lines % change, *kill, status=status))

    def test_a_right_copy_of_a_result_excuses_only_what_a_kill_has_left(self):
        lines = ("job: sleep 2\nv: seq 3 >out; sleep 99\nw: if [ -e out ]; then %s; "
                 "else (seq 2; sleep 2; echo 3) >out; fi; sleep 99")
        kill = "--set", '/faults=[{"at": "1500ms", "kill": "w", "for": "100ms"}]'
        self.declare(output=["out"], shared_machine=False)
        for change, status, text in (("true", 0, "result checked"),
                                     ("seq 2 >out", 4, "no kill explains"),
                                     ("seq 3 -1 2 >out", 4, "no kill explains"),
                                     ("seq 2 4 >out", 1, "instead of"),
                                     ("seq 4 >out", 1, "also has")):
            self.assertIn(text, self.report(lines % change, *kill, status=status))

    def test_work_that_precedes_the_job_is_undecided(self):
        for is_shared, job, rest in ((True, "cat out", "sleep 99"), (False, "sleep 1", "sleep 99"),
                                     (False, "sleep 1", "true")):
            self.declare(output=["out"], shared_machine=is_shared)
            self.assertIn("before the job starts",
                          self.report(f"job: {job}\nw: seq 3 >out; {rest}", status=4))

    def test_a_worker_may_write_only_at_its_start(self):
        lines = ("w: mkdir -p logs; echo >logs/w; ./serve localhost 1\n"
                 "job: ls logs && ./ask localhost 1")
        self.assertIn("one for all lines", self.report(lines, "--nemesis", "none"))

    def test_a_shared_machine_refuses_faults_without_effect(self):
        lines = "job: sleep 1\nw: sleep 1.2; echo 1 >out"
        faults = [{"at": "1s", "for": "1s", **fault} for fault in (
            {"pause": "w"}, {"partition": {"isolate": "w"}}, {"stall": "w"},
            {"clock": {"target": "w", "freeze": True}}, {"disk": {"target": "w", "latency": "1s"}})]
        report = self.report(lines, "--set", f"/faults={json.dumps(faults)}", "--set",
                             "/config/stalls=true", "--set", "/network/loss=5%", status=2)
        self.assertEqual(re.findall(r"/(\w+): this fault cannot hit", report), [*"1234", "loss"])

    def test_a_repeated_preparation_accuses_nobody(self):
        self.declare(output=["-"])
        pause = '/faults=[{"when": {"fact": "worker_writes"}, "pause": "reporter", "for": "9s"}]'
        for read in "cat in", "grep . in":
            lines = f"prepare: seq 3 >in\nw: sleep 2.5; echo >log\njob: sleep 2; {read}"
            self.assertIn("move it to a `build:`", self.report(lines, "--set", pause, status=4))

    def test_an_error_in_a_named_procfile_has_its_line(self):
        self.declare()
        self.assertIn("Procfile:2: the build", self.report("job: true\nbuild: false", status=2))

    def test_an_untestable_job_has_not_recovered(self):
        self.assertNotIn("recovered",
                         self.report("job: false\nw: sleep 99", "--runs", "2", status=4))

    def test_a_rare_variation_of_a_job_accuses_nobody(self):
        lines = "job: echo $(($(od -An -N1 -tu1 /dev/urandom) < 40)) >out; sleep 1\n"
        lines += "w: sleep 1.2; echo >log; sleep 99"
        self.declare(output=["out"], shared_machine=False)
        for faults in "none", "process-kill":
            self.assertIn("already differ: with the seed",
                          self.report(lines, "--runs", "12", "--nemesis", faults, status=4))

    def test_a_job_s_order_and_new_files(self):
        # Only a worker that was killed finds its own file.
        lines = ("job: sleep 2\n"
                 "w: if [ -e out ]; then %s; else sleep 1.2; seq 3 >out; fi; sleep 99")
        kill = "--set", '/faults=[{"at": "1500ms", "kill": "w", "for": "100ms"}]'
        for change, settings, status, text in (
                ("seq 3 -1 1 >out", {}, 4, "in another order"),
                ("seq 3 -1 1 >out", {"ordered": True}, 1, 'has "3" before "1"'),
                ("seq 3 -1 1 >out", {"ordered": False}, 0, "result checked"),
                ("cp out /tmp/out2", {}, 0, "result checked"),
                ("cp out out2", {}, 4, "out2 is new")):
            self.declare(output=["out*"], **settings)
            self.assertIn(text, self.report(lines % change, *kill, status=status))

    def test_only_the_workers_of_a_job_are_killed_by_default(self):
        self.declare(output=["out"])
        for worker in "", "w: sleep 1.2; echo >log; sleep 99":
            self.report(f"job: echo 1 >>out; sleep 1\n{worker}")
            scenario = (self.project / "store/latest/scenario.json").read_text()
            self.assertEqual('"kill"' in scenario, bool(worker))

    def test_a_worker_may_exit_after_the_job_of_a_client(self):
        self.write("once", """#!/usr/bin/python3 -IS
import socket
socket.create_server(("127.0.0.1", 7000)).accept()[0].recv(9)
""")
        lines = "w: ./once\nclient: ./client bash -c 'echo >/dev/tcp/127.0.0.1/7000'"
        self.assertIn("is not started again", self.report(lines))

    def test_a_slow_final_read_is_named(self):
        self.write("client", FILES["client"] + """
echo '{"type": "invoke", "f": "read", "key": 7, "final": true}'; sleep 999
""")
        self.assertIn("ran out of time at the read of the key 7",
                      self.report("db: sleep 999\nclient: ./client true", status=4))


if __name__ == "__main__":
    result = unittest.main(exit=False).result
    sys.exit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)
