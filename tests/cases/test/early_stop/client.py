"""Prints a scripted history: the first operations, 60 times the middle one, and the last ones.

An operation is [process, function, argument, result]. Without a result it stays in flight.
"""
import json
import sys
import time


def perform(process, f, argument, *result, **marks):
    common = {"process": process, "f": f, **marks}
    print(json.dumps({"type": "invoke", "value": argument, **common}), flush=True)
    time.sleep(0.01)
    if result:
        print(json.dumps({"type": "ok", "value": result[0], **common}), flush=True)


first, middle, last = json.loads(sys.argv[1])
for operation in first + [middle] * 60 + last[:-1]:
    perform(*operation)
sys.stdin.readline()
perform(*last[-1], final=True)
