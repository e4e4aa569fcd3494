"""A durable register on port 7000. The argument selects one behaviour; "correct" has no bug."""
import os
import socket
import sys
import threading
import time

MODE = sys.argv[1]
log = os.open("log", os.O_RDWR | os.O_CREAT | os.O_APPEND)
os.fsync(os.open(".", os.O_RDONLY))
began = time.monotonic()
os.fsync(log)
fsync_seconds = time.monotonic() - began
value = int(open("log").read()[-8:] or 0)


def store(record):
    if MODE.startswith("truncates"):  # a kill before the write loses the value
        os.ftruncate(log, 0)
    os.write(log, record)
    if MODE.startswith("early_reply"):  # hopes that the disk needs less than 20 ms
        threading.Timer(0, os.fsync, [log]).start()
        time.sleep(0.02)
    else:
        os.fsync(log)


if MODE == "times_fsync":
    assert fsync_seconds > 0.09, f"fsync took {fsync_seconds:.7f} s"

listener = socket.create_server(("0.0.0.0", 7000))
while True:
    with listener.accept()[0] as peer:
        try:
            words = peer.recv(99).split()
            if words[1:]:
                store(b"%8d" % int(words[1]))
                value = int(words[1])
            peer.sendall(b"%d" % value)
        except ConnectionError:
            pass
