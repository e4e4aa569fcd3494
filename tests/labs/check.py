#!/usr/bin/env python3
"""Checks the bundled labs with their reference solutions, skeletons and planted bugs."""
import argparse
import os
import shutil
import statistics
import subprocess
import sys
import zipfile
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[1] / "acceptance"))
from gradescope_results import checked_results  # noqa: E402
from regression import keeps_costs  # noqa: E402
from submissions import HERE, Submission, bugs_of, listed, run, scratch, secret_file  # noqa: E402

MOST_CPU_SECONDS = 180
MOST_MEDIAN_STEPS = 30
LEAST_SHARE_WITH_SUBJECT = 0.8
MOST_LAZY_POINTS = 40
MOST_COST = 1.1  # of the baseline's
BOUNDS = {"progress", "limits"}
# The test of each lab that `samples` grades.
SAMPLES = {
    "at-most-once": "the server restarts",
    "break-it": "votedFor is not persistent",
    "broadcast": "broadcast with partitions",
    "kv-raft": "restarts",
    "mapreduce": "workers stay down",
    "paxos": "power loss",
    "raft": "power loss",
    "ring": "crashes during a handoff",
    "sharded-kv": "one replica down",
    "three-phase-commit": "total failure",
    "two-phase-commit": "a coordinator crashes",
    "write-tests": "known mutants",
}
options = argparse.Namespace()


def submissions():
    """Yields a skeleton for each selected lab and language."""
    for lab in run([options.ordain, "lab", "list", "--format", "json"]).report:
        for language in lab["languages"] or [None]:
            if lab["name"] in (options.lab or [lab["name"]]) and (
                    not language or options.lang in (None, language)):
                yield Submission(options.ordain, lab["name"], language)


def solved(submission):
    return submission.solve() if (HERE / submission.lab / (
        submission.language or "answers")).is_dir() else None


def share_of(items):
    return list(items)[::options.share]


def references():
    for submission in share_of(filter(None, map(solved, submissions()))):
        for number in range(options.secrets):
            marks = submission.grade("--secret-file", secret_file(number))
            assert marks["score"] == marks["max_score"] > 0, (str(submission), number, marks)
        print(f"{submission}: full marks under {options.secrets} secrets;"
              f" {submission.cpu_seconds:.0f} CPU s each", flush=True)


def designs():
    """Grades the solutions of other designs."""
    for each, design in share_of((it, name) for it in submissions() for name in it.designs()):
        submission = Submission(options.ordain, each.lab, each.language).solve(design)
        marks = submission.grade("--secret-file", secret_file(0))
        assert marks["score"] == marks["max_score"], (str(submission), design, marks)
        print(f"{submission}: full marks with the design \"{design}\";"
              f" {submission.cpu_seconds:.0f} CPU s", flush=True)


def stories():
    """Runs each lab's example stories, which the reference passes and the skeleton does not."""
    for submission in share_of(each for each in submissions() if each.language):
        files = sorted(set(submission.folder.glob("stories/*.json"))
                       - {submission.folder / "stories/playground.json"})
        assert len(files) == 2, str(submission)
        command = [options.ordain, "run", *submission.driver()]
        run([*command, "stories/first.json", *submission.program()], submission.folder,
            statuses=[1, 4])
        program = submission.solve().program()
        for file in files:
            run([*command, file, "--runs", options.seeds, *program], submission.folder)
        print(f"{submission}: the example stories pass with {options.seeds} seeds", flush=True)


def samples():
    """Grades one test of each reference solution, with crashes if the lab has them."""
    chosen = list(submissions())
    assert chosen, "no lab was selected"
    for submission in chosen:
        name = SAMPLES[submission.lab]
        submission.optimisation = "-O0"  # compiling takes longer than one test
        marks = submission.solve().grade("--test", name, "--jobs", "1")
        assert [test["name"] for test in marks["tests"]] == [name], marks
        assert marks["score"] == marks["max_score"] > 0, (str(submission), marks)
        print(f"{submission}: full marks for \"{name}\"; {submission.cpu_seconds:.0f} CPU s")


def skeletons():
    for submission in share_of(submissions()):
        marks = submission.grade("--secret-file", secret_file(0))
        assert marks["score"] == 0 < marks["max_score"], (str(submission), marks)
        print(f"{submission}: the skeleton scores 0", flush=True)


def with_bug(lab, bug):
    return Submission(options.ordain, lab, bug["language"]).solve(bug.get("design")).plant(bug)


def check_feedback(submission, bug):
    """Returns the first test that the bug loses by its rule."""
    marks = submission.grade("--part", bug["part"], "--secret-file", secret_file(0), "--reveal")
    named = [test for test in marks["tests"] if test["rule"] in listed(bug["rule"])]
    assert named and marks["score"] < marks["max_score"], [test["rule"] for test in marks["tests"]]
    feedback = named[0]["feedback"]
    assert named[0]["rule"] in feedback and "\nhint " in feedback, feedback
    assert bug.get("shows", "") in feedback and "s   wakes up" not in feedback, feedback
    return named[0]


def check_repro(submission, bug, test):
    """A shrunk run may end before correct code has results, so that may be undecided."""
    assert test["repro"], test
    replay = [options.ordain, "replay", submission.folder / test["repro"], "--expect-pass",
              "--format", "json", *submission.driver()]
    report = run([*replay, *submission.program()], submission.folder, statuses=[1]).report
    assert test["rule"] in [each["property"] for each in report["violations"]], report
    fixed = Submission(options.ordain, submission.lab, bug["language"]).solve(bug.get("design"))
    run([*replay, *fixed.program()], fixed.folder, statuses=[0, 4])


def planted_bugs():
    return [(each.lab, bug) for each in submissions() for bug in bugs_of(each.lab)
            if bug["language"] == each.language
            and (not options.rule or set(options.rule) & set(listed(bug["rule"])))]


def bugs():
    """The shrinker keeps a driver's workload, so such feedback must instead select a subject."""
    planted = share_of(planted_bugs())
    steps, has_subject, missed = [], [], []
    for lab, bug in planted:
        submission = with_bug(lab, bug)
        try:
            test = check_feedback(submission, bug)
            check_repro(submission, bug, test)
        except AssertionError as error:
            missed.append(f"{submission}: {bug['name']}")
            print(f"{missed[-1]}: FAILED: {error}", flush=True)
            continue
        report = run([options.ordain, "replay", test["repro"], "--format", "json",
                      *submission.driver(), *submission.program()], submission.folder).report
        count = (report.get("counterexample") or {}).get("count", report["events"])
        if not submission.driver():
            if test["rule"] not in BOUNDS:  # such a run is not shrunk
                steps.append(count)
        elif count > MOST_MEDIAN_STEPS and "\ntrace " in test["feedback"]:
            has_subject.append(", events of " in test["feedback"])
        print(f"{submission}: {bug['name']}: {test['rule']};"
              f" {submission.cpu_seconds:.0f} CPU s", flush=True)
    assert planted, "no bug was selected"
    print("steps of the counterexamples without a driver:", *sorted(steps))
    print(f"{sum(has_subject)} of {len(has_subject)} long traces with a driver have a subject")
    assert not missed, missed
    print(f"each of {len(planted)} bugs loses points, with a hint and a repro that needs the bug")
    assert len(steps) < 10 or statistics.median(steps) <= MOST_MEDIAN_STEPS
    assert len(has_subject) < 10 or statistics.mean(has_subject) >= LEAST_SHARE_WITH_SUBJECT


def points():
    """Grades the whole lab for each lazy solution, and for each bug that must keep most points."""
    for each in share_of(each for each in submissions() if each.language == "python"):
        chosen = [bug for bug in bugs_of(each.lab) if "lazy" in bug or "keeps" in bug]
        assert any("lazy" in bug for bug in chosen), f"{each.lab} has no lazy solution"
        for bug in chosen:
            submission = with_bug(each.lab, bug).hide_tests()
            marks = submission.grade("--secret-file", secret_file(0))
            print(f"{submission}: {bug['name']}: {marks['score']} points;"
                  f" {submission.cpu_seconds:.0f} CPU s", flush=True)
            assert marks["max_score"] == 100
            assert any(test["rule"] in listed(bug["rule"]) for test in marks["tests"]), marks
            most = MOST_LAZY_POINTS if "lazy" in bug else 99
            assert bug.get("keeps", 0) <= marks["score"] <= most, marks


def repeats():
    lab = (options.lab or ["raft"])[0]
    bug = bugs_of(lab)[0]
    flags = ["--part", bug["part"], "--secret-file", secret_file(0)]
    submission = with_bug(lab, bug)
    first = submission.output(*flags)
    load = [subprocess.Popen([sys.executable, "-c", "while True: pass"])
            for _ in range(options.load)]
    try:
        assert submission.output(*flags) == first
        assert with_bug(lab, bug).output(*flags, "--jobs", "3") == first
    finally:
        for process in load:
            process.kill()
    print(f"{lab}: the same {len(first)} bytes beside {len(load)} busy processes, and with 3 jobs")


def cpu():
    """Grades the whole Raft lab: correct, and with the last bug of each part."""
    last = {bug["part"]: bug for bug in bugs_of("raft") if bug["language"] == "python"}
    cases = [(language, Submission(options.ordain, "raft", language).solve())
             for language in ("go", "python")]
    cases += [(bug["name"], with_bug("raft", bug)) for bug in share_of(last.values())]
    for name, submission in cases:
        marks = submission.grade("--secret-file", secret_file(0))
        print(f"{name}: {marks['score']} points in {submission.cpu_seconds:.0f} CPU s", flush=True)
        assert submission.cpu_seconds <= MOST_CPU_SECONDS


def cost_of_grading(cases):
    """Grades each submission with both programs, which must give the same marks."""
    seconds = {options.ordain: 0, options.baseline: 0}
    for submission, part in cases:
        marks = []
        for program in seconds:
            submission.ordain = program
            shutil.rmtree(submission.folder / "feedback", ignore_errors=True)
            tests = submission.grade("--part", part, "--jobs", "1")["tests"]
            marks.append([(test["name"], test["score"], test["rule"]) for test in tests])
            seconds[program] += submission.cpu_seconds
        assert marks[0] == marks[1], (str(submission), marks)
    return seconds[options.ordain] / seconds[options.baseline]


def costs():
    """Grades the baseline's labs with feedback: correct code, missed bounds, and other bugs."""
    def released(lab, bug):
        return Submission(options.baseline, lab, bug["language"]).solve(bug.get("design"))

    groups = {"progress": [], "limits": [], "other bugs": []}
    for lab, bug in planted_bugs():
        groups.get(listed(bug["rule"])[0], groups["other bugs"]).append((lab, bug))
    cases = {name: [(released(lab, bug).plant(bug), bug["part"]) for lab, bug in share_of(group)]
             for name, group in groups.items() if group}
    cases["correct"] = [(released(lab, bug), bug["part"])
                        for lab, bug in share_of(dict(planted_bugs()).items())]
    assert all([keeps_costs(lambda: {name: cost_of_grading(cases[name])}, MOST_COST)
                for name in cases])


def packaged(submission):
    archive = Path(scratch.name, "autograder.zip")
    run([options.ordain, "lab", "package", submission.folder, "--secret-file", secret_file(0),
         "--out", archive])
    return archive


def no_solutions():
    """No program, archive, new lab or feedback folder has a passage that only a solution has."""
    handed_out = b"".join(path.read_bytes() for path in (HERE.parents[1] / "tools/labs").rglob("*")
                          if path.is_file())
    texts = [path.read_bytes() for path in HERE.glob("*/*/*.*")]
    passages = [text[at:at + 300] for text in texts for at in (len(text) // 2, len(text) - 300)]
    passages = [each for each in passages if each not in handed_out]
    assert len(passages) >= len(texts) > 0
    teachers = Submission(options.ordain, "kv-raft", "python").solve()
    archive = packaged(teachers).read_bytes()
    assert Path(options.ordain).read_bytes() in archive
    assert not [each for each in passages if each in archive]
    Path(scratch.name, "class/half").mkdir(parents=True)
    Path(scratch.name, "class/half/raft.py").touch()
    run([options.ordain, "grade", teachers.folder, "--class", "class",
         "--secret-file", secret_file(0)])
    for lab in [None, *submissions()]:
        folder = lab.folder if lab else Path(scratch.name, "grades/half")
        given = b"".join(path.read_bytes() for path in folder.rglob("*") if path.is_file())
        assert not [each for each in passages if each in given], str(lab)
        # This also finds a solution that was copied into a skeleton.
        own = list(HERE.glob(f"{lab.lab if lab else '*'}/*/*.*"))
        assert given and not [path for path in own if path.read_bytes() in given], str(lab)
    print(f"nothing for students has any of {len(passages)} passages of the solutions")


def gradescope():
    """Runs the two scripts in a plain Debian. Needs root."""
    for submission in share_of(filter(None, map(solved, submissions()))):
        root = Path(scratch.name, "autograder")
        shutil.rmtree(root, ignore_errors=True)
        zipfile.ZipFile(packaged(submission)).extractall(root / "source")
        shutil.copytree(submission.folder, root / "solved")
        (root / "empty").mkdir()
        shutil.copytree(submission.folder, root / "broken")
        for file in (root / "broken").rglob("*.*"):
            file.write_text(file.read_text() + "\n)\n")
        script = """cd /autograder && cp source/run_autograder . && bash source/setup.sh >&2 &&
            for each in solved empty broken; do
              rm -rf submission results && mv $each submission && bash run_autograder >&2 &&
              cat results/results.json || exit
            done"""
        done = run([HERE.parent / "acceptance/clean_debian.sh", root, "bash", "-c", script])
        full, empty, broken = map(checked_results, done.stdout.splitlines())
        assert all(test["status"] == "passed" for test in full["tests"]), full
        assert full["output"] == "", full
        for results in (empty, broken):
            assert results["score"] == 0 and results["tests"][0]["output"], results
        print(f"{submission}: {full['score']} points; 0 without files and with a syntax error")


if __name__ == "__main__":
    checks = {each.__name__: each for each in (references, samples, skeletons, bugs, repeats, cpu,
                                               no_solutions, gradescope, designs, points, stories,
                                               costs)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ordain", type=os.path.abspath)
    parser.add_argument("checks", nargs="+", choices=checks)
    parser.add_argument("--lab", action="append", help="only this lab; repeatable")
    parser.add_argument("--lang", help="only this language")
    parser.add_argument("--rule", action="append", help="only the bugs of this rule; repeatable")
    parser.add_argument("--baseline", type=os.path.abspath, help="the program for `costs`")
    parser.add_argument("--secrets", type=int, default=3)
    parser.add_argument("--seeds", type=int, default=2, help="of each story")
    parser.add_argument("--share", type=int, default=1, help="try one in so many solutions or bugs")
    parser.add_argument("--load", type=int, default=os.cpu_count(), help="busy processes")
    parser.parse_args(namespace=options)
    for check in options.checks:
        checks[check]()
