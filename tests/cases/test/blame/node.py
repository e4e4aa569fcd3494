"""An echo node. It runs its first argument as it starts, and its second for each echo request."""
import json
import os
import sys

PERF_EVENT_OPEN = 298 if os.uname().machine == "x86_64" else 241


def call(number):
    """Makes a system call, and raises its error."""
    import ctypes
    if ctypes.CDLL(None, use_errno=True).syscall(number, 0, 0, 0) < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


def refused(number=400):  # no 64-bit processor has the call 400
    try:
        call(number)
    except OSError:
        return True
    return False


at_start, at_request = (sys.argv[1:] + ["", ""])[:2]
exec(at_start)
for count, line in enumerate(sys.stdin):
    request = json.loads(line)
    body = request["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if "echo" in body:
        exec(at_request)
        reply["echo"] = body["echo"]
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": reply}), flush=True)
