import select
import socket
import sys

while not select.select([sys.stdin], [], [], 0.2)[0]:
    print('{"type": "invoke", "f": "await"}', flush=True)
    try:
        with socket.create_connection(("db1", 8000), 1) as own:
            own.send(b"?")
            is_ok = own.recv(2) == b"ok"
    except OSError:
        is_ok = False
    print('{"type": "ok"}' if is_ok else '{"type": "fail", "error": "not yet"}', flush=True)
