"""A set that is stored in a file, and its client. Usage: app.py server|client MODE"""
import json
import os
import select
import socket
import sys
import time

ROLE, MODE = sys.argv[1:]
CAUSES = ["[ERROR] the index has a bad checksum", "[ERROR] cannot parse the manifest"]


def serve():
    if MODE == "logs_to_file":
        os.mkdir("logs")
        print("the reason is", "zq" * 4, file=open("logs/server.log", "w"), flush=True)
        os.pwrite(os.open("large", os.O_WRONLY | os.O_CREAT), b"end", 20_000_000)
        os.symlink("../../elsewhere", "outward")
        os.symlink("logs/server.log", "inward")
        sys.exit(1)
    if os.path.exists("numbers") and MODE == "two_causes":
        sys.exit(CAUSES[time.time_ns() // 1000 % 2])
    numbers = os.open("numbers", os.O_RDWR | os.O_CREAT | os.O_APPEND | os.O_DSYNC)
    listener = socket.create_server(("0.0.0.0", 7000))
    while True:
        try:
            with listener.accept()[0] as peer:
                request = peer.recv(40)
                if request == b"read":
                    peer.sendall(b"[" + os.pread(numbers, 999, 0)[:-1] + b"]")
                elif request:
                    peer.sendall(b"ok")
                    if (MODE, request) != ("forgets", b"3"):
                        os.write(numbers, request + b",")
        except OSError:
            pass


def call(request):
    while True:
        try:
            with socket.create_connection(("db1", 7000), timeout=0.3) as server:
                server.sendall(str(request).encode())
                if response := server.recv(999):
                    return response
        except OSError:
            time.sleep(0.1)


def say(**fields):
    print(json.dumps(fields), flush=True)


def run_client():
    number = 0
    while not select.select([sys.stdin], [], [], 0.1)[0]:
        number += 1
        say(type="invoke", f="add", value=number)
        call(number)
        say(type="ok")
    say(type="invoke", f="read", final=True)
    say(type="ok", value=json.loads(call("read")))


serve() if ROLE == "server" else run_client()
