"""Writes to db1 and reads from db2 in turn. Usage: client.py HABIT"""
import os
import select
import sys

import wire

habit = sys.argv[1]
number = int(os.environ["ORDAIN_CLIENT"])
print(*(os.environ["ORDAIN_" + name] for name in ("CLIENT", "CLIENTS", "TIME_LIMIT")),
      file=sys.stderr)
if habit == "buffered":
    sys.stdout = open(1, "w", closefd=False)


def operation(f, value, host):
    print('{"type": "invoke", "f": "%s", "key": "x", "value": %s}' % (f, value))
    try:
        request = b"read" if f == "read" else b"write %d" % value
        if reply := wire.ask(host, request, 0.5, 1 if habit == "lost" else 7000):
            return print('{"type": "ok", "value": %s}' % reply.decode())
        print('{"type": "info", "error": "closed"}')
    except OSError as error:
        print('{"type": "info", "error": "%s"}' % type(error).__name__)


while not select.select([] if habit == "deaf" else [0], [], [], 20 if habit == "deaf" else 0.1)[0]:
    number += 100
    if number % 300 < 100:
        operation("write", number, "db1")
    operation("read", "null", "db2")
operation("read", "null", "db2")
sys.stdout.flush()
