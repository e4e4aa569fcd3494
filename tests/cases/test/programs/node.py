#!/usr/bin/env python3
"""An echo and broadcast node without retries. Its first argument selects a way to misbehave."""
import json
import os
import sys

MODE = sys.argv[1] if len(sys.argv) > 1 else ""
seen, peers, hoard = set(), [], []


def send(dest, body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def misbehave():
    if MODE == "crash":
        raise ValueError("the roof is on fire")
    if MODE == "chatty":
        print("Hello, world", flush=True)
    if MODE == "storm":
        send(peers[0], {"type": "ping"})
    for _ in range(8000 if MODE == "gush" else 0):
        send(peers[0], {"type": "noise"})
    if MODE == "socket":
        import socket
        try:
            socket.socket()
        except OSError:
            pass
    count = 0
    while MODE in ("spin", "hoard", "flood"):
        count += 1
        if MODE == "hoard":
            hoard.append(b"x" * (1 << 26))
        if MODE == "flood":
            sys.stdout.write("x" * (1 << 20))


print("started", sys.argv[1:], os.environ.get("COLOUR"), file=sys.stderr)
for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    kind = request["type"]
    reply = {"type": kind + "_ok", "in_reply_to": request.get("msg_id")}
    if kind == "init":
        me = request["node_id"]
        peers = [node for node in request["node_ids"] if node != me]
    elif kind == "echo":
        misbehave()
        reply["echo"] = request["echo"]
    elif kind == "ping":
        send(message["src"], request)
    elif kind == "read":
        reply["messages"] = sorted(seen)
    elif kind in ("broadcast", "gossip"):
        seen.add(request["message"])
        for peer in peers if kind == "broadcast" else []:
            send(peer, {"type": "gossip", "message": request["message"]})
    if "msg_id" in request and MODE != "mute":
        send(message["src"], reply)
