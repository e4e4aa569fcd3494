"""Runs the grader's scripts for rosters, from the folder that the first argument names."""
import contextlib
import functools
import io
import json
import sys
from pathlib import Path


def row(student, number, score, name=None, system="Canvas"):
    """Returns an entry with its mark. One without a name has the form of the system."""
    reading = {"system": system, "student": student, "id": str(number), "upload": "9001",
               "likely": True}
    return {"stem": name or f"{student}_{number}", "login": number if name else "", "is_work": True,
            "readings": [] if name else [reading], "score": "" if score is None else str(score)}


@functools.cache
def compiled(script):
    return compile(Path(sys.argv[1], script).read_text(), script, "exec")


def run(script):
    with contextlib.redirect_stdout(io.StringIO()) as out:
        exec(compiled(script), {"__name__": __name__})
    return json.loads(out.getvalue() or "0")


def match_and_fill(rows, column=""):
    """Copies the file `export` to `filled` with the marks, and returns the report."""
    Path("request.json").write_text(json.dumps(
        {"names": ["raft", "Replicated log"], "column": column, "most": "6", "files": ["node.py"]}))
    Path("entries.json").write_text(json.dumps(rows))
    Path("rows.json").unlink(missing_ok=True)
    run("gradebook.py")
    Path("rows.json").write_text(json.dumps([
        {"name": each["stem"], "score": each["score"], "owners": match[0], "doubt": match[2]}
        for each, match in zip(rows, run("match.py"))]))
    return run("gradebook.py")
