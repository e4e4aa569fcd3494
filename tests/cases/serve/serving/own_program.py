"""Plays a lab's code and a --bin program through ARGV[1] serve, on a free loopback port."""
import contextlib
import http.client
import json
import os
import re
import shutil
import subprocess
import sys
import time
from pathlib import Path

NODE = """#!/usr/bin/env python3
from ordain_lab import Node
class Mine(Node):
    def start(self):
        print("%s")
    def on_topology(self, message):
        self.reply(message, "topology_ok", {})
Mine().run()
"""


class Page:
    def __init__(self, line):
        self.port, self.fragment = re.match(r"http://127\.0\.0\.1:(\d+)/(\S*)", line).groups()
        self.program = json.loads(self.ask("GET", "/program.json"))

    def ask(self, method, path, body=None, headers=None):
        connection = http.client.HTTPConnection("127.0.0.1", int(self.port), timeout=120)
        connection.request(method, path, body and json.dumps(body), headers or {})
        return connection.getresponse().read().decode()

    def play(self, core="a", **more):
        request = {"do": "play", "scenario": self.program["playground"], "until_ns": 10**8,
                   "settings": ["/nodes=1"]}
        return self.ask("POST", "/cores/" + core, request | more)


@contextlib.contextmanager
def serve(folder, *words):
    with subprocess.Popen([sys.argv[1], "serve", "--port", "0", *words], cwd=folder, text=True,
                          env=os.environ | {"ORDAIN_PAGE": os.path.abspath("page")},
                          stdout=subprocess.PIPE) as server:
        try:
            yield Page(server.stdout.readline())
        finally:
            server.terminate()
    assert server.returncode == 0


def check_edit(page):
    assert page.fragment == "#/play"
    source.write_text(NODE % "first version")
    assert "first version" in page.play(rebuild=True)
    assert "broadcast" in [action["name"] for action in json.loads(page.play("b"))["actions"]]
    source.write_text(NODE % "second version")
    assert "second version" in page.play(rebuild=True)
    assert "first version" in page.play("b")  # another tab keeps its build


def check_failed_build(page):
    source.write_text("def (")
    assert "SyntaxError" in json.loads(page.play(rebuild=True))["error"]
    assert "second version" in page.ask("POST", "/cores/a", {"do": "look", "time_ns": 10**8})
    job = {"do": "fuzz", "seconds": 60, "runs": 1, "scenario": page.program["playground"]}
    task = "/tasks/" + json.loads(page.ask("POST", "/tasks", job))["work"]
    while (state := json.loads(page.ask("GET", task)))["state"] == "running":
        time.sleep(0.1)
    assert state["result"]["runs"] == 1 and not state["found"], state


def check_choice(page):
    source.write_text(NODE % "my version")
    other = os.path.abspath("other")
    names = {"bin": other + "/node.py", "driver": other + "/node.py", "lab": other}
    assert "my version" in page.play(f"c?lab={other}", rebuild=True, **names)
    for key, path in names.items():
        for setting in (f"/{key}={path}", f"/config/{key}={path}"):
            assert "error" in json.loads(page.play(rebuild=True, settings=[setting]))
    lab = {"lab": 1, "run": [names["bin"]]}
    reply = page.ask("PUT", "/scenarios/stories/lab.json", lab, {"If-None-Match": "*"})
    assert "cannot save" in reply
    for method, path in (("GET", "/program.json"), ("POST", "/cores/a")):
        assert "owner" in page.ask(method, path, {"rebuild": True}, {"Via": "a proxy"})
    assert "not found" in page.ask("GET", "/scenarios/node.py")


Path("page").mkdir()
Path("page/index.html").write_text("<!doctype html>")
subprocess.run([sys.argv[1], "lab", "new", "broadcast", "--lang", "python"], check=True)
shutil.copytree("broadcast", "other")
Path("other/node.py").write_text(NODE % "other version")
source = Path("broadcast/node.py")

with serve("broadcast") as tab:
    check_edit(tab)
    check_failed_build(tab)
    check_choice(tab)

# The lab beside a served story is not run, unless the command names it.
with serve(".", "other/stories/first.json") as tab:
    assert tab.program is None
for start, options, code in (("broadcast", [], "my"), (".", ["--lab", "other"], "other")):
    with serve(start, os.path.abspath("other/stories/first.json"), *options) as tab:
        story = tab.ask("GET", "/scenarios/first.json")
        assert code + " version" in tab.play(scenario=story, settings=[])

shutil.rmtree("broadcast/stories")  # as in an older lab
for options in (["broadcast"], ["-w", "broadcast", "--bin", "broadcast/node.py"]):
    with serve(".", *options) as tab:
        check_edit(tab)
