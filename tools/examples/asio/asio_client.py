"""Adds numbers on the primary, and reads every server at the end.

Usage: asio_client.py PORT PRIMARY BACKUP...
"""
import itertools
import json
import os
import socket
import sys
import time
from typing import Any

PORT, *SERVERS = sys.argv[1:]


def report(kind: str, **fields: Any) -> None:
    print(json.dumps({"type": kind, **fields}), flush=True)


def call(server: str, request: str) -> str:
    with socket.create_connection((server, int(PORT)), timeout=1) as connection:
        connection.sendall(f"{request}\n".encode())
        response = connection.makefile().readline()
    if not response.endswith("\n"):
        raise ConnectionError("the connection was closed")
    return response


def main() -> None:
    end = time.monotonic() + int(os.environ["ORDAIN_TIME_LIMIT"])
    unique = itertools.count(int(os.environ["ORDAIN_CLIENT"]), int(os.environ["ORDAIN_CLIENTS"]))
    while time.monotonic() < end:
        number = next(unique)
        report("invoke", f="add", value=number)
        try:
            call(SERVERS[0], f"add {number}")
            report("ok")
        except ConnectionRefusedError as error:
            report("fail", error=str(error))  # the request was never sent
        except OSError as error:
            report("info", error=str(error))  # the primary may have stored the number
        time.sleep(0.5)

    sys.stdin.readline()  # "final"
    for server in SERVERS:
        report("invoke", f="read", final=True)
        report("ok", value=[int(word) for word in call(server, "read").split()], final=True)


if __name__ == "__main__":
    main()
