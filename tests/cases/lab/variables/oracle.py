"""Usage: oracle.py ORDAIN RUNS PROGRAM...; compares generated runs with the program's own prints.

After each step, a server shows the variables and timers that it has printed last, even in the
middle of a handler or after a crash. A timer that a story fires runs its callback. A run that is
shown has the same events and digest as one that is not.
"""
import json
import os
import random
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

Json = dict[str, Any]
THREAD_SWITCH_NS = 10_000_000  # Go's runtime may take this long to pass input to a handler


def scenario(seed: int) -> Json:
    draw = random.Random(seed)
    fault = {"at": f"{draw.randrange(80, 250)}ms", ("kill", "crash")[seed % 2]: "n1", "for": "30ms"}
    crash_point = {"crash_point": {"call": "rename"}} if seed % 3 == 0 else {}
    return {"protocol": "maelstrom", "nodes": 2, "seed": seed, "duration": "400ms",
            "clients": {"count": 0, "workload": "echo"},
            "config": {"shuffle_threads": False},  # no preemption between a change and its print
            "disk": {"latency": f"{draw.randrange(1, 15)}ms"}, "faults": [{**fault, **crash_point}],
            "events": [{"at": "100ms", "fire": draw.choice("abc"), "node": "n0"}]}


def run(*options: str) -> Any:
    command = [sys.argv[1], "run", "run.json", "--format", "json", *options, "--bin", *sys.argv[3:]]
    done = subprocess.run(command, stdout=subprocess.PIPE, check=False,
                          env={**os.environ, "ORDAIN_PAGE": os.getcwd()})
    return json.loads(done.stdout)["digest"]


def shown_servers(recording: Json) -> Iterator[tuple[Json, Json]]:
    """Yields each event of a server, with that server as it is shown after the event's step."""
    texts: dict[int, str] = {}
    changes = list(recording["states"])
    for event in recording["events"]:
        while changes and changes[0][0] <= event["step"]:
            _, node, delta = changes.pop(0)
            old = texts.get(node, "").split(",")
            texts[node] = ",".join(part if isinstance(part, str)
                                   else ",".join(old[part[0]:sum(part)]) for part in delta)
        if event.get("node") in ("n0", "n1"):
            yield event, json.loads(texts[int(event["node"][1])])


def check(seed: int) -> tuple[int, int]:
    """Returns the numbers of compared states and fired timers."""
    Path("run.json").write_text(json.dumps(scenario(seed)))
    Path("shown.html").unlink(missing_ok=True)
    assert run("--trace", "plain.ndjson") == run("--html", "shown.html"), seed
    page = Path("shown.html").read_text().split('id="ordain-recording">')[1]
    recording = json.JSONDecoder().raw_decode(page)[0]
    plain = [json.loads(line) for line in Path("plain.ndjson").read_text().splitlines()]
    for event, shown in zip(plain, recording["events"], strict=True):
        assert all(event.get(key) == shown.get(key) for key in ("time_ns", "kind", "node")), event
        event["step"] = shown["step"]
    prints = [{"text": "", **event} for event in plain
              if event["kind"] == "start" or event.get("text", "").startswith("{")]
    compared = fired = 0
    for event, server in shown_servers(recording):
        earlier = [each for each in prints
                   if each["node"] == event["node"] and each["step"] <= event["step"]]
        if not earlier or earlier[-1]["text"] == "":
            continue  # the program is still starting
        last = earlier[-1]
        printed, state = json.loads(last["text"]), server["state"]
        assert {key: state["variables"][key] for key in printed} == printed, (seed, event, state)
        assert state["timers"] == sorted(printed["armed"]), (seed, event, state)
        names = [timer["timer"] for timer in server["timers"]]
        assert names == (state["timers"] if server["up"] else []), (seed, event, names)
        compared += 1
        if "fire n0's" in event["text"]:
            soon = [each.get("text") for each in plain[event["event"]:] if each.get("node") == "n0"
                    and each["time_ns"] < event["time_ns"] + THREAD_SWITCH_NS]
            assert "timer " + event["text"].split()[-2] in soon, (seed, event)
            fired += 1
    return compared, fired


for file in ("index.html", "run.html"):  # they stand for the explorer
    Path(file).write_text("</head>")
states, timers = map(sum, zip(*map(check, range(int(sys.argv[2]))), strict=True))
print(f"{states} states and {timers} fired timers agree")
assert states > 0 and timers > 0
