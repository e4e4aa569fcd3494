#!/bin/sh
# A Maelstrom node or a server that fails after a restart, if it has got its variables.
[ ! -e data ] || [ -z "$ONE" ] || [ -z "$TWO" ] || { echo PANIC >&2; exit 1; }
echo started >data
sync data .
[ "${1-}" != server ] || exec sleep 1000
exec /usr/bin/python3 -S -c 'import json, sys
for line in sys.stdin:
    request = json.loads(line)
    body = request["body"]
    body.update(type=body["type"] + "_ok", in_reply_to=body["msg_id"])
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": body}), flush=True)'
