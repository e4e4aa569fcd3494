"""Publishes numbers to a JetStream stream, and reads the whole stream at the end.

Usage: nats_client.py create|update|publish HOST...
The stream has one replica for each host. `update` changes only its description.
"""
import base64
import itertools
import json
import socket
import sys
import time
from typing import Any

import ordain_client

NO_SUCH_MESSAGE, NO_SUCH_STREAM = 10037, 10059
inboxes = (f"inbox.{ordain_client.CLIENT}.{number}" for number in itertools.count())


class JetStream(ordain_client.Set):
    def connect(self, server: str) -> Any:
        with socket.create_connection((server, 4222), timeout=1) as connection:
            connection.sendall(b'CONNECT {"verbose": false}\r\n'
                               b"SUB inbox.%d.* 1\r\n" % ordain_client.CLIENT)
            return connection.makefile("rwb")  # keeps the connection open

    def send(self, text: str) -> None:
        self.connection.write(f"{text}\r\n".encode())
        self.connection.flush()

    def receive(self) -> str:
        line: str = self.connection.readline().decode()
        if not line.endswith("\n"):
            raise ConnectionError("the connection was closed")
        return line

    def request(self, subject: str, payload: Any, absent: int = -1) -> Any:
        """Returns JetStream's response, or None if that has the error code `absent`."""
        body, inbox = json.dumps(payload), next(inboxes)
        self.send(f"PUB {subject} {inbox} {len(body)}\r\n{body}")
        while not (line := self.receive()).startswith(f"MSG {inbox} "):
            if line.startswith("PING"):
                self.send("PONG")
        response = json.loads(self.receive())
        if "error" not in response:
            return response
        if response["error"].get("err_code") != absent:
            raise ordain_client.Indeterminate(response["error"]["description"])
        return None

    def setup(self) -> None:
        config = {"name": "numbers", "num_replicas": len(self.servers)}
        if sys.argv[1] == "update":
            self.request("$JS.API.STREAM.UPDATE.numbers", {**config, "description": time.ctime()})
        else:
            self.request("$JS.API.STREAM.CREATE.numbers", config)

    def add(self, value: int) -> None:
        self.request("numbers", value)

    def read(self) -> list[int]:
        for _ in range(5):  # a recovering server may not know the stream yet
            if info := self.request("$JS.API.STREAM.INFO.numbers", {}, NO_SUCH_STREAM):
                found = [self.request("$JS.API.STREAM.MSG.GET.numbers", {"seq": i + 1},
                                      NO_SUCH_MESSAGE) for i in range(info["state"]["last_seq"])]
                return [int(base64.b64decode(one["message"]["data"])) for one in found if one]
            time.sleep(1)
        print("the stream no longer exists")
        return []


JetStream(sys.argv[2:], pause=0.5).run()
