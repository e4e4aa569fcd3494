"""An echo node that fails if a restart resets the monotonic clock or a file's time."""
import json
import os
import sys
import time

print("ordain: my own line", file=sys.stderr)
if os.path.exists("clocks"):
    with open("clocks") as file:
        monotonic, wall = json.load(file)
    assert abs((time.monotonic() - monotonic) - (time.time() - wall)) < 0.001, "the clock"
    assert abs(os.stat("clocks").st_mtime - wall) < 0.001, "the file's time"
else:
    with open("clocks", "w") as file:
        json.dump([time.monotonic(), time.time()], file)
    os.sync()

for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {**body, "type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
