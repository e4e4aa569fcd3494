"""One node for the workload in argv[1]. With "forgetful", it loses its second update."""
import copy
import json
import sys

WORKLOAD, IS_FORGETFUL = sys.argv[1], sys.argv[2:] == ["forgetful"]


def transact(parts, data):
    for part in parts:
        function, key, value = part
        if function == "r":
            part[2] = data.get(key)
        else:
            data[key] = value if function == "w" else [*data.get(key, []), value]
    return {"txn": parts}


def use_register(body, data):
    key = body["key"]
    if body["type"] != "write" and key not in data:
        return {"type": "error", "code": 20}
    if body["type"] == "read":
        return {"value": data[key]}
    if body["type"] == "cas" and data[key] != body["from"]:
        return {"type": "error", "code": 22}
    data[key] = body.get("to", body.get("value"))
    return {}


def execute(body, data):
    kind, items = body["type"], data.get("", [])
    if WORKLOAD == "lin-kv":
        return use_register(body, data)
    if kind == "txn":
        return transact(body["txn"], data)
    if kind == "send":
        data.setdefault(body["key"], []).append(body["msg"])
        return {"offset": len(data[body["key"]]) - 1}
    if kind == "poll":
        return {"msgs": {key: list(enumerate(data.get(key, [])))[first:]
                         for key, first in body["offsets"].items()}}
    if kind == "read":
        field = "messages" if WORKLOAD == "broadcast" else "value"
        return {field: sum(items) if "counter" in WORKLOAD else items}
    if kind == "echo":
        return {"echo": body["echo"]}
    data[""] = [*items, body.get("message", body.get("element", body.get("delta")))]
    return {"id": len(items) + 1} if kind == "generate" else {}


def main():
    data, updates = {}, 0
    for line in sys.stdin:
        message = json.loads(line)
        body, changed = message["body"], copy.deepcopy(data)
        reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
        if body["type"] not in ("init", "topology", "commit_offsets"):
            reply.update(execute(body, changed))
        if changed != data:
            updates += 1
            data = data if IS_FORGETFUL and updates == 2 else changed
        print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}),
              flush=True)


main()
