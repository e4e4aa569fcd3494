"""A register on db1 with a copy on the others. Usage: server.py BUG PEER...

Each connection has one request, `read`, `write N` or `copy N`. The bugs: `stale` reads the copy,
`no_fsync` does not sync, `exit` fails at once, and `loopback` listens on the wrong address.
"""
import os
import sys

import wire

bug, peers = sys.argv[1], sys.argv[2:]


def answer(request):
    if request == b"read":
        if bug != "stale" and os.uname().nodename != "db1":
            return wire.ask("db1", request, 0.2)
        return os.pread(store, 8, 0).strip() or b"null"
    verb, value = request.split()
    os.pwrite(store, value.ljust(8), 0)
    if bug != "no_fsync":
        os.fsync(store)
    for peer in peers if verb == b"write" else []:
        try:
            wire.ask(peer, b"copy " + value, 0.2)
        except OSError:
            print("cannot reach", peer)
    return value


print(open("conf/greeting").read().strip(), os.environ.get("PLACE"))
if bug == "exit":
    sys.exit("FatalError: no disk")
store = os.open("value", os.O_RDWR | os.O_CREAT)
os.sync()
listener = wire.listen("127.0.0.1" if bug == "loopback" else "")
print("started serving")
while True:
    connection = wire.accept(listener)
    try:
        connection.sendall(answer(connection.recv(100)))
    except (OSError, ValueError):
        pass
    connection.close()
