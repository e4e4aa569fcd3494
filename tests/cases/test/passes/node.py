"""A Maelstrom node without replication. The argument selects one behaviour."""
import json
import sys

MODE = sys.argv[1]
seen = []


def send(dest, **body):
    print(json.dumps({"src": request["dest"], "dest": dest, "body": body}), flush=True)


for number, line in enumerate(sys.stdin):
    request = json.loads(line)
    body, reply = request["body"], {}
    if MODE == f"exits_at_{number}":
        sys.exit(3)
    if MODE == "garbles" and number == 5:
        print("hello", flush=True)
    if not request["src"].startswith("c"):
        continue
    if body["type"] == "init":
        nodes = body["node_ids"]
    elif body["type"] == "echo":
        reply = {"echo": body["echo"]}
        if MODE == "gossips":
            for peer in nodes:
                send(peer, type="<gossip&>")
        if MODE == "uses_seq_kv":
            send("seq-kv", type="write" if request["dest"] == nodes[0] else "read", key=0,
                 value=number)
    elif body["type"] == "broadcast" and (MODE != "loses" or len(seen) < 120):
        seen += [body["message"]] * (2 if MODE == "repeats" else 1)
    elif body["type"] == "read":
        reply = {"messages": seen}
    elif body["type"] == "txn":
        reply = {"txn": [[f, key, -7 if f == "r" and MODE == "invents" else value]
                         for f, key, value in body["txn"]]}
    send(request["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **reply)
