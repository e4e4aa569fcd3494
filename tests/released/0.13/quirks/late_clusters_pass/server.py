"""A register that listens only after three seconds."""
import socket
import time

time.sleep(3)
listener, value = socket.create_server(("0.0.0.0", 7000)), b"0"
while True:
    with listener.accept()[0] as peer:
        value = (peer.recv(99).split()[1:] or [value])[0]
        peer.sendall(value)
