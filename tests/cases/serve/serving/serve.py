"""Starts ARGV[1] serve on a free loopback port, and uses it as its owner and as a guest."""
import http.client
import os
import re
import socket
import subprocess
import sys
from pathlib import Path

PING = '{"name": "p", "protocol": "ping", "nodes": 3}'
PUBLIC = {"a.json": PING, "broken.json": PING[:-1], "TERMS.md": "",
          "mine.md": "# Mine\n```json lesson\n{}\n```\n[terms](TERMS.md#top)"}
PRIVATE = {"database.json": '{"protocol": "https", "password": "p"}', "grades.md": "# Grades"}
PROXIED = {"Origin": "https://course.example"}


def ask(method, path, headers=None, body=None):
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
    connection.request(method, path, body, headers or {})
    return connection.getresponse()


def save(headers):
    version = ask("GET", "/scenarios/a.json").headers["ETag"]
    return ask("PUT", "/scenarios/a.json", headers | {"If-Match": version}, PING).status


def check_default():
    assert ask("GET", "/", {"Host": socket.gethostname().upper()}).status == 200
    assert ask("GET", "/", {"Host": "course.example"}).status == 421
    assert save({}) == 204
    assert Path("course/a.json").stat().st_mode & 0o777 == 0o600
    assert save({"X-Forwarded-For": "192.0.2.1"}) == 403
    for name in PUBLIC | PRIVATE:
        assert ask("GET", "/scenarios/" + name).status == (200 if name in PUBLIC else 404), name


def check_proxy():
    assert ask("GET", "/", {"Host": "Course.example"}).status == 200
    assert save({}) == save(PROXIED) == ask("GET", "/?token=wrong").status == 403
    reply = ask("GET", "/?token=" + token)
    assert (reply.status, reply.headers["Location"]) == (303, "./")
    assert save(PROXIED | {"Cookie": reply.headers["Set-Cookie"].split(";")[0]}) == 204
    assert save({"Authorization": "Bearer " + token}) == 204


for folder in ("page", "course"):
    Path(folder).mkdir()
Path("page/index.html").write_text("<!doctype html>")
for file, text in (PUBLIC | PRIVATE).items():
    Path("course", file).write_text(text)
Path("course/a.json").chmod(0o600)
os.environ["ORDAIN_PAGE"] = os.path.abspath("page")

for options, check in ([], check_default), (["--allow-host", "course.example"], check_proxy):
    with subprocess.Popen([sys.argv[1], "serve", *options, "course", "--port", "0"],
                          stdout=subprocess.PIPE, text=True) as server:
        try:
            port = int(re.match(r"http://127\.0\.0\.1:(\d+)/ ", server.stdout.readline())[1])
            server.stdout.readline()
            token = re.search(r"\?token=(\w{32})$", server.stdout.readline())[1]
            check()
        finally:
            server.terminate()

subprocess.run([sys.argv[1], "serve", "course", "--write", "site"], check=True)
for file in PUBLIC | PRIVATE:
    assert Path("site/scenarios", file).exists() == (file in PUBLIC), file
