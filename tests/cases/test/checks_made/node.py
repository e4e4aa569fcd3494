"""A Maelstrom node that tells its peers nothing. Its argument says what it does with files."""
import json
import os
import sys

MODE = sys.argv[1]
data, elements = {}, []
file = None
if MODE == "log":  # like a rotating log
    os.path.exists("log")
    file = open("log", "a+")
    with open("pid", "a+") as pid:
        pid.seek(0)
        pid.read()
        pid.truncate(0)
        pid.write(f"{os.getpid()}\n")
elif MODE in ("buffers", "buffers_after_header", "flushes", "syncs_once", "syncs"):
    file = open("wal", "a+")
    file.seek(0)
    data = dict(json.loads(line) for line in file if line.endswith("]\n") and "\0" not in line)
    if MODE == "buffers_after_header":
        print(file=file, flush=True)
    if MODE.startswith("syncs"):
        file.write("\n")
        file.flush()
        os.fsync(file.fileno())
        os.fsync(os.open(".", os.O_RDONLY))


def store(key, value):
    data[key] = value
    if file:
        file.write(json.dumps([key, value]) + "\n")
    if file and not MODE.startswith("buffers"):
        file.flush()
    if MODE in ("log", "syncs"):
        os.fsync(file.fileno())


def apply(function, key, value):
    if function == "append":
        data[key] = data.get(key, []) + [value]
    return [function, key, data.get(key) if function == "r" else value]


def answer(body):
    kind, key = body["type"], body.get("key")
    if kind == "generate":
        elements.append(kind)
        return {"id": len(elements)}
    elif kind == "txn":
        return {"txn": [apply(*part) for part in body["txn"]]}
    elif kind == "send":  # the nodes' offsets differ
        log = data.setdefault(key, [])
        log.append([1000 * int(request["dest"][1:]) + len(log), body["msg"]])
        return {"offset": log[-1][0]}
    elif kind == "poll":
        return {"msgs": {key: [each for each in data.get(key, []) if each[0] >= start]
                         for key, start in body["offsets"].items()}}
    elif kind == "list_committed_offsets":
        return {"offsets": {}}
    elif kind == "add":
        elements.append(body["element"])
    elif kind == "read" and key is None:
        return {"value": elements}
    elif kind in ("read", "cas") and key not in data:
        return {"type": "error", "code": 20}
    elif kind == "read":
        return {"value": data[key]}
    elif kind == "cas" and data[key] != body["from"]:
        return {"type": "error", "code": 22}
    elif kind in ("write", "cas"):
        store(key, body.get("value", body.get("to")))
    return {}


for count, line in enumerate(sys.stdin):
    request = json.loads(line)
    body = request["body"]
    if MODE == "stuck" and count >= 12:
        continue
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **answer(body)}
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": reply}), flush=True)
