"""Prints a linearizable history in which each cas is sent four times and never answered."""
import itertools
import json
import random


def event(process, kind, f, value):
    print(json.dumps({"process": process, "type": kind, "f": f, "value": value}))


random.seed(1)
processes = itertools.count(1)
current = 0
event(0, "invoke", "write", current)
event(0, "ok", "write", current)
for _ in range(70):
    proposals = random.sample(range(35), 3)
    for proposal in proposals * 4:
        event(next(processes), "invoke", "cas", [current, proposal])
    current = random.choice(proposals)
    event(0, "invoke", "read", None)
    event(0, "ok", "read", current)
