# A connection returns to the pool after a timeout, and its next user gets the late response.
#   cluster: --cluster proxy.json --nemesis delay
import socket
import sys

import registers

idle = []


def acquire():
    try:
        return idle.pop()
    except IndexError:
        return socket.create_connection(("db1", 7000), timeout=0.5)


def exchange(link, line):
    link.sendall(line.encode())
    received = b""
    while not received.endswith(b"\n"):
        if not (more := link.recv(256)):
            raise ConnectionError
        received += more
    return received.decode().splitlines()[0]


def forward(request):
    response = "unknown"
    try:
        link = acquire()
        try:
            response = exchange(link, request.line)
        except TimeoutError:
            if registers.FIXED:
                raise
        idle.append(link)
    except OSError:
        pass
    return response


registers.serve(registers.store if len(sys.argv) > 2 else forward)
