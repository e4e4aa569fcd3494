"""Reads, writes and compares-and-sets two keys through the JSON gateway of one etcd node.

Usage: etcd_client.py linearizable|serializable HOST:PORT...
"""
import base64
import http.client
import itertools
import json
import os
import random
import select
import sys
from typing import Any

CLIENT = int(os.environ["ORDAIN_CLIENT"])
READS, *NODES = sys.argv[1:]
etcd = http.client.HTTPConnection(NODES[(CLIENT - 1) % len(NODES)], timeout=1)


def report(kind: str, **fields: Any) -> None:
    print(json.dumps({"type": kind, **fields}), flush=True)


def encode(value: object) -> str:
    return base64.b64encode(str(value).encode()).decode()


def post(path: str, **request: Any) -> Any:
    etcd.request("POST", f"/v3/kv/{path}", json.dumps(request).encode())
    response = etcd.getresponse()
    body = response.read()
    if response.status != 200:
        raise http.client.HTTPException(body.decode().strip())
    return json.loads(body)


def perform(f: str, key: str, value: Any) -> tuple[str, Any]:
    """Returns the outcome of an operation that etcd has responded to, and its value."""
    if f == "read":
        found = post("range", key=key, serializable=READS == "serializable").get("kvs")
        return "ok", int(base64.b64decode(found[0]["value"])) if found else None
    if f == "write":
        post("put", key=key, value=encode(value))
        return "ok", value
    old, new = map(encode, value)
    result = post("txn", compare=[{"key": key, "target": "VALUE", "value": old}],
                  success=[{"request_put": {"key": key, "value": new}}])
    return "ok" if result.get("succeeded") else "fail", value


def main() -> None:
    random.seed(os.environ["ORDAIN_SEED"])
    unique = itertools.count(CLIENT, int(os.environ["ORDAIN_CLIENTS"]))
    last_read = {"x": 0, "y": 0}
    while not select.select([sys.stdin], [], [], random.uniform(0, 0.2))[0]:  # until "final"
        f, key = random.choice(["read", "read", "write", "cas"]), random.choice("xy")
        new = next(unique)
        value = {"read": None, "write": new, "cas": [last_read[key], new]}[f]
        report("invoke", f=f, key=key, value=value)
        sent = False
        try:
            if etcd.sock is None:
                etcd.connect()
            sent = True
            outcome, result = perform(f, encode(key), value)
        except (OSError, http.client.HTTPException) as error:
            etcd.close()
            # An update that was sent may still be committed, even after an error response.
            report("info" if sent and f != "read" else "fail", error=str(error))
            continue
        report(outcome, value=result)
        if f == "read":
            last_read[key] = result or 0


if __name__ == "__main__":
    main()
