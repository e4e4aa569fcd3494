"""An unreplicated node. Its argument selects the operations that it refuses."""
import json
import sys

MODE = sys.argv[1]
store = {}


def answer(node, body):
    """Returns the reply's fields, or an error code."""
    kind, key = body["type"], body.get("key")
    if kind == "generate":
        return 11 if MODE == "followers" and node != "n0" else {"id": [node, body["msg_id"]]}
    if kind == "txn":
        return 30 if any(part[0] == "r" for part in body["txn"]) else {"txn": body["txn"]}
    if kind in ("read", "cas") and key is not None and key not in store:
        return 11 if MODE == "hides_keys" else 20
    if kind == "cas":
        if store[key] != body["from"] or (MODE == "idle_cas" and body["from"] != body["to"]):
            return 22
        store[key] = body["to"]
    if kind == "write":
        store[key] = body["value"]
    return {"value": store.get(key, 0)} if kind == "read" else {}


for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    result = answer(message["dest"], request)
    reply = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    reply |= result if isinstance(result, dict) else {"type": "error", "code": result}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
