"""An echo node for --bin that first runs ARGV[1] threads at once."""
import _thread
import json
import sys
import time

for _ in range(int(sys.argv[1])):
    _thread.start_new_thread(time.sleep, (999,))
for line in sys.stdin:
    request = json.loads(line)
    body = request["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if "echo" in body:
        reply["echo"] = body["echo"]
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": reply}), flush=True)
