"""A broadcast node that exits if it gets a topology after a restart."""
import json
import os
import sys

for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "topology":
        os.mkdir("topology")
    if body["type"] == "read":
        reply["messages"] = []
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
