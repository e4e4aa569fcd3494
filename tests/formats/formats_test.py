#!/usr/bin/env python3
"""Requires that all formats of a report have the same verdict, warnings and figures.

Each command of the table runs three times: for its text, for its JSON and with --quiet. The table
states the verdict, and the text's figures are then sought in every page and JUnit file.
"""
import argparse
import json
import os
import re
import shlex
import shutil
import sys
import tempfile
from html.parser import HTMLParser
from pathlib import Path
from xml.etree import ElementTree

import running

ROOT = Path(__file__).resolve().parents[2]
STATUSES = {"PASSED": 0, "REPRODUCED": 0, "FAILED": 1, "UNDECIDED": 4}
VERDICT = re.compile("|".join(STATUSES))
RESULT = re.compile(rf"^({VERDICT.pattern}): (.*(?:\n {{8,}}\S.*)*)", re.MULTILINE)
# A row has its text in the twelfth column, and a line of a table has at least three cells.
ROW = re.compile(r"^[a-z][a-z0-9 ]{9} \S.*(?:\n {11}\S.*)*", re.MULTILINE)
TABLE_LINE = re.compile(r".*\S  +\S.*  \S.*")
WALL_CLOCK = re.compile(r" in [\d.]+m?s\b( \(\d+ runs/s\))?|\d{8}T\d{6}")
FIGURE = re.compile(r"\b[0-9a-f]{16,}\b|(?<![\w.])\d+(?:\.\d+)?")


def story(read, **more):
    return {"protocol": "raft", "nodes": 3, "seed": 1,
            "events": [{"put": {"x": 1}}, {"get": "x", "expect": read}], **more}


def lab(**more):
    return {"lab": 1, "name": "echo", **more,
            "tests": [{"name": "echoes", "points": 2.5, "scenario": "echo.json", "seeds": 1}]}


FILES = {
    "good.json": story(1), "bad.json": story(2), "cut.json": story(1, limits={"events": 20}),
    "known.json": story(2, expect={"violates": "story"}),
    "missed.json": story(1, expect={"violates": "election_safety"}),
    "lab.json": lab(), "old_lab.json": lab(engine="0.7"),
    "echo.json": {"protocol": "maelstrom", "nodes": 1, "duration": "1s",
                  "clients": {"count": 1, "workload": "echo"}},
    "skew.edn": """{:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:w :y 1]]}
{:process 1, :type :invoke, :f :txn, :value [[:r :y nil] [:w :x 1]]}
{:process 0, :type :ok, :f :txn, :value [[:r :x nil] [:w :y 1]]}
{:process 1, :type :ok, :f :txn, :value [[:r :y nil] [:w :x 1]]}"""}
EXAMPLES = ROOT / "tools/examples/maelstrom/python"
# Each variant of the echo example replaces its reply.
REPLIES = {"echo.py": 'return {"echo": body["echo"]}', "wrong.py": 'return {"echo": 0}',
           "silent.py": "await __import__('asyncio').Future()"}

UNDETECTED = "--mutant rx.snap_stale"  # no story here has the snapshots that this bug needs
BUG = "run mutants/raft/no_uptodate --save-repro bug.json; "
SMALL = BUG + "shrink bug.json --jobs 1 --out small.json; "
FIXED = "--set /mutants=[]"
SERIES = "--runs 3 --jobs 1"
FUZZ = f"{SERIES} --no-shrink"
ECHO = "test -w echo --node-count 1 --time-limit 2 --no-shrink --jobs 1 --bin"
GRADE = "--jobs 1 --no-shrink --bin"
TESTS = shlex.quote(str(ROOT / "tests"))
STORIES = {"good.json": "PASSED", "bad.json": "FAILED", "cut.json": "UNDECIDED",
           "known.json": "PASSED", "missed.json": "FAILED"}
NODES = {"echo.py": "PASSED", "wrong.py": "FAILED", "silent.py": "UNDECIDED"}


def shards(scenario):
    return "".join(f"fuzz {scenario} {SERIES} --shard {k}/2 --report shards/; " for k in (0, 1))


# In "A; B", the command A only prepares files for B.
COMMANDS = {
    **{command: verdict for each, verdict in STORIES.items() for command in (
        f"run {each}", f"run {each} {SERIES}", f"run {each} --sweep nodes=3,5 {SERIES}",
        f"fuzz {each} {FUZZ}", f"{shards(each)}merge shards --jobs 1 --no-shrink")},
    **{command: "PASSED with a warning" for command in (
        f"run good.json {UNDETECTED}", f"run good.json {UNDETECTED} {SERIES}",
        f"run good.json known.json {UNDETECTED}", f"fuzz good.json {UNDETECTED} {FUZZ}",
        f"run good.json {UNDETECTED} --sweep nodes=3,5 {SERIES}",
        f"run good.json {UNDETECTED} --compare raft,multi_paxos",
        f"explore good.json {UNDETECTED} --faults 1 --jobs 1",
        f"{ECHO} echo.py --faults pause --nemesis-interval 9")},
    f"merge {TESTS}/released/0.14/shards --jobs 1 --no-shrink": "FAILED with a warning",
    f"{SMALL}replay bug.json --save-repro small.json": "REPRODUCED with a warning",
    f"{BUG}shrink bad.json --jobs 1 --out bug.json": "REPRODUCED with a warning",
    "run good.json known.json": "PASSED",
    "run good.json bad.json cut.json": "FAILED",
    "run good.json cut.json": "UNDECIDED",
    "run 3pc/partition": "PASSED",
    "run 2pc/short_story --compare 2pc,3pc": "PASSED",
    "run 2pc/coordinator_crash --compare 2pc,3pc --runs 5 --jobs 1": "UNDECIDED",
    "run bad.json --compare raft,multi_paxos": "FAILED",
    f"fuzz bad.json {SERIES} --shrink-replays 10": "FAILED",
    f"fuzz good.json bad.json {FUZZ}": "FAILED",
    "run good.json --save-repro pass.json; replay pass.json": "REPRODUCED",
    f"{BUG}replay bug.json": "REPRODUCED",
    f"{BUG}replay bug.json {FIXED}": "FAILED",
    f"{BUG}replay bug.json --expect-pass": "FAILED",
    f"{SMALL}replay small.json --expect-pass --set /network/delay=30ms": "FAILED",
    f"{BUG}replay bug.json --expect-pass {FIXED} --set /duration=2s": "PASSED",
    f"{BUG}replay bug.json --expect-pass {FIXED} --set /limits/events=20": "UNDECIDED",
    f"{BUG}shrink bug.json --jobs 1 --replays 10": "REPRODUCED",
    "shrink good.json --jobs 1": "FAILED",
    "explore 2pc --crashes 0 --timeouts 0 --operations 1": "PASSED",
    "explore paxos --mutant px.ignore_accepted --max-states 1000": "FAILED",
    "explore raft --max-states 50": "UNDECIDED",
    "explore good.json --faults 1 --jobs 1": "PASSED",
    "explore bad.json --faults 1 --jobs 1": "FAILED",
    "explore known.json --faults 1 --jobs 1": "PASSED",
    "explore good.json --runs 10 --jobs 1": "UNDECIDED",
    "check skew.edn --property snapshot-isolation": "PASSED",
    "check skew.edn": "FAILED",
    f"check {TESTS}/histories/holds_pretty.json": "PASSED",
    f"check {TESTS}/histories/violated_pretty.json": "FAILED",
    f"check {TESTS}/histories/unknown_initial.edn": "UNDECIDED",
    **{command: verdict for each, verdict in NODES.items() for command in (
        f"{ECHO} {each}", f"{ECHO} {each} --runs 2")},
    "test --jobs 1 -- true": "PASSED",
    "test --jobs 1 -- false": "FAILED",
    "test --jobs 1 --runs 2 -- true": "PASSED",
    "test --jobs 1 --runs 2 -- false": "FAILED",
    f"grade lab.json {GRADE} echo.py": "PASSED",
    f"grade old_lab.json {GRADE} wrong.py": "FAILED with a warning"}

# The phrases of the text whose figures the JSON has, and their keys there.
COUNTS = {
    r"digest (\w{32})": ["digest"],
    r"a hash of all (\d+) events": ["events"],
    r"(\d+) operations: (\d+) succeeded": ["operations.invoked", "operations.ok"],
    r"operations (\d+) of (\d+) succeeded": ["operations.ok", "operations.invoked"],
    r"(\d+) passed, (\d+) failed(?!,)": ["expected", "unexpected"],
    r"(\d+) runs and (\d+) events": ["runs", "events"],
    r"runs passed (\d+) of (\d+)": ["contenders.0.expected", "contenders.0.runs"],
    r"checked (\d+) operations": ["operations"],
    r"(\d+) distinct states, (\d+) transitions, depth (\d+)": ["states", "transitions", "depth"],
    r"(\d+) of the (\d+) placements": ["placements.0.tried", "placements.0.total"],
    r"shrunk from (\d+) to (\d+) events": ["original.events", "shrunk.events"],
    r"([\d.]+) of ([\d.]+) points": ["score", "max_score"]}
# An echo node has neither a log, nor a leader, nor a register.
FOREIGN_PROPERTIES = ["linearizable", "election_safety", "serializable", "log_matching"]


def squeezed(text):
    return " ".join(text.split())


def figures(text):
    """Returns the figures between spaces, so that a search finds only whole ones in their order."""
    return f" {' '.join(FIGURE.findall(text))} "


class Page(HTMLParser):
    """What a page shows without its scripts. Its head ends with the first heading."""

    def __init__(self, source):
        super().__init__()
        self.parts, self.cells, self.head, self.tones = [], [], None, []
        self.tag, self.classes = "", []
        self.feed(source)
        self.text = squeezed(" ".join(self.parts))

    def handle_starttag(self, tag, attributes):
        self.tag, self.classes = tag, dict(attributes).get("class", "").split()

    def handle_endtag(self, tag):
        self.tag, self.classes = "", []
        if tag == "h1" and self.head is None:
            self.head = squeezed(" ".join(self.parts))

    def handle_data(self, data):
        if self.tag not in ("script", "style", "title"):
            self.parts.append(data)
        if self.tag == "td":
            self.cells.append(squeezed(data))
        if self.head is None and VERDICT.match(data):
            self.tones += self.classes


class Text:
    """A text report: its result line, its rows and tables, and its warnings."""

    def __init__(self, done):
        results = list(RESULT.finditer(done.stdout))
        self.verdicts = {each[1] for each in results}
        self.summary = squeezed(results[-1][2]) if results else ""
        self.warnings = list(map(squeezed, re.findall(r"^warning: (.*)", done.stderr, re.M)))
        self.all = squeezed(done.stdout)
        # A page draws its own chart and steps.
        parts = [each for each in WALL_CLOCK.sub("", done.stdout).split("\n\n")
                 if not re.match(r" *\|[\d.]+s|Counterexample", each)]
        self.table = [line for each in parts for line in TABLE_LINE.findall(each)]
        rows = [row for each in parts for row in ROW.findall(TABLE_LINE.sub("", each))]
        # An index has a violation's reason as the title above its row.
        self.rows = [part for row in rows for part in row.split("\n", row.startswith("violated"))]

    def missing_from(self, other):
        yield from (f"lacks the warning: {each}" for each in self.warnings if each not in other)
        found = figures(other)
        lost = [row for row in self.rows if FIGURE.search(row) and figures(row) not in found]
        # A wide table may be divided, so other figures may come between those of one line.
        for line in self.table:
            rest = iter(found.split())
            lost += [] if all(each in rest for each in FIGURE.findall(line)) else [line]
        yield from (f"lacks the figures of: {squeezed(each)}" for each in lost)


def page_faults(page, text, is_comparison):
    head = page.head or ""
    if set(VERDICT.findall(head)) != text.verdicts or text.summary not in head:
        yield f"begins with {head!r}, but the result is {text.summary!r}"
    if ("good" in page.tones) != (text.verdicts == {"PASSED"}):
        yield f"colours its verdict as {page.tones}"
    if page.text.count("Warning:") > len(text.warnings):
        yield "has a warning that the text lacks"
    if is_comparison and (own := [each for each in page.cells if each not in text.all]):
        yield f"has figures of its own: {own}"
    yield from text.missing_from(page.text)


def junit_faults(xml, text, status):
    root = ElementTree.fromstring(xml)
    failures = [each.get("message") for each in root.iter("failure")]
    if bool(failures) != (status != 0) or int(root.get("failures")) != len(failures):
        yield f"counts {root.get('failures')} failures, and has {failures}"
    if failures and all("undecided" in each.lower() for each in failures) != (status == 4):
        yield f"has the failures {failures}"
    whole = squeezed(" ".join(root.itertext()))
    if not all(f"{verdict}: {text.summary}" in whole for verdict in text.verdicts):
        yield "lacks the result line"
    yield from text.missing_from(whole)


def json_faults(report, text, status, compared):
    if report.get("status") != status:
        yield f"has the status {report.get('status')}"
    if squeezed(report.get("summary", "")) != text.summary:
        yield f"has the summary {report.get('summary')!r}"
    if "reasons" not in report or bool(report["reasons"]) != (status != 0):
        yield f"has the reasons {report.get('reasons')}"
    if [squeezed(each.splitlines()[0]) for each in report.get("warnings", [])] != text.warnings:
        yield f"has the warnings {report.get('warnings')}"
    if len(report.get("scenarios", [])) > 1:
        return  # the text has the counts of each scenario, and these keys have their sums
    for phrase, keys in COUNTS.items():
        printed = re.search(phrase, text.all)
        for key, figure in zip(keys, printed.groups() if printed else []):
            if (value := member(report, key)) is not None:
                compared.add((phrase, key))
                if str(value) != figure:
                    yield f"has {key} = {value}, but the text says {printed[0]!r}"


def member(tree, key):
    for name in key.split("."):
        tree = tree[int(name)] if isinstance(tree, list) else (tree or {}).get(name)
    return tree


def quiet_faults(done, text):
    quiet = Text(done)
    if quiet.verdicts != text.verdicts or quiet.warnings != text.warnings:
        yield f"prints {done.stdout + done.stderr!r}"
    elif text.verdicts == {"PASSED"} and len(done.stdout.splitlines()) != 1:
        yield f"prints several lines for a pass: {done.stdout!r}"


def offered_files(words, verdict):
    """Returns the options for all files that the manual offers for this command."""
    name, is_table = words[0], "--sweep" in words or "--compare" in words
    is_single = "--runs" not in words and sum(each in FILES for each in words) < 2
    # The page of a search or of `shrink` is that of its violation.
    has_page = {"run": is_table or is_single, "shrink": verdict == "REPRODUCED", "grade": False,
                "explore": verdict == "FAILED" or "known.json" in words}.get(name, True)
    has_junit = name in ("run", "test", "fuzz", "merge") and "--compare" not in words
    return ["--report", "page.html"] * has_page + ["--junit", "junit.xml"] * has_junit


class Case:
    """A command of the table. Each of its runs gets the same files at the same path."""

    def __init__(self, program, command, scratch):
        self.program, self.prepared, self.folder = program, scratch / "prepared", scratch / "run"
        self.environment = os.environ | {"XDG_CACHE_HOME": str(scratch.parent / "cache")}
        *earlier, self.words = map(shlex.split, command.split("; "))
        self.folder.mkdir()
        for name, content in FILES.items():
            (self.folder / name).write_text(json.dumps(content) if ".json" in name else content)
        shutil.copy(EXAMPLES / "node.py", self.folder)
        for name, reply in REPLIES.items():
            example = Path(shutil.copy(EXAMPLES / "echo.py", self.folder / name))
            example.write_text(example.read_text().replace(REPLIES["echo.py"], reply))
        for words in earlier:
            self.call(*words)
        shutil.copytree(self.folder, self.prepared)

    def call(self, *words):
        return running.ordain(self.program, *words, cwd=self.folder, env=self.environment, input="",
                              statuses=STATUSES.values(), skip=running.skip)

    def run(self, *options):
        shutil.rmtree(self.folder)
        shutil.copytree(self.prepared, self.folder)
        return self.call(self.words[0], *options, *self.words[1:])

    def faults(self, expected, compared):
        """Yields each disagreement, after the name of the format that has it."""
        name, verdict = self.words[0], expected.split()[0]
        status = STATUSES[verdict]
        files = offered_files(self.words, verdict)
        for form in [], ["--format", "json"], ["--quiet"]:
            done = self.run(*files, *form)
            if done.returncode != status:
                yield " ".join(form) or "the text", [f"exits with {done.returncode}"]
            if not form:
                text = Text(done)
                if text.verdicts != {verdict} or ("warning" in expected and not text.warnings):
                    yield "the text", [f"is not {expected}: {text.verdicts} {text.warnings}"]
            elif form == ["--quiet"]:
                yield "--quiet", quiet_faults(done, text)
            else:
                yield "the JSON", json_faults(done.report, text, status, compared)
            yield from self.file_faults(files, text, status)
        if name == "grade":
            yield "the JUnit file", junit_faults(self.run("--format", "junit").stdout, text, status)

    def file_faults(self, files, text, status):
        names = files[1::2] + ["store/latest/index.html"] * (self.words[0] == "test")
        for name in names:
            path = self.folder / name
            if not path.exists():
                yield name, ["is not written"]
                continue
            whole = path.read_text(encoding="utf-8")
            if path.suffix == ".html":
                page = Page(whole)
                whole = page.text
                yield name, page_faults(page, text, "--compare" in self.words)
            else:
                yield name, junit_faults(whole, text, status)
            if "echo" in self.words:
                yield name, [f"lists {each}" for each in FOREIGN_PROPERTIES if each in whole]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("--only", default="", help="a part of the commands to try")
    options = parser.parse_args()
    chosen = {command: verdict for command, verdict in COMMANDS.items() if options.only in command}
    failed, compared = 0, set()
    with tempfile.TemporaryDirectory() as scratch:
        os.chmod(scratch, 0o755)  # as root, the grader runs a program as another user
        for number, (command, expected) in enumerate(chosen.items()):
            (folder := Path(scratch, str(number))).mkdir()
            try:
                found = Case(options.program, command, folder).faults(expected, compared)
                faults = [f"{form} {each}" for form, some in found for each in some]
            except running.Unexpected as error:
                faults = [str(error)]
            if faults:
                failed += 1
                print(f"ordain {command}", *dict.fromkeys(faults), sep="\n  ", flush=True)
    print(f"the formats agree for {len(chosen) - failed} of {len(chosen)} commands")
    # A reworded phrase would silently end the comparison of its counts.
    unused = [(phrase, key) for phrase, keys in COUNTS.items() for key in keys
              if (phrase, key) not in compared and not options.only]
    if unused:
        print("no report has these counts:", unused)
    return 1 if failed or unused or not chosen else 0


if __name__ == "__main__":
    sys.exit(main())
