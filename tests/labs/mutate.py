#!/usr/bin/env python3
"""Grades a sample of mutations of the labs' Python solutions. README.md describes the method."""
import argparse
import collections
import json
import os
import sys
from pathlib import Path

sys.dont_write_bytecode = True
from mutations import sample  # noqa: E402
from submissions import HERE, Submission, run, secret_file  # noqa: E402

LEAST_SHARE = 0.95


def stop_at_first_loss(folder):
    """Makes each test need the one before it, and hides it, so that no run is shrunk or saved.
    The parts take turns, and searches come last."""
    path = folder / "lab.json"
    lab = json.loads(path.read_text())
    turns, place = collections.Counter(), {}
    for test in lab["tests"]:
        turns[test["part"]] += 1
        place[test["name"]] = "search" in test, turns[test["part"]]
    lab["tests"].sort(key=lambda test: place[test["name"]])
    previous = []
    for test in lab["tests"]:
        test.update(needs=previous, visibility="hidden")
        previous = [test["name"]]
    path.write_text(json.dumps(lab))


def first_loss(ordain, lab, file, program):
    """Returns the first test that gives no points, or None."""
    submission = Submission(ordain, lab, "python").solve()
    (submission.folder / Path(file).name).write_text(program)
    stop_at_first_loss(submission.folder)
    marks = run([ordain, "grade", "lab.json", "--jobs", "1", "--format", "json", "--secret-file",
                 secret_file(0), *submission.program()], submission.folder, (0, 1, 4)).report
    return next((test for test in marks["tests"] if test["status"] != "passed"), None)


def mutants(options):
    """Yields a lab, a file, a mutation's name, the program, and the recorded judgement or None."""
    for path in sorted(HERE.glob("*/mutants.json")):
        lab = path.parent.name
        if lab not in (options.lab or [lab]):
            continue
        for file, plan in json.loads(path.read_text()).items():
            source = (path.parent / file).read_text()
            for name, program in sample(source, plan["sample"], options.seed).items():
                if any(text in f"{file} {name}" for text in options.only or [""]):
                    yield lab, file, name, program, plan["survivors"].get(name)


def main(options):
    chosen = list(mutants(options))[::options.share]
    assert chosen, "no mutation was selected"
    caught = missed = harmless = 0
    for lab, file, name, program, judgement in chosen:
        print(f"{lab}/{file} {name}", flush=True)
        if options.list:
            continue
        is_harmless = judgement and not judgement["breaks_rule"]
        is_graded = options.all or not is_harmless
        loss = is_graded and first_loss(options.ordain, lab, file, program)
        assert not (loss and is_harmless), ("the test or the judgement is wrong", loss)
        if loss:
            caught += 1
            print(f"  loses \"{loss['name']}\": {loss['rule'] or loss['status']}")
        elif is_harmless:
            harmless += 1
            print("  breaks no rule, and", "survives" if is_graded else "is not graded")
        else:
            missed += 1
            print("  SURVIVES,", "and breaks a rule" if judgement else "and has no judgement")
    if not options.list:
        print(f"{caught} of {caught + missed} faulty mutants lose points;"
              f" {harmless} more break no rule (model-labelled)")
    return 0 if caught >= LEAST_SHARE * (caught + missed) else 1


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ordain", type=os.path.abspath)
    parser.add_argument("--lab", action="append", help="only this lab; repeatable")
    parser.add_argument("--only", action="append", help="only names with this text; repeatable")
    parser.add_argument("--seed", type=int, default=1, help="selects the sample")
    parser.add_argument("--share", type=int, default=1, help="grade only one in so many")
    parser.add_argument("--all", action="store_true", help="also grade those that break no rule")
    parser.add_argument("--list", action="store_true", help="print the sample, and grade nothing")
    sys.exit(main(parser.parse_args()))
