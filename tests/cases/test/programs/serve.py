"""Opens, steps through and fuzzes a saved test through `ARGV[1] serve`.

ARGV[2] is its digest, and the rest replaces the options `--bin ./node.py`.
"""
import http.client
import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path


def ask(method, path, body=None):
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=60)
    connection.request(method, path, body and json.dumps(body))
    return json.load(connection.getresponse())


def check():
    scenario = Path("saved.json").read_text()
    opened = ask("POST", "/cores/a", {"do": "open", "scenario": scenario})
    assert opened["digest"] == sys.argv[2], opened
    for step in (opened["steps"], 0, opened["steps"] // 2):
        shown = "started" if step > 0 else "last_log_lines"  # a server may first wait for its disk
        assert shown in json.dumps(ask("POST", "/cores/a", {"do": "at", "step": step}))

    named = json.dumps(json.loads(scenario) | {"bin": "./other", "config": {"bin": "./other"}})
    assert "error" in ask("POST", "/cores/b", {"do": "open", "scenario": named, "bin": "./other"})

    job = {"do": "fuzz", "seconds": 30, "runs": 2, "scenario": scenario}
    task = "/tasks/" + ask("POST", "/tasks", job)["work"]
    while (state := ask("GET", task))["state"] == "running":
        time.sleep(0.1)
    assert state["result"]["runs"] == 2, state


Path("page").mkdir()
Path("page/index.html").write_text("<!doctype html>")
program = sys.argv[3:] or ["--bin", "./node.py"]
with subprocess.Popen([sys.argv[1], "serve", ".", "--port", "0", *program],
                      env=os.environ | {"ORDAIN_PAGE": os.path.abspath("page")},
                      stdout=subprocess.PIPE, text=True) as server:
    try:
        port = int(re.match(r"http://127\.0\.0\.1:(\d+)/", server.stdout.readline())[1])
        check()
    finally:
        server.terminate()
assert server.returncode == 0
