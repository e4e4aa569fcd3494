"""A set of numbers in a file. It acknowledges an addition without fsync."""
import socket

listener = socket.create_server(("", 7000))
with open("numbers", "a+b", buffering=0) as numbers:
    while True:
        peer, _ = listener.accept()
        with peer:
            request = peer.recv(100).strip()
            if request == b"?":
                numbers.seek(0)
                peer.sendall(numbers.read().replace(b"\0", b" ") + b"\n")
            else:
                numbers.write(b" " + request + b" ")
                peer.sendall(b"ok\n")
