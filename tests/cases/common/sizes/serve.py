"""Starts ARGV[1] serve on a free loopback port, and checks the behaviour that ARGV[2] names."""
import http.client
import json
import os
import re
import signal
import socket
import subprocess
import sys
import time
from pathlib import Path

PING = {"name": "p", "protocol": "ping", "nodes": 3}
# Reading it takes minutes, because each value of each range is tried on a long program.
SLOW = {
    "name": "slow", "protocol": "rdd", "nodes": 3,
    "config": {"program": ["a = text()", "repeat 90:", "  repeat 1000:", "    b = a", "a.count()"]},
    "swarm": {"config": {f"/faults/{i}/name": {"any": ["x"] * 50} for i in range(100)}},
    "faults": [{"at": "1s", "heal": "all"}] * 100,
}


def send(method, path, body=None):
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
    connection.request(method, path, body)
    return connection


def post(scenario):
    job = {"do": "fuzz", "seconds": 600, "scenario": json.dumps(scenario)}
    return send("POST", "/tasks", json.dumps(job))


def slow_scenario():
    waiting = post(SLOW)
    for _ in range(3):
        assert send("GET", "/").getresponse().status == 200
    assert post(PING | {"nodes": 0}).getresponse().status == 422
    assert post(PING).getresponse().status == 201
    server.send_signal(signal.SIGTERM)
    assert server.wait(30) == 0
    try:
        sys.exit(f"the slow scenario was answered with {waiting.getresponse().status}")
    except ConnectionError:
        assert not list(Path("tmp").iterdir()), "a job's folder is left"


def hangup():
    assert post(PING).getresponse().status == 201
    server.send_signal(signal.SIGHUP)
    assert server.wait(30) == 0
    assert not list(Path("tmp").iterdir()), "a job's folder is left"


def port_is_freed():
    connection = send("POST", "/tasks", json.dumps(
        {"do": "fuzz", "seconds": 2, "scenario": json.dumps(PING)}))
    assert connection.getresponse().status == 201
    # posix_spawn returns before exec has closed the child's descriptors, so wait for its output.
    while json.load(send("GET", "/tasks/1").getresponse()).get("progress") == "":
        time.sleep(0.05)
    server.kill()  # the job goes on until its two seconds are over
    server.wait()
    with socket.socket() as again:
        again.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        again.bind(("127.0.0.1", port))


signal.signal(signal.SIGHUP, signal.SIG_DFL)  # the tests may run under nohup
for folder in ("page", "tmp"):
    Path(folder).mkdir()
Path("page/index.html").write_text("<!doctype html>")
os.environ |= {"TMPDIR": os.path.abspath("tmp"), "ORDAIN_PAGE": os.path.abspath("page")}
server = subprocess.Popen([sys.argv[1], "serve", ".", "--port", "0"], stdout=subprocess.PIPE,
                          text=True)
try:
    port = int(re.match(r"http://127\.0\.0\.1:(\d+)/", server.stdout.readline())[1])
    globals()[sys.argv[2]]()
finally:
    server.kill()
