"""Answers each line from a new thread, with clocks, randomness, addresses and file details."""
import os
import random
import sys
import threading
import time

output = threading.Lock()
journal = open("journal", "a")


def reply(line):
    time.sleep(random.random() / 500)
    with output:
        journal.write(line)
        journal.flush()
        print(os.stat("journal"), os.getcwd(), os.uname(), threading.get_native_id(),
              file=sys.stderr)
        print(set("abc"), os.urandom(4).hex(), time.time_ns(), id(line), line, end="", flush=True)


for text in sys.stdin:
    threading.Thread(target=reply, args=(text,)).start()
