"""A single Maelstrom node for lin-kv. Its argument is a mode of store.py."""
import json
import sys

from store import Store


def reply(**fields):
    fields = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **fields}
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": fields}), flush=True)


for line in sys.stdin:
    request = json.loads(line)
    body = request["body"]
    kind, key = body["type"], body.get("key")
    if kind == "init":
        store = Store(sys.argv[1])
        reply()
    elif kind == "write":
        store.write(key, body["value"], reply)
    elif key not in store.values:
        reply(type="error", code=20)
    elif kind == "read":
        reply(value=store.values[key])
    elif store.values[key] != body["from"]:
        reply(type="error", code=22)
    else:
        store.write(key, body["to"], reply)
