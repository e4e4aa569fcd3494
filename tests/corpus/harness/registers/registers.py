"""Serves the protocol of registers.h."""
import socket
import sys
import threading

FIXED = sys.argv[1] == "fixed"  # selects the corrected twin
lock = threading.Lock()
values = {}


class Request:
    def __init__(self, line):
        self.line = line
        self.verb, self.key, self.old, self.next = line.split()

    def apply(self, value):
        """Returns the register's new value and the response."""
        if self.verb == "cas" and value != self.old:
            return value, "mismatch"
        value = value if self.verb == "get" else self.next
        return value, f"ok {value}"


def store(request):
    """Handles the request correctly, in memory."""
    with lock:
        values[request.key], response = request.apply(values.get(request.key, "0"))
    return response


def converse(link, handle):
    try:
        with link, link.makefile() as lines:
            while (line := lines.readline()).endswith("\n"):
                link.sendall(f"{handle(Request(line))}\n".encode())
    except ConnectionError:
        pass


def serve(handle):
    listener = socket.create_server(("0.0.0.0", 7000))
    while True:
        threading.Thread(target=converse, args=(listener.accept()[0], handle)).start()
