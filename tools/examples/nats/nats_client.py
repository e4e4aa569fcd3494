"""Publishes numbers to a JetStream stream, and reads the whole stream at the end.

Usage: nats_client.py create|publish HOST...
"""
import base64
import itertools
import json
import os
import socket
import sys
import time
import uuid
from typing import Any

MODE, *HOSTS = sys.argv[1:]
CLIENT = int(os.environ.get("ORDAIN_CLIENT", 1))
NO_SUCH_MESSAGE = 10037


def report(kind: str, **fields: Any) -> None:
    print(json.dumps({"type": kind, **fields}), flush=True)


def request(subject: str, payload: Any) -> Any:
    """Returns JetStream's response. Raises OSError for a timeout or an error response."""
    body, inbox = json.dumps(payload), uuid.uuid4().hex
    with socket.create_connection((HOSTS[(CLIENT - 1) % len(HOSTS)], 4222), timeout=1) as server:
        server.sendall(f'CONNECT {{"verbose": false}}\r\nSUB {inbox} 1\r\n'
                       f"PUB {subject} {inbox} {len(body)}\r\n{body}\r\n".encode())
        lines = server.makefile()
        found = any(line.startswith("MSG ") for line in lines)
        line = lines.readline()
    if not found or not line.endswith("\n"):
        raise ConnectionError("the connection was closed")
    response = json.loads(line)
    if "error" in response and response["error"].get("err_code") != NO_SUCH_MESSAGE:
        raise OSError(response["error"]["description"])
    return response


def read_stream() -> list[int]:
    last = request("$JS.API.STREAM.INFO.numbers", {})["state"]["last_seq"]
    found = [request("$JS.API.STREAM.MSG.GET.numbers", {"seq": i + 1}) for i in range(last)]
    return [int(base64.b64decode(one["message"]["data"])) for one in found if "message" in one]


def publish() -> None:
    end = time.monotonic() + int(os.environ["ORDAIN_TIME_LIMIT"])
    unique = itertools.count(CLIENT, int(os.environ["ORDAIN_CLIENTS"]))
    while time.monotonic() < end:
        number = next(unique)
        report("invoke", f="add", value=number)
        try:
            request("numbers", number)
            report("ok")
        except OSError as error:
            report("fail" if isinstance(error, ConnectionRefusedError) else "info",
                   error=str(error))
        time.sleep(0.5)

    sys.stdin.readline()  # "final"
    report("invoke", f="read", final=True)
    try:
        report("ok", value=read_stream())
    except OSError as error:
        report("fail", error=str(error))


if __name__ == "__main__":
    if MODE == "create":
        request("$JS.API.STREAM.CREATE.numbers", {"name": "numbers", "num_replicas": 3})
    else:
        publish()
