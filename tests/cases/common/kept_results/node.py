#!/usr/bin/python3 -S
"""A node for echo and unique-ids, whose ids collide. Its arguments add further behaviour."""
import json
import os
import sys

import reply

me, issued = "", 0
for line in sys.stdin:
    request = json.loads(line)
    body = request["body"]
    me = body.get("node_id", me)
    issued += 1
    print("request", issued, file=sys.stderr)
    if "mute" in sys.argv and issued > 1:
        continue
    if "garbage" in sys.argv:
        os.write(2, b"bad \xff byte\n")
        sys.exit(1)
    if "late" in sys.argv and issued == 150:
        __import__("late")
    # The node computes for ever in its fourth request, or once its repro has been saved.
    while ("stuck" in sys.argv and issued == 4) or os.path.exists(os.getenv("REPRO", "")):
        sum(range(10 ** 10))
    fields = {"echo": {"echo": reply.echo(body.get("echo"))}, "generate": {"id": issued}}
    answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    answer.update(fields.get(body["type"], {}))
    print(json.dumps({"src": me, "dest": request["src"], "body": answer}), flush=True)
