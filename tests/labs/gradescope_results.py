#!/usr/bin/env python3
"""Checks a results.json against Gradescope's autograder specification."""
import json
import sys

FORMATS = {"text", "html", "simple_format", "md", "ansi"}
VISIBILITIES = {"visible", "hidden", "after_due_date", "after_published"}
NUMBER = (int, float)
COMMON = {"score": NUMBER, "output": str, "output_format": FORMATS, "visibility": VISIBILITIES,
          "extra_data": dict}
TOP = {**COMMON, "execution_time": NUMBER, "stdout_visibility": VISIBILITIES, "tests": list,
       "test_output_format": FORMATS, "test_name_format": FORMATS, "leaderboard": list}
TEST = {**COMMON, "max_score": NUMBER, "status": {"passed", "failed"}, "name": str, "number": str,
        "name_format": FORMATS, "tags": list}


def check_members(value, allowed):
    for key, member in value.items():
        kind = allowed[key]
        assert member in kind if isinstance(kind, set) else isinstance(member, kind), (key, member)


def checked_results(text):
    results = json.loads(text)
    check_members(results, TOP)
    tests = results.get("tests", [])
    for test in tests:
        check_members(test, TEST)
    assert "score" in results or (tests and all("score" in test for test in tests))
    assert abs(results["score"] - sum(test.get("score", 0) for test in tests)) < 0.001
    return results


if __name__ == "__main__":
    with open(sys.argv[1], encoding="utf-8") as file:
        checked_results(file.read())
