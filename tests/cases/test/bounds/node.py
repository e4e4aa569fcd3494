"""A broadcast node. It stores each value, and logs the size of its synced file."""
import json
import os
import sys

values, peers = [], []


def send(dest, **body):
    print(json.dumps({"src": message["dest"], "dest": dest, "body": body}), flush=True)


def store(value):
    values.append(value)
    with open("log", "a" if len(values) % 4 else "w") as file:
        print("x" * 50, value, file=file, flush=True)
        print("size", file.tell(), file=sys.stderr, flush=True)
        os.fsync(file.fileno())
    print('ordain-fact {"fact": "stored"}', file=sys.stderr, flush=True)


for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    kind, reply = body["type"], {"type": body["type"] + "_ok"}
    if kind == "init":
        peers = [name for name in body["node_ids"] if name != body["node_id"]]
    elif kind == "gossip":
        store(body["value"])
        continue
    elif kind == "broadcast" and body["message"] % 5 == 2:
        reply = {"type": "error", "code": 11}
    elif kind == "broadcast":
        store(body["message"])
        for peer in peers:
            send(peer, type="gossip", value=body["message"])
    elif kind == "read":
        assert sys.argv[1:] != ["crashes"] or len(values) < 4
        reply["messages"] = values
    send(message["src"], in_reply_to=body["msg_id"], **reply)
