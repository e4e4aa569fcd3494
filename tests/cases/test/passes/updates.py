"""A client that reports successful reads, and failures for all updates but a set's first."""
import itertools
import json
import select
import sys
import time


def report(outcome, f, value, **more):
    for kind in ("invoke", outcome):
        print(json.dumps({"type": kind, "f": f, "value": value, **more}), flush=True)
        time.sleep(0.01)


for number in itertools.count():
    if select.select([0], [], [], 0.2)[0]:
        break
    if sys.argv[1] == "set":
        report("fail" if number else "ok", "add", number)
    else:
        report("fail", "txn", [["append", "x", number]])
        report("ok", "txn", [["r", "x", None]])
if sys.argv[1] == "set":
    report("ok", "read", [0], final=True)
