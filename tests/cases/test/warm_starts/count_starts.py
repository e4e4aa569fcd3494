"""Runs a command, and writes how often it has opened a file to `starts`. Usage: FILE COMMAND..."""
import ctypes
import os
import struct
import subprocess
import sys
from pathlib import Path

IN_ACCESS, IN_OPEN = 0x1, 0x20  # the kernel would merge successive events of one kind
libc = ctypes.CDLL(None)
events = libc.inotify_init1(os.O_NONBLOCK)
libc.inotify_add_watch(events, sys.argv[1].encode(), IN_ACCESS | IN_OPEN)
status = subprocess.call(sys.argv[2:])
masks = [event[1] for event in struct.iter_unpack("4I", os.read(events, 1 << 20))]
Path("starts").write_text(str(masks.count(IN_OPEN)))
sys.exit(status)
