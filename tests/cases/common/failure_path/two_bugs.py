"""An echo node with two bugs. It sends nothing once the given folder has a shrunk failure."""
import glob
import json
import os
import sys
import zlib

is_mute = any('"unshrunk"' in open(path).read() for path in glob.glob(sys.argv[1] + "/*.json"))
for number, line in enumerate(sys.stdin):
    request = json.loads(line)
    body = request["body"]
    if number == 1 and zlib.crc32(body["echo"].encode()) % 2:
        os.abort()
    answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "echo": "wrong"}
    if not is_mute:
        reply = {"src": request["dest"], "dest": request["src"], "body": answer}
        print(json.dumps(reply), flush=True)
