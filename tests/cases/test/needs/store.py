"""A set of numbers with one bug in its storage, and its client. Usage: store.py client|BUG"""
import json
import os
import select
import signal
import socket
import sys

BUG = sys.argv[1]
LOG = "data/log-10:00"
LATE = [("two", b"2"), ("early", b"9")]  # these responses precede their writes
RECORD = {"sector": 1024, "page": 8192, "cut": 8192}.get(BUG)


def sync(path):
    file = os.open(path, os.O_RDONLY)
    os.fsync(file)
    os.close(file)


def replace_log(text):
    with open("new", "w") as file:
        file.write(text)
    if BUG == "folder":
        sync("new")
    os.rename("new", LOG)
    if BUG != "folder":
        sync("data")


def serve():
    os.makedirs("data/empty", exist_ok=True)
    log = os.open(LOG, os.O_RDWR | os.O_CREAT)
    data = os.read(log, 1 << 16).strip(b"\0")
    if RECORD and not data:
        os.write(log, b" " * RECORD)
    elif RECORD and data[:RECORD // 2] != data[RECORD // 2:]:
        if BUG != "page" or len(data[:4096].split()) < len(data[4096:].split()):
            sys.exit("the copies differ")  # "page" only expects that pages are written in order
    numbers = sorted({int(word) for word in data.replace(b"\0", b" ").split()})
    if BUG == "marker":  # the recovery from a kill empties the log
        if os.path.exists("running"):
            os.ftruncate(log, 0)
        os.makedirs("running", exist_ok=True)
    for path in (LOG, "data", "."):
        sync(path)
    buffered = []

    def flush():
        while buffered:
            os.write(log, b"%d\n" % buffered.pop())
            if BUG not in ("unsynced", "early") and (BUG != "two" or len(numbers) < 6):
                os.fdatasync(log)

    if BUG == "marker":
        signal.signal(signal.SIGTERM, lambda *_: (os.rmdir("running"), os._exit(0)))
    elif BUG != "memory":
        signal.signal(signal.SIGTERM, lambda *_: (flush(), os._exit(0)))
    listener = socket.create_server(("", 7000))
    while True:
        try:
            with listener.accept()[0] as client:
                request = client.recv(32)
                if request.isdigit():
                    numbers.append(int(request))
                    text = " ".join(map(str, numbers))
                    if BUG == "buffered" and len(numbers) > 4:
                        os.close(os.open("audit" + text[-1], os.O_CREAT))  # a harmless loss
                    if RECORD:
                        os.pwrite(log, text.ljust(RECORD // 2).encode() * 2, 0)
                        os.fdatasync(log)
                    elif BUG in ("rename", "folder"):
                        replace_log(text)
                    elif BUG == "rewrite":
                        os.ftruncate(log, 0)
                        os.fsync(log)
                        os.pwrite(log, text.encode(), 0)
                    else:
                        buffered.append(int(request))
                        if BUG not in ("memory", "buffered") and (BUG, request) not in LATE:
                            flush()
                client.sendall(json.dumps(numbers).encode() + b"\n")
                if BUG == "early":
                    flush()
        except OSError:
            pass


def call(request):
    with socket.create_connection(("db1", 7000), timeout=0.3) as server:
        server.sendall(request.encode())
        return json.loads(server.makefile().readline())


def perform(request, **operation):
    print(json.dumps({"type": "invoke", **operation}), flush=True)
    try:
        outcome = {"type": "ok", "value": operation.get("value", call(request))}
    except (OSError, ValueError) as error:
        outcome = {"type": "info", "error": str(error)}
    print(json.dumps(outcome), flush=True)


if BUG == "read":
    print(*call("read"))
elif BUG == "client":
    number = 0
    while not select.select([sys.stdin], [], [], 0.1)[0]:
        number += 1
        perform(str(number), f="add", value=number)
    perform("read", f="read", final=True)
else:
    serve()
