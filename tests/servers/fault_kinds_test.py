#!/usr/bin/env python3
"""Takes every row of the table of faults through reading, injection, the report, writing and
shrinking. Each run fails for a reason other than its fault. Usage: THIS_FILE ORDAIN"""
import json
import sys
import tempfile
import unittest
from pathlib import Path
from typing import NamedTuple

import running

ORDAIN = str(Path(sys.argv.pop(1)).resolve())


class Example(NamedTuple):
    value: object
    reported: str  # in the summary of the run; empty for a kind that only ends another
    after: str = ""  # the kind that must come first
    needs_programs: bool = False
    written: object = None  # if a repro has more than the value


LINKS = {"from": "n1", "to": "n2"}
ONE_MESSAGE = {"message": "*", "from": "n1", "first": 1}
EXAMPLES = {
    "crash": Example("n1", "1 crash"),
    "restart": Example("n1", "", after="crash"),
    "pause": Example("n1", "1 pause"),
    "resume": Example("n1", "", after="pause"),
    "slow": Example({"target": "n1", "service_time": "5ms"}, "1 slowdown"),
    "wipe": Example("n1", "1 disk wipe", after="crash"),
    "disk": Example({"target": "n1", "latency": "20ms"}, "1 disk degradation"),
    "clock": Example({"target": "n1", "jump": "1s"}, "1 clock error"),
    "partition": Example({"isolate": "n1"}, "1 partition"),
    "heal": Example("all", "", after="partition"),
    "hold": Example(LINKS, "1 network delay"),
    "release": Example("all", "", after="hold"),
    "link": Example({**LINKS, "delay": "20ms"}, "1 link fault"),
    "kill": Example("n1", "1 kill"),
    "drop": Example(ONE_MESSAGE, "1 dropped message"),
    "delay": Example({**ONE_MESSAGE, "by": "20ms"}, "1 delayed message"),
    "duplicate": Example(ONE_MESSAGE, "1 duplicated message"),
    "reset": Example({"from": "db1"}, "1 reset", needs_programs=True,
                     written={"message": "fin", "from": "db1", "to": "c1"}),
    "lie": Example({**ONE_MESSAGE, "message": "AppendEntriesReply", "set": {"term": 0}}, "1 lie",
                   after="byzantine"),
    "terminate": Example("db1", "1 terminate", needs_programs=True),
    "rolling_restart": Example("db1", "1 rolling restart", needs_programs=True),
    "upgrade": Example({"target": "db1", "version": "2"}, "1 upgrade", needs_programs=True),
    "admin": Example({"target": "db1", "task": "work"}, "1 admin", needs_programs=True),
    "stall": Example({"target": "db1", "call": "sendto"}, "1 stall", needs_programs=True),
    "switch": Example("db1", "thread switches", needs_programs=True),
    "byzantine": Example({"target": "n1", "behaviours": []}, "1 Byzantine server"),
}

# With this seed, n2 leads. It still sends heartbeats at 2 s, which the story forbids.
RAFT = {"protocol": "raft", "nodes": 3, "seed": 1, "duration": "3s", "clients": {"count": 1}}
FAILING_STORY = [{"at": "2s", "never": {"sent": "*"}}, {"wait": "1s"}]

SERVER = ["/usr/bin/python3", "-Sc", """import socket
listener = socket.create_server(('', 7000))
while True:
    listener.accept()[0].send(b'hello')"""]
# It reads a value that no client wrote.
CLIENT = """echo '{"type": "invoke", "f": "write", "value": 1}'
read -t 0.1; echo '{"type": "ok", "value": 1}'; read -t 0.1
echo '{"type": "invoke", "f": "read"}'
for i in 1 2 3 4 5; do read -t 0.4; read -t 0.1 </dev/tcp/db1/7000; done
echo '{"type": "ok", "value": 7}'; read; exit 0"""
CLUSTER = {
    "servers": {"db": {"count": 2, "command": SERVER, "ready": {"port": 7000},
                       "versions": {"2": SERVER}}},
    "clients": {"count": 1, "command": ["bash", "-c", CLIENT]},
    "admin": {"work": ["true"]}, "check": {"model": "cas-register"}, "time_limit": "4s"}


def rules_of(kind):
    example = EXAMPLES[kind]
    first = [{"at": "800ms", example.after: EXAMPLES[example.after].value}] if example.after else []
    return [*first, {"at": "1000ms", kind: example.value}]


class FaultKinds(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def ordain(self, status, *words):
        run = running.ordain(ORDAIN, *words, statuses=[status], skip=self.skipTest, cwd=self.folder)
        return run.stderr if status == 2 else run.stdout

    def json(self, status, *words):
        return json.loads(self.ordain(status, *words, "--format", "json"))

    def save(self, name, content):
        (self.folder / name).write_text(json.dumps(content))
        return name

    def check_run(self, kind, status, *command):
        self.assertEqual(self.json(status, *command)["faults"].get(kind), 1)
        lines = self.ordain(status, *command).splitlines()
        (summary,) = [line for line in lines if line.startswith("faults ")]
        if EXAMPLES[kind].reported:
            self.assertIn(EXAMPLES[kind].reported, summary)
        else:
            self.assertNotIn(kind, summary)

    def shrunk_faults(self, failing, replays, *flags):
        self.ordain(0, "shrink", failing, "--replays", str(replays), "--steps", "0", "--jobs", "1",
                    "--out", "shrunk.json", *flags)
        self.ordain(0, "replay", "shrunk.json", *flags)
        return json.loads((self.folder / "shrunk.json").read_text()).get("faults", [])

    def check_shrinking(self, kind, failing, *flags):
        written = self.shrunk_faults(failing, 0, *flags)[-1]
        self.assertNotEqual(written["at"], "1000ms")  # so it is no copy of the input
        self.assertEqual(written[kind], EXAMPLES[kind].written or EXAMPLES[kind].value)
        self.assertEqual(self.shrunk_faults(failing, 20, *flags), [])

    def check_with_protocol(self, kind):
        rules = rules_of(kind)
        for keys in ({"faults": rules}, {"events": [*rules, {"wait": "1s"}]}):
            # A story's liar must deviate, and this one has no behaviour.
            status = 4 if kind == "byzantine" and "events" in keys else 0
            self.check_run(kind, status, "run", self.save("passing.json", {**RAFT, **keys}))
        failing = self.save("failing.json", {**RAFT, "faults": rules, "events": FAILING_STORY})
        self.check_shrinking(kind, failing)

    def check_with_programs(self, kind):
        rules = json.dumps(rules_of(kind))
        refusal = self.ordain(2, "run", self.save("raft.json", RAFT),
                              "--set", "/faults=" + rules.replace("db1", "n1"))
        self.assertRegex(refusal, f'"{kind}" .* only to (programs|the servers of a cluster)')
        cluster = ["--cluster", self.save("cluster.json", CLUSTER)]
        self.check_run(kind, 1, "test", *cluster, "--jobs", "1", "--no-shrink", "--out", kind,
                       "--set", "/faults=" + rules)
        self.check_shrinking(kind, min(self.folder.glob(f"{kind}/*.json")), *cluster)

    def test_every_kind_is_read_injected_reported_written_and_shrunk(self):
        kinds = [row["name"] for row in self.json(0, "list", "faults")]
        self.assertCountEqual(kinds, EXAMPLES, "each kind of fault needs an example")
        for kind in kinds:
            with self.subTest(kind):
                if EXAMPLES[kind].needs_programs:
                    self.check_with_programs(kind)
                else:
                    self.check_with_protocol(kind)


if __name__ == "__main__":
    result = unittest.main(exit=False).result
    sys.exit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)
