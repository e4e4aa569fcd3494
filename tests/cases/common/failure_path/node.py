"""An echo node. Its third request makes it lie, abort or open a file, as its argument says."""
import json
import os
import sys

for number, line in enumerate(sys.stdin):
    request = json.loads(line)
    body = request["body"]
    answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "echo": body.get("echo")}
    if number == 3 and "lie" in sys.argv:
        answer["echo"] = "wrong"
    if number == 3 and "abort" in sys.argv:
        os.abort()
    if number == 3 and "open" in sys.argv:
        for _ in range(100):
            open(os.environ["MARK"]).close()
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": answer}), flush=True)
