"""Uses the assertions' file as the SDKs do, with the text of a file. Then it is an echo node."""
import ctypes
import json
import os
import sys

path = os.environ["ANTITHESIS_SDK_LOCAL_OUTPUT"]
print(f'Assertion output will be sent to: "{path}"\n', flush=True)  # Python's
os.ftruncate(os.open(path, os.O_RDWR | os.O_CREAT), 0)  # Go's
libc = ctypes.CDLL(None)  # that of C++ never flushes
libc.fopen.restype = ctypes.c_void_p
stream = ctypes.c_void_p(libc.fopen(path.encode(), b"w"))
os.fchmod(libc.fileno(stream), 0o644)
for line in sys.stdin:
    request = json.loads(line)
    body = request["body"]
    if body["type"] == "echo":
        with open(sys.argv[1], "rb") as records:
            libc.fputs(records.read(), stream)
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "echo": body.get("echo")}
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": reply}), flush=True)
