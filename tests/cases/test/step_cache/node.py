"""A broadcast node that forwards each message only once, and sends heartbeats.

With a folder as its argument, it is not deterministic: it logs the files in that folder.
"""
import itertools
import json
import os
import select
import sys
import time

HEARTBEAT_SECONDS = 0.5
name, peers, messages, ids = None, [], [], itertools.count()
log = os.open("log", os.O_WRONLY | os.O_CREAT)
os.lockf(log, os.F_LOCK, 0)


def send(dest, kind, **body):
    body |= {"type": kind, "msg_id": next(ids)}
    print(json.dumps({"src": name, "dest": dest, "body": body}), flush=True)


def handle(src, body):
    global name, peers
    kind = body["type"]
    if kind == "init":
        name = body["node_id"]
        peers = [node for node in body["node_ids"] if node != name]
    if kind in ("broadcast", "gossip"):
        messages.append(body["message"])
        os.write(log, b".")
        os.fsync(log)
    if kind == "broadcast":
        for peer in peers:
            send(peer, "gossip", message=body["message"])
        for folder in sys.argv[1:]:
            print(os.listdir(folder), file=sys.stderr)
    if not kind.endswith("_ok"):
        result = {"messages": messages} if kind == "read" else {}
        send(src, kind + "_ok", in_reply_to=body["msg_id"], **result)


due = time.monotonic() + HEARTBEAT_SECONDS
while True:
    if select.select([0], [], [], max(0, due - time.monotonic()))[0]:
        for request in map(json.loads, os.read(0, 1 << 16).splitlines()):
            handle(request["src"], request["body"])
    else:
        due += HEARTBEAT_SECONDS
        for peer in peers:
            send(peer, "ping")
