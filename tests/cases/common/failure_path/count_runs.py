"""Runs a command, and prints how many hundreds of times the kernel saw `mark` being opened."""
import ctypes
import os
import struct
import subprocess
import sys

IN_CLOSE_NOWRITE, IN_OPEN = 0x10, 0x20  # with both, the kernel merges no events

libc = ctypes.CDLL(None)
watch = libc.inotify_init1(os.O_NONBLOCK)
assert libc.inotify_add_watch(watch, b"mark", IN_OPEN | IN_CLOSE_NOWRITE) >= 0
subprocess.run(sys.argv[1:], stdout=sys.stderr, check=True)
events = struct.iter_unpack("iIII", os.read(watch, 1 << 20))
print(sum(mask == IN_OPEN for _, mask, _, _ in events) // 100)
