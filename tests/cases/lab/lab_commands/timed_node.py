"""Acknowledges each write. At its start, n0 sends a random number to n1."""
import json
import random
import sys

for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]

    def send(to, **fields):
        print(json.dumps({"src": message["dest"], "dest": to, "body": fields}), flush=True)

    if body["type"] in ("init", "write"):
        send(message["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"])
    if body["type"] == "init" and message["dest"] == "n0":
        send("n1", type="ping", random=random.randrange(10**9))
