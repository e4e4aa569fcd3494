"""Builds submissions to the bundled labs, and grades them."""
import json
import os
import shutil
import sys
import tempfile
from pathlib import Path

import running

HERE = Path(__file__).resolve().parent
SUFFIXES = {"python": ".py", "go": ".go", "cpp": ".h"}
scratch = tempfile.TemporaryDirectory(prefix="labs-")
os.chmod(scratch.name, 0o755)  # as root, the grader runs the programs as another user


def run(words, folder=None, statuses=(0,)):
    return running.ordain(*words, statuses=statuses, skip=running.skip, cwd=folder or scratch.name,
                          env={**os.environ, "CGO_ENABLED": "0"})


def secret_file(number):
    path = Path(scratch.name, f"secret-{number}")
    path.write_text(f"course secret {number}\n")
    path.chmod(0o600)
    return path


def listed(value):
    return value if isinstance(value, list) else [value]


def bugs_of(lab):
    path = HERE / lab / "bugs.json"
    return json.loads(path.read_text()) if path.exists() else []


class Submission:
    """A new lab folder. `language` is None if the answers are scenario files."""
    optimisation = "-O1"  # of C++

    def __init__(self, ordain, lab, language):
        self.ordain, self.lab, self.language = ordain, lab, language
        self.folder = Path(tempfile.mkdtemp(dir=scratch.name))
        self.folder.chmod(0o755)
        flags = ["--lang", language] if language else []
        run([ordain, "lab", "new", lab, "--out", self.folder, *flags])

    def __str__(self):
        return f"{self.lab} in {self.language}" if self.language else self.lab

    def designs(self):
        """Returns the folders of further solutions in this language, by name."""
        if not self.language:
            return {}
        labs = [self.lab, "raft"] if self.lab == "kv-raft" else [self.lab]
        return {file.parent.name: file.parent for lab in labs
                for file in sorted((HERE / lab).glob("*/*" + SUFFIXES[self.language]))
                if file.parent.name != self.language}

    def solve(self, design=None):
        target = self.folder
        if not self.language:
            test = json.loads((self.folder / "lab.json").read_text())["tests"][0]
            target /= test["catch"]["answers"] if "catch" in test else "answers"
        target.mkdir(exist_ok=True)
        for file in (HERE / self.lab / (self.language or "answers")).iterdir():
            if file.is_file():
                shutil.copyfile(file, target / file.name)
        if self.lab == "kv-raft":  # a student brings the Raft of the previous lab
            for file in (HERE / "raft" / self.language).glob("raft.*"):
                shutil.copyfile(file, target / file.name)
        if self.language and (HERE / self.lab / "answers").is_dir():
            shutil.copytree(HERE / self.lab / "answers", target / "answers", dirs_exist_ok=True)
        if design:
            shutil.copytree(self.designs()[design], target, dirs_exist_ok=True)
        return self

    def plant(self, bug):
        path = self.folder / bug["file"]
        text = path.read_text()
        for old, new in zip(listed(bug["old"]), listed(bug["new"]), strict=True):
            assert text.count(old) == 1, f"{bug['name']}: {old!r} must occur once"
            text = text.replace(old, new)
        path.write_text(text)
        return self

    def hide_tests(self):
        """Saves the cost of feedback: a hidden test's run is neither traced nor shrunk."""
        path = self.folder / "lab.json"
        lab = json.loads(path.read_text())
        for test in lab["tests"]:
            test["visibility"] = "hidden"
        path.write_text(json.dumps(lab))
        return self

    def driver(self):
        driver = json.loads((self.folder / "lab.json").read_text()).get("driver")
        return ["--driver", driver["program"]] if driver else []

    def program(self):
        if self.language == "go":
            run(["go", "build", "-buildvcs=false", "-o", "node"], self.folder)
            return ["--bin", "node"]
        if self.language == "cpp":
            run(["c++", "-std=c++17", self.optimisation, "-o", "node", "main.cc"], self.folder)
            return ["--bin", "node"]
        return ["--bin", sys.executable, "node.py"] if self.language else []

    def output(self, *flags):
        words = [self.ordain, "grade", "lab.json", *flags, *self.program()]
        done = run(words, self.folder, (0, 1))
        self.cpu_seconds = done.cpu_seconds
        return done.stdout

    def grade(self, *flags):
        marks = json.loads(self.output("--format", "json", *flags))
        for test in marks["tests"]:
            lines = test["feedback"].splitlines()
            assert sum(-(-(len(line) + 2) // 80) for line in lines) < 30, test["feedback"]
            assert test["status"] != "not_graded", test
        return marks
