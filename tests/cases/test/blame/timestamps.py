"""Checks a timestamp, and the credentials that follow it."""
import os
import socket
import struct
import time

SO_TIMESTAMP, SO_TIMESTAMPNS = 29, 35
time.sleep(0.1)
for option, unit in (SO_TIMESTAMP, 1e-6), (SO_TIMESTAMPNS, 1e-9):
    reader, writer = socket.socketpair(type=socket.SOCK_DGRAM)
    reader.setsockopt(socket.SOL_SOCKET, option, 1)
    reader.setsockopt(socket.SOL_SOCKET, socket.SO_PASSCRED, 1)
    writer.send(b"x")
    stamp, credentials = reader.recvmsg(1, 200)[1]
    seconds, fraction = struct.unpack("qq", stamp[2])
    assert abs(seconds + fraction * unit - time.time()) < 0.01
    assert struct.unpack("iii", credentials[2])[0] == os.getpid()
