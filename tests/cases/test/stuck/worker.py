"""Takes jobs from the broker. With the argument "gives_up", it stops at a broken connection."""
import socket
import sys
import time


def call(request):
    with socket.create_connection(("broker1", 7000), timeout=1) as connection:
        connection.sendall(request.encode())
        return int(connection.recv(32))


has_worked, pause = False, 0.1
while True:
    try:
        job = call("take")
        has_worked, pause = True, min(2 * pause, 20)
        if job >= 0:
            time.sleep(0.3)
            call(f"d{job}")
            print(f"job {job} is done", flush=True)
            pause = 0.05
    except ConnectionError:
        while has_worked and "gives_up" in sys.argv:
            print("waiting for the connection", flush=True)
            time.sleep(30)
    except (OSError, ValueError):
        pause = min(2 * pause, 20)
    time.sleep(pause)
