"""A durable counter as a Maelstrom node. The argument is a class of storage.py."""
import json
import sys

import storage


def node(store):
    total = store.load()
    for line in sys.stdin:
        message = json.loads(line)
        body = message["body"]
        reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
        if body["type"] == "add":
            total += body["delta"]
            store.save(total)
        elif body["type"] == "read":
            reply["value"] = total
        envelope = {"src": message["dest"], "dest": message["src"], "body": reply}
        print(json.dumps(envelope), flush=True)


node(getattr(storage, sys.argv[1])())
