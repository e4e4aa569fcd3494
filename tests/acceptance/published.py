#!/usr/bin/env python3
"""Repeats the entries of the examples' READMEs and published-bugs.md, and prints their figures.

An entry is a "###" section. Its command after "# fails: PATTERN (VERSION, run N, N CPU s)" must
find a violation whose "property: reason" matches the pattern. A command after "# passes" must pass.
With "PATTERN; shrunk: FAULT", a step of the shrunk run must also match the pattern FAULT.
"""
import argparse
import json
import re
import shlex
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

import running

ROOT = Path(__file__).resolve().parents[2]
EXAMPLES = ROOT / "tools/examples"
PAGES = [*sorted(EXAMPLES.glob("*/README.md")), EXAMPLES / "published-bugs.md"]
MOST_CPU_SECONDS = 600
SHRINK_REPLAYS = 20
COMMANDS = re.compile(r"# fails: (.+) \(.+, run \d+, \d+ CPU s\)\nordain (test .+)\n"
                      r"(?:# passes\nordain (test .+ --runs .+)\n)?```")


@dataclass
class Entry:
    title: str
    anomaly: str
    decisive_fault: str
    failing: list[str]
    passing: list[str]


def read_entries(page):
    for section in page.read_text().replace("\\\n", "").split("\n### ")[1:]:
        title = section.splitlines()[0]
        found = COMMANDS.search(section)
        if not found:
            sys.exit(f'{page.name}: "{title}" needs commands in the form that --help describes')
        if "/faults" in found[0]:
            sys.exit(f'{page.name}: "{title}" must leave its faults to --faults')
        anomaly, _, fault = found[1].partition("; shrunk: ")
        yield Entry(title, anomaly, fault, shlex.split(found[2]), shlex.split(found[3] or ""))


def ordain(options, words, status):
    return running.ordain(options.program, *words, "--format", "json", statuses=[status], cwd=ROOT)


def campaign(options, words, status):
    flags = ["--jobs", "1", "--no-shrink", "--no-store", "--out", str(options.out)]
    return ordain(options, words + flags, status)


def require_anomaly(entry, violations):
    """Returns the first violation that matches the entry's pattern."""
    texts = [" ".join(f"{each['property']}: {each['reason']}".split()) for each in violations]
    for violation, text in zip(violations, texts):
        if re.search(entry.anomaly, text):
            return violation
    raise running.Unexpected(f'no violation matches "{entry.anomaly}": {"; ".join(texts)[:2000]}')


def find(options, entry):
    """Returns the failure's repro."""
    search = campaign(options, entry.failing, 1)
    failure, used = require_anomaly(entry, search.report["failures"]), search.cpu_seconds
    print(f"  found in run {failure['runs_to_first']}, after {used:.0f} CPU s")
    if used > MOST_CPU_SECONDS:
        raise running.Unexpected(f"the limit is {MOST_CPU_SECONDS} CPU s")
    return failure["repro"]


def shrink(options, entry, repro):
    cluster = [word for pair in zip(entry.failing, entry.failing[1:])
               if pair[0] in ("--cluster", "--var") for word in pair]
    shrunk = Path(repro).with_suffix(".shrunk.json")
    # A named fault must survive the whole default budget, as in the entry's own command.
    budget = [] if entry.decisive_fault else ["--replays", str(SHRINK_REPLAYS)]
    story = ordain(options, ["shrink", repro, "--out", str(shrunk), "--jobs", "1", *budget,
                             *cluster], 0).report["story"]
    if not re.search(entry.decisive_fault, story):
        raise running.Unexpected(
            f'no step of the shrunk run matches "{entry.decisive_fault}":\n{story}')
    replay = ordain(options, ["replay", shrunk, *cluster], 0)
    require_anomaly(entry, replay.report["violations"])
    print("  shrunk faults:", json.dumps(json.loads(shrunk.read_text()).get("faults", [])))


def check_counterpart(options, entry):
    words = list(entry.passing)
    runs = words.index("--runs") + 1
    words[runs] = str(max(2, int(words[runs]) // options.share))
    print(f"  the counterpart passes {campaign(options, words, 0).report['runs']} runs")


def check(options, entry):
    try:
        if "find" not in options.skip:
            repro = find(options, entry)
            if "shrink" not in options.skip:
                shrink(options, entry, repro)
        if entry.passing and "pass" not in options.skip:
            check_counterpart(options, entry)
    except running.Unexpected as error:
        print(f"  FAILED: {error}")
        return False
    return True


def main(scratch):
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=lambda path: Path(path).resolve(), help="ordain")
    parser.add_argument("--only", default="", help="selects the titles that contain this text")
    parser.add_argument("--list", action="store_true", help="prints the titles, and runs nothing")
    parser.add_argument("--skip", action="append", default=[], choices=["find", "shrink", "pass"])
    parser.add_argument("--share", type=int, default=1, help="divides the passing runs")
    parser.add_argument("--out", type=lambda path: Path(path).resolve(), default=scratch,
                        help="keeps the repros in this folder")
    options = parser.parse_args()
    entries = [entry for page in PAGES for entry in read_entries(page)
               if options.only.lower() in entry.title.lower()]
    if not entries:
        parser.error(f'no title contains "{options.only}"; --list prints the titles')
    results = []
    for entry in entries:
        print(entry.title)
        results.append(options.list or check(options, entry))
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.stdout.reconfigure(line_buffering=True)
    with tempfile.TemporaryDirectory(prefix="ordain-published-") as folder:
        sys.exit(main(folder))
