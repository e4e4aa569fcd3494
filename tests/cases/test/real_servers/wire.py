"""TCP without the module `socket`, whose import would take most of these tests' time."""
import _socket


def ask(host, request, timeout, port=7000):
    peer = _socket.socket()
    try:
        peer.settimeout(timeout)
        peer.connect((host.encode(), port))
        peer.sendall(request)
        return peer.recv(100)
    finally:
        peer.close()


def listen(address):
    listener = _socket.socket()
    listener.setsockopt(_socket.SOL_SOCKET, _socket.SO_REUSEADDR, 1)
    listener.bind((address, 7000))
    listener.listen()
    return listener


def accept(listener):
    connection = _socket.socket(fileno=listener._accept()[0])
    connection.settimeout(0.2)
    return connection
