"""Checks the client module's Lines against a server on the loopback interface."""
import socket

from ordain_client import Lines

server = socket.create_server(("127.0.0.1", 0))
for options, sent in (({}, b"get\n"), ({"ending": "\r\n"}, b"get\r\n")):
    lines = Lines(*server.getsockname(), **options)
    with server.accept()[0] as peer:
        peer.sendall(b"head\r\n\nbody\nhalf")
        assert [lines.call("get"), lines.readline(), lines.readline()] == ["head", "", "body"]
        assert peer.recv(99) == sent
    try:
        raise AssertionError(lines.readline())
    except ConnectionError:
        lines.close()
