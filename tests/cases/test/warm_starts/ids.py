"""A unique-ids node whose ids begin with the dates of its start."""
import json
import sys
import time

STARTED = time.time(), time.time_ns()
for count, line in enumerate(sys.stdin):
    message = json.loads(line)
    body = {"type": message["body"]["type"] + "_ok", "in_reply_to": message["body"]["msg_id"]}
    if count > 0:
        body["id"] = f"{message['dest']} {STARTED} {count}"
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
