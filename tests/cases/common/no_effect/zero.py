"""A counter without state, which refuses every addition except that of 0."""
import json
import sys

for line in sys.stdin:
    request = json.loads(line)
    body = request["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "read":
        reply["value"] = 0
    elif body.get("delta"):
        reply.update(type="error", code=11)
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": reply}), flush=True)
