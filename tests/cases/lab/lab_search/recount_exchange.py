"""Compares the repeated messages in feedback with a trace. Usage: recount_exchange.py TEXT TRACE"""
import json
import re
import sys
from collections import Counter
from pathlib import Path

text = Path(sys.argv[1]).read_text()
server = re.findall(r"still pending: (n\d+) ", text)[0]
events = [json.loads(line) for line in Path(sys.argv[2]).read_text().splitlines()]
healing = next(at for at, event in enumerate(events) if event.get("phase") == "liveness")
latest_first = Counter(
    f"{event['node']} receives {event['type']} from {event['peer']}"
    for event in reversed(events[healing:])
    if event.get("kind") == "deliver" and server in (event["node"], event["peer"])
    and event["node"][0] == event["peer"][0] == "n")
expected = [f"({times} times) {line}" for line, times in latest_first.items() if times > 1][:3]
assert expected and re.findall(r"\(\d+ times\) .*", text) == expected[::-1], (expected, text)
