"""n1 greets n0, which reports a lower ballot once both have restarted."""
import json
import os
import sys


def report(fact, ballot):
    print("ordain-fact", json.dumps({"fact": fact, "ballot": ballot}), file=sys.stderr, flush=True)


def send(dest, **body):
    print(json.dumps({"src": message["dest"], "dest": dest, "body": body}), flush=True)


restarted = os.path.exists("started")
open("started", "w").close()
os.sync()
for line in sys.stdin:
    message = json.loads(line)
    if message["body"]["type"] == "init":
        send(message["src"], type="init_ok", in_reply_to=message["body"]["msg_id"])
        if message["dest"] == "n1":
            send("n0", type="hello", again=restarted)
    else:
        report("greeted", 0)
        report("promised", 1 if restarted and message["body"]["again"] else 2)
