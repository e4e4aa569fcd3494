"""A durable register on port 7000. The argument selects one behaviour; "correct" has no bug."""
import os
import socket
import sys
import time

MODE = sys.argv[1]
restarted = os.path.exists("log")
log = os.open("log", os.O_RDWR | os.O_CREAT | os.O_APPEND)
value = int(open("log").read()[-8:] or 0)
print("recovering" if restarted else "first start", flush=True)
if MODE == "slow_start" or (MODE.startswith("slow_first_start") and not restarted):
    time.sleep(12)
if MODE in ("slow_start", "slow_first_start_forgets"):
    value = 0
listener = socket.create_server(("0.0.0.0", 7000))
if MODE == "slow_recovery" and restarted:
    time.sleep(6)
while MODE == "hangs" and restarted:
    time.sleep(100)
while True:
    with listener.accept()[0] as peer:
        try:
            words = peer.recv(99).split()
            if words[1:] and (MODE == "no_writes" or (MODE == "read_only" and restarted)):
                continue
            if words[1:]:
                os.write(log, b"%8d" % int(words[1]))
                value = int(words[1])
            peer.sendall(b"%d" % value)
        except ConnectionError:
            pass
