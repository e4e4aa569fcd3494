"""Answers each line. The arguments name its habits after a restart."""
import _socket
import os
import sys
import time

starts = len(os.listdir("."))
os.mkdir(str(starts))
habits = sys.argv[1:] if starts else []
if "crashes" in habits and starts == 1:
    print("PANIC: old bug", flush=True)
    time.sleep(0.2)
    sys.exit("error: the index is corrupt")
if "slow" in habits:
    time.sleep(3)
if "unsealed" in sys.argv:
    try:
        os.memfd_create("index", os.MFD_ALLOW_SEALING)
    except OSError:
        print("no index", flush=True)
if "stuck" in sys.argv:
    time.sleep(999)
listener = _socket.socket()
listener.setsockopt(_socket.SOL_SOCKET, _socket.SO_REUSEADDR, 1)
listener.bind(("0.0.0.0", 7000))
listener.listen()
while True:
    peer = listener._accept()[0]
    if os.read(peer, 99) != b"order\n" or "read_only" not in habits:
        os.write(peer, b"no\n" if "sold_out" in habits else b"ok\n")
    print("served", flush=True)
    os.close(peer)
