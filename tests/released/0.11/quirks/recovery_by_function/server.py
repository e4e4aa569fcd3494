import os
import socket

answer = b"no" if os.path.exists("started") else b"ok"
open("started", "w").close()
server = socket.create_server(("", 8000))
while connection := server.accept()[0]:
    with connection:
        connection.recv(1), connection.send(answer)
