"""Counts each bounded amount in the trace of a run without bounds. With that amount as its bound
the run must pass, and with the next stricter one it must fail, with the same digest."""
import json
import math
import subprocess
import sys
from fractions import Fraction

ORDAIN = sys.argv[1]


def run(*words):
    command = [ORDAIN, "run", "gossip.json", "--format", "json", *words,
               "--bin", sys.executable, "node.py"]
    return json.loads(subprocess.run(command, stdout=subprocess.PIPE, check=False).stdout)


def longest_absence(operations):
    """Returns the longest time from a value's acknowledgement to a read's call that lacks it,
    and the completion of that read."""
    called, known, reads = {}, {}, []
    for each in operations:
        if each["phase"] == "invoke":
            called[each["node"]] = each["time_ns"]
        elif each["phase"] == "ok":
            value = each["fields"]["value"]
            if each["body"] == "read":
                reads.append((called[each["node"]], value, each))
            for element in value if each["body"] == "read" else [value]:
                known.setdefault(element, each["time_ns"])
    return max(((time - known[element], read) for time, seen, read in reads
                for element in known.keys() - seen), key=lambda pair: pair[0])


def bounds_of(events):
    """Yields a property, a key, a value that holds, one that fails, and the culpable event."""
    operations = [each for each in events if each["kind"] == "operation"]
    invoked, ok = (sum(each["phase"] == phase for each in operations) for phase in ("invoke", "ok"))
    sent = [each for each in events if each["kind"] == "send" and each["type"] == "gossip"]
    facts = [each for each in events if each.get("fact") == "stored"]
    sizes = [each for each in events if each.get("text", "").startswith("size ")]
    largest = max(sizes, key=lambda each: int(each["text"][5:]))
    sync = next(each for each in events[largest["event"]:]
                if each["kind"] == "write" and each["node"] == largest["node"])
    size, (absence, read) = int(largest["text"][5:]), longest_absence(operations)
    share, cost = 100 * ok // invoked, math.ceil(Fraction(100 * len(sent), invoked))
    yield "progress", "ok", ok, ok + 1, None
    yield "progress", "ok_share", share / 100, (share + 1) / 100, None
    yield "progress", "facts", {"stored": len(facts)}, {"stored": len(facts) + 1}, None
    yield "limits", "messages", len(sent), len(sent) - 1, sent[-1]
    yield "limits", "facts", {"stored": len(facts)}, {"stored": 2}, facts[2]
    yield "limits", "disk_bytes", size, size - 1, sync
    yield "limits", "messages_per_operation", cost / 100, (cost - 1) / 100, None
    yield "limits", "stable_latency", f"{absence}ns", f"{absence - 1}ns", read


def check(*words):
    plain = run(*words, "--trace", "plain.ndjson")
    with open("plain.ndjson") as file:
        events = [json.loads(line) for line in file]
    tightest = {"progress": {}, "limits": {}}
    for name, key, holds, fails, culprit in bounds_of(events):
        tightest[name][key] = holds
        report = run(*words, "--set", "/config/bounds=" + json.dumps({name: {key: fails}}))
        assert [each["property"] for each in report["violations"]] == [name], (key, report)
        assert report["digest"] == plain["digest"], key
        place = (culprit["node"], culprit["time_ns"]) if culprit else (
            None, plain["virtual_time_ns"])
        violation = report["violations"][0]
        assert (violation["node"], violation["virtual_time_ns"]) == place, (key, violation, place)
    report = run(*words, "--set", "/config/bounds=" + json.dumps(tightest))
    assert report["verdict"] == "pass" and report["digest"] == plain["digest"], report


check("--seed", "1")
check("--seed", "2", "--set", "/nodes=3", "--set", "/disk/latency=3ms")
check("--seed", "3", "--set", "/config/crash_points=true")
