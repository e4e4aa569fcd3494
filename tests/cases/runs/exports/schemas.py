"""Checks scenario.schema.json or trace.schema.json with the jsonschema package."""
import json
import os
import re
import subprocess
import sys
from pathlib import Path

try:
    import jsonschema
except ImportError:  # Debian installs the package for the system's Python alone
    if sys.executable == "/usr/bin/python3":
        raise
    os.execv("/usr/bin/python3", ["/usr/bin/python3", *sys.argv])

SCENARIOS = Path(os.environ["SCENARIOS"])
FOLDERS = [SCENARIOS, *(SCENARIOS.parent / "tests" / n for n in ("consumer", "guide", "released"))]
ENUMERATED = ("kind", "cause", "phase", "shape", "fault", "change", "function")


def validator(name):
    schema = json.loads((SCENARIOS / name).read_text())
    return jsonschema.Draft7Validator(schema)


def expect_valid(schema, value, source):
    error = jsonschema.exceptions.best_match(schema.iter_errors(value))
    assert error is None, f"{source}: {list(error.absolute_path)}: {error.message}"


def scenario_files(folder):
    for path in sorted(folder.rglob("*.json")):
        value = json.loads(path.read_text())
        # A report names its protocol too, and the schema describes only the standard form.
        if "protocol" in value and path.name not in ("results.json", "spellings.json"):
            if folder.name == "released":  # Ordain reads this key, but an editor should flag it
                value.get("config", {}).pop("workload_version", None)
            yield path, value


def lesson_scenarios():
    for path in sorted(SCENARIOS.glob("lessons/*.md")):
        for block in re.findall(r"^```json run\n(.*?)^```", path.read_text(), re.M | re.S):
            if isinstance(scenario := json.loads(block).get("scenario"), dict):
                yield path, scenario


def check_scenarios():
    schema = validator("scenario.schema.json")
    for source in [*map(scenario_files, FOLDERS), lesson_scenarios(), scenario_files(Path())]:
        found = list(source)
        assert found, "a folder has no scenarios"
        for path, scenario in found:
            expect_valid(schema, scenario, path)
    good = {"name": "x", "protocol": "raft"}
    expect_valid(schema, good, "the base of the wrong scenarios")
    for wrong in [
        {"protocol": 7}, {"nods": 3}, {"nodes": "3"}, {"duration": "soon"},
        {"config": {"unknown": 1}}, {"clients": {"unknown": 1}}, {"mutants": ["unknown"]},
        {"properties": ["unknown"]}, {"expect": {"violates": "unknown"}},
        {"faults": [{"at": "1s", "crash": "Leader!"}]}, {"groups": {"a": {"nods": 3}}},
        {"faults": [{"when": {"fact": "elected", "node": "shard.x1"}, "crash": "n1"}]},
    ]:
        assert not schema.is_valid(good | wrong), f"accepted: {wrong}"


def trace_of(path, *options):
    Path("t.ndjson").unlink(missing_ok=True)
    command = [os.environ["ORDAIN"], "run", path, "--trace", "t.ndjson", "--trace-clocks", "-q"]
    done = subprocess.run([*command, *options], capture_output=True, text=True)
    assert done.returncode in (0, 1, 4), f"{path}: {done.stderr}"
    with open("t.ndjson") as lines:
        return [json.loads(line) for line in lines]


def shape_of(event):
    """Returns what the schema can tell apart in a line: its keys, types and enumerators."""
    members = [(k, v if k in ENUMERATED else type(v)) for k, v in event.items()]
    fields = event["fields"].values() if event["kind"] == "fact" else []
    return tuple(members), frozenset(map(type, fields))


def check_traces():
    schema = validator("trace.schema.json")
    by_workload = {}
    for path, scenario in scenario_files(SCENARIOS):
        if path.parent.name not in ("explore", "regressions"):
            workload = scenario.get("clients", {}).get("workload")
            by_workload.setdefault((scenario["protocol"], workload), path)
    runs = [(path, "--set", '/limits={"events":600}') for path in by_workload.values()]
    runs += [("every_fault.json",), ("keyword_groups.json",), ("small_job.json",),
             (SCENARIOS / "ping/corrupted.json",)]
    words = [{"put": {"x": "a"}}, {"cas": {"x": ["a", "b"]}}, {"get": "x"}]
    runs += [(name, "--set", "/events=" + json.dumps(words))
             for name in ("raft/put_crash_get", "2pc/blocked")]
    Path("program.json").write_text('{"name": "logs", "protocol": "maelstrom", "nodes": 1}')
    runs += [("program.json", "--bin", "/bin/sh", "--", "-c", "echo a log line >&2")]
    idle = {"command": ["sleep", "100"]}
    Path("idle.json").write_text(json.dumps({"servers": {"db": idle}, "clients": idle}))
    Path("stop.json").write_text(json.dumps({"name": "stop", "protocol": "cluster", "nodes": 1,
                                             "faults": [{"at": "1s", "terminate": "all"}]}))
    runs += [("stop.json", "--cluster", "idle.json")]
    waking = {"command": ["sh", "-c", "while sleep 0.5; do :; done"]}
    Path("waking.json").write_text(json.dumps({"servers": {"db": waking}, "clients": idle}))
    stall = [{"at": "100ms", "stall": {"target": "all", "call": "wait4"}}]
    runs += [("stop.json", "--cluster", "waking.json", "--set", "/faults=" + json.dumps(stall))]
    samples = {shape_of(event): (run[0], event) for run in runs for event in trace_of(*run)}
    for path, event in samples.values():
        expect_valid(schema, event, path)
    events = [event for _, event in samples.values()]
    for variant in schema.schema["oneOf"]:
        kind = variant["properties"]["kind"]
        for name in kind.get("enum") or [kind["const"]]:
            assert any(event["kind"] == name for event in events), f"no trace has {name}"
    for key in ("transaction", "exact", "channel"):
        assert any(key in event for event in events), f"no trace has {key}"
    good = next(event for event in events if event["kind"] == "send")
    for wrong in [{"kind": "post"}, {"extra": 1}, {"time_ns": -1}, {"exact": {"/n": 1}}]:
        assert not schema.is_valid(good | wrong), f"accepted: {wrong}"


{"scenarios": check_scenarios, "traces": check_traces}[sys.argv[1]]()
