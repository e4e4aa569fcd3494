"""A register whose nodes exchange many messages after a write, but never its value."""
import json
import sys


def send(source, target, body):
    print(json.dumps({"src": source, "dest": target, "body": body}), flush=True)


value = None
for line in sys.stdin:
    message = json.loads(line)
    node, body = message["dest"], message["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body.get("msg_id")}
    if body["type"] == "init":
        peers = [other for other in body["node_ids"] if other != node]
    elif body["type"] == "write":
        value = body["value"]
        for peer in peers * 20:
            send(node, peer, {"type": "gossip"})
    elif body["type"] == "read":
        reply |= {"value": value} if value else {"type": "error", "code": 20}
    else:
        continue
    send(node, message["src"], reply)
