# A file's lock is released before close() flushes the buffered write.
#   cluster: --cluster registers.json --nemesis stall
import fcntl
import os

import registers


def handle(request):
    with open(os.open("table", os.O_RDWR | os.O_CREAT), "r+b") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        table = file.read(64).decode().split() or ["0"] * 3
        table[int(request.key)], response = request.apply(table[int(request.key)])
        if request.verb != "get":
            file.seek(0)
            file.write(" ".join(table).ljust(64).encode())
        if registers.FIXED:
            file.flush()
        fcntl.flock(file, fcntl.LOCK_UN)
    return response


registers.serve(handle)
