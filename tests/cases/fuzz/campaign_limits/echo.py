import json
import sys

for line in sys.stdin:
    request = json.loads(line)
    body = request["body"]
    body.update(type=body["type"] + "_ok", in_reply_to=body["msg_id"])
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": body}), flush=True)
