"""Adds numbers to a Redis set on the primary that a sentinel names, and reads the set at the end.

Usage: redis_client.py SENTINEL_HOST:PORT...
"""
import itertools
import json
import os
import random
import select
import socket
import sys
import time
from typing import Any, TextIO

CLIENT = int(os.environ["ORDAIN_CLIENT"])
SENTINEL = sys.argv[1:][(CLIENT - 1) % len(sys.argv[1:])].split(":")


class Refused(Exception):
    """Redis has responded with an error, such as READONLY, and has not executed the command."""


def report(kind: str, **fields: Any) -> None:
    print(json.dumps({"type": kind, **fields}), flush=True)


def connect(host: str, port: str) -> TextIO:
    with socket.create_connection((host, int(port)), timeout=1) as connection:
        return connection.makefile("rw")  # keeps the connection open


def receive(stream: TextIO) -> Any:
    line = stream.readline()
    if not line.endswith("\n"):
        raise ConnectionError("the connection was closed")
    kind, text = line[0], line[1:-1]
    if kind == "-":
        raise Refused(text)
    if kind == "*":
        return [receive(stream) for _ in range(int(text))]
    return stream.readline().strip() if kind == "$" else text


def call(stream: TextIO, command: str) -> Any:
    print(command, file=stream, flush=True)
    return receive(stream)


def perform(command: str) -> tuple[str, Any]:
    """Runs a command on the current primary. Returns the outcome, and the response or the error."""
    sent = False
    try:
        with connect(*SENTINEL) as sentinel:
            address = call(sentinel, "SENTINEL get-master-addr-by-name main")
        with connect(*address) as primary:
            sent = True
            return "ok", call(primary, command)
    except Refused as error:
        return "fail", str(error)
    except OSError as error:
        return "info" if sent else "fail", str(error)


def main() -> None:
    random.seed(os.environ["ORDAIN_SEED"])
    end = time.monotonic() + int(os.environ["ORDAIN_TIME_LIMIT"])
    unique = itertools.count(CLIENT, int(os.environ["ORDAIN_CLIENTS"]))
    while time.monotonic() < end:
        number = next(unique)
        report("invoke", f="add", value=number)
        outcome, result = perform(f"SADD numbers {number}")
        report(outcome, error=None if outcome == "ok" else result)
        if select.select([sys.stdin], [], [], random.uniform(0, 1))[0]:
            break  # a shrunk run ends early

    sys.stdin.readline()  # "final"
    report("invoke", f="read", final=True)
    outcome, result = perform("SMEMBERS numbers")
    if outcome == "ok":
        report("ok", value=sorted(map(int, result)), final=True)
    else:
        report("fail", error=result)


if __name__ == "__main__":
    main()
