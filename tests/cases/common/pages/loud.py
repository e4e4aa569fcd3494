"""An echo node that logs megabytes of markup, and whose fifth reply is wrong."""
import json
import sys

MARKUP = "</script><!--<img src=x>\uffff\x1b"

for number, line in enumerate(sys.stdin):
    request = json.loads(line)
    body = request["body"]
    sys.stderr.buffer.write((MARKUP.encode() + b"\xff" + b'"' * 600 + b"\n") * 200)
    print("handled request", number, file=sys.stderr, flush=True)
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if "echo" in body:
        reply["echo"] = MARKUP if number == 5 else body["echo"]
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": reply}), flush=True)
