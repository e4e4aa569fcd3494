"""Installs a copy of ARGV[1], and uses its server as two users, on free loopback ports."""
import contextlib
import http.client
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

PING = '{"name": "p", "protocol": "ping", "nodes": 3}'
EDITED = PING.replace("3", "4")
BUNDLED = Path("prefix/share/ordain/scenarios").absolute()
PROGRAM = Path("prefix/bin/ordain").absolute()
NOBODY = 65534


class Server:
    def __init__(self, printed: str) -> None:
        found = re.search(r"http://127\.0\.0\.1:(\d+)/\?token=(\w+)", printed)
        assert found, printed
        self.port, self.token = int(found[1]), found[2]

    def ask(self, method: str, path: str, headers: dict[str, str] | None = None,
            user: int = os.geteuid()) -> http.client.HTTPResponse:
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=30)
        own = os.geteuid()
        os.seteuid(user)  # a socket belongs to the user who creates it
        connection.connect()
        os.seteuid(own)
        connection.request(method, path, EDITED if method == "PUT" else None, headers or {})
        return connection.getresponse()

    def version(self, path: str) -> dict[str, str]:
        return {"If-Match": self.ask("GET", path).headers["ETag"]}


@contextlib.contextmanager
def serve(folder: str | Path, *words: str) -> Iterator[Server]:
    with subprocess.Popen([PROGRAM, "serve", "--port", "0", *words], cwd=folder, text=True,
                          stdout=subprocess.PIPE) as process:
        try:
            assert process.stdout
            yield Server("".join(process.stdout.readline() for _ in range(3)))
        finally:
            process.terminate()


for file in (BUNDLED / "scenario.schema.json", BUNDLED / "raft/swarm_all.json", PROGRAM,
             Path("page/index.html"), Path("project/scenarios/a.json"), Path("home/deep/b.json")):
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(PING)
shutil.copy(sys.argv[1], PROGRAM)
os.environ["ORDAIN_PAGE"] = os.path.abspath("page")
is_root = os.geteuid() == 0  # only root can act as another user

with serve("home") as server:
    path = "/scenarios/raft/swarm_all.json"
    assert server.ask("PUT", path, server.version(path)).status == 403
    assert server.ask("PUT", "/scenarios/new.json").status == 403
    assert server.ask("PUT", "/saved/new.json").status == 204
    assert Path("home/new.json").read_text() == EDITED
    assert re.findall(rb'"file":"(.*?)"', server.ask("GET", "/saved/index.json").read()) == [
        b"new.json"]
    if is_root:
        assert server.ask("GET", path, user=NOBODY).status == 200
        assert server.ask("GET", "/saved/new.json", user=NOBODY).status == 403

with serve(BUNDLED, "raft") as server:
    assert server.ask("PUT", "/saved/new.json").status == 403
assert sorted(file.read_text() for file in BUNDLED.rglob("*.json")) == [PING, PING]

with serve("project") as server:
    path = "/scenarios/a.json"
    version = server.version(path)
    assert server.ask("GET", "/saved/index.json").read() == b"null"
    if is_root:
        assert server.ask("GET", path, user=NOBODY).status == 403
        assert server.ask("PUT", path, version, user=NOBODY).status == 403
        version["Authorization"] = "Bearer " + server.token
    assert server.ask("PUT", path, version, user=NOBODY if is_root else os.geteuid()).status == 204
    assert Path("project/scenarios/a.json").read_text() == EDITED

Path("project/lab.json").write_text(
    '{"tests": [{"scenario": "scenarios/exam.json", "visibility": "hidden"}]}')
Path("project/scenarios/exam.json").write_text(PING)
with serve("project", "scenarios", "--allow-host", "class.example") as server:
    owner = {"Authorization": "Bearer " + server.token}
    assert server.ask("GET", "/scenarios/exam.json", owner).status == 200
    assert server.ask("GET", "/scenarios/exam.json").status == 404
    assert re.findall(rb'"file":"(.*?)"', server.ask("GET", "/scenarios/index.json").read()) == [
        b"a.json"]
