"""Reads the server's register ten times."""
import json
import socket

for _ in range(10):
    print(json.dumps({"type": "invoke", "f": "read"}), flush=True)
    with socket.create_connection(("db1", 7000)) as server:
        print(json.dumps({"type": "ok", "value": int(server.recv(9))}), flush=True)
