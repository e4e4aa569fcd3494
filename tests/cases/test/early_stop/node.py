"""A node that forgets everything, and whose set has an element that no client has added."""
import json
import sys

for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    reply = {
        "echo": {"echo": "wrong"},
        "generate": {"id": 1},
        "read": {"value": [-1]},
        "send": {"offset": 0},
        "poll": {"msgs": {}},
        "list_committed_offsets": {"offsets": {}},
        "txn": {"txn": request.get("txn")},
    }.get(request["type"], {})
    reply.update(type=request["type"] + "_ok", in_reply_to=request["msg_id"])
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
