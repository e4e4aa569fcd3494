"""Grades generated classes, and checks that no submission is lost or given to another student.

Usage: generated_classes.py FIRST_SEED SEEDS [STUDENTS]

Each file holds its author's id. The lab needs a program that does not exist, so no test runs.
"""
import csv
import json
import os
import random
import shutil
import subprocess
import sys
import zipfile
from collections import namedtuple
from pathlib import Path

Student = namedtuple("Student", "id number login first last")
NAMES = "Ann Mary Lee Li Élève O'Neil Müller Late Lab Node 王 Jo".split()
# The entry for one file. `one` marks the layouts that have a single file for each student.
LAYOUTS = {
    "canvas": "{sortable}_{late}{s.id}_{upload}_{file}",
    "canvas teams": "team_{team}_{s.id}_{upload}_{file}",
    "canvas one": "{sortable}_{s.id}_{upload}_{other.number}_{other.login}.py",
    "moodle": "{s.first} {s.last}_{s.id}_assignsubmission_file/{file}",
    "moodle flat": "{s.first} {s.last}_{s.id}_assignsubmission_file_{file}",
    "numbered": "lab_3_{s.number}_{file}",
    "numbered one": "cs_{section}_{s.number}_{s.first}.py",
    "repositories": "ds-lab-{s.login}/{file}",
    "suffixed": "{s.login}-hw3/src/{file}",
    "plain one": "{s.login}.py",
    "named": "{s.last}, {s.first} ({s.number}) {file}",
    "receipts": "Lab 3_{s.login}_attempt_2026-11-02-10-{minute}-12_{file}",
}


def students(rng, count):
    out, logins = [], set()
    for at, user in enumerate(rng.sample(range(1, rng.choice([3, 50]) * count), count)):
        first, last = rng.choice(NAMES), rng.choice(NAMES)
        login = rng.choice("-.").join(rng.sample(["ann", "mary", "lee", "lab"], rng.randint(1, 2)))
        if login.replace(".", "-") in logins:
            login += str(at)
        logins.add(login.replace(".", "-"))
        out.append(Student(str(user), str(20241001 + at), login, first, last))
    return out


def write_roster(rng, kind, listed):
    """Returns the name by which the report calls each student."""
    if kind == "canvas":
        rows = [["Student", "ID", "SIS User ID", "SIS Login ID", "Ids (7)"],
                ["Points Possible", "", "", "", "10"],
                *([f"{s.last}, {s.first}", s.id, s.number, s.login, ""] for s in listed)]
    elif kind == "moodle":
        rows = [["ID", "Name", "Status", "Bewertung", "Bestwertung", "Geändert"],
                *([f"Teilnehmer/in{s.id}", f"{s.first} {s.last}", "", "", "24", "-"]
                  for s in listed)]
    else:
        rows = [["username", "first_name", "last_name", "email", "section", "Student ID"],
                *([s.login, s.first, s.last, f"{s.login}@example.org", "1", s.number]
                  for s in listed)]
    with open("roster.csv", "w", newline="", encoding=rng.choice(["utf-8-sig", "utf-16"])) as file:
        csv.writer(file, delimiter=rng.choice(",;\t")).writerows(rows)
    return {s: row[kind == "moodle"] for s, row in zip(listed, rows[-len(listed):])}


def write_download(rng, layout, authors):
    """Returns the download's path, and the author of each entry."""
    files, upload = {}, rng.choice([90_000, 250_000_000])
    for team, s in enumerate(authors, rng.choice([1, 104])):
        fields = dict(s=s, team=team, other=rng.choice(authors), late=rng.choice(["", "LATE_"]),
                      sortable=(s.last + s.first).lower().replace("'", ""),
                      section=rng.randint(1, 2), minute=rng.randint(10, 59))
        for file in ["node.py", "util.py"][:1 if "one" in layout else rng.randint(1, 2)]:
            upload += rng.randint(1, 9)
            path = LAYOUTS[layout].format(file=file, upload=upload, **fields)
            files[path] = s
            if layout == "receipts":
                files[path.rsplit("_", 1)[0] + ".txt"] = s
    wrapper = rng.choice(["", "all/", "ds_submissions_2026_11_02_T_10_11_12/", "ds_1_2_x/"])
    if sum(path.rstrip("0123456789.py") == "lab" for path in files) > 1:
        wrapper = ""  # a folder with lab.py and lab6.py counts as one student's, and needs review
    with zipfile.ZipFile("class.zip", "w") as archive:
        for path, s in files.items():
            archive.writestr(wrapper + path, s.id)
        archive.extractall("class")
    return rng.choice(["class", "class.zip"]), {path.split("/")[0]: s for path, s in files.items()}


def check(seed, count):
    rng, layout = random.Random(seed), list(LAYOUTS)[seed % len(LAYOUTS)]
    everyone = students(rng, count)
    authors, listed = everyone[1:], everyone[:count - rng.randint(0, 1)]
    download, entries = write_download(rng, layout, authors)
    kind = layout.split()[0]
    names = write_roster(rng, kind if kind in ("canvas", "moodle") else rng.choice(["canvas", ""]),
                         listed)
    for roster in [], ["--gradebook", "roster.csv"]:
        result = subprocess.run([os.environ["ORDAIN"], "grade", "idle.json", "--class", download,
                                 "--format", "json", "--jobs", "1", *roster], capture_output=True)
        assert result.returncode == 4, result.stderr
        report = json.loads(result.stdout)
        rows = report["submissions"]
        assert sorted(name for row in rows for name in row["entries"]) == sorted(entries), rows
        for row in rows:
            author, *others = {entries[name] for name in row["entries"]}
            graded = [path.read_text() for name in ("node.py", "util.py")
                      for path in Path("grades", row["name"]).glob(name)]
            assert not (others and graded), row
            if roster and author in listed:
                assert set(graded) == {author.id} and row["id"] in author[:3], (row, report)
        if roster:
            book = report["gradebook"]
            assert book["missing"] == [names[everyone[0]]], book
            assert not any("several" in line for line in book["review"]), book
            assert bool(book["review"]) == (listed != everyone), book
        elif kind in ("canvas", "moodle", "receipts", "repositories", "plain"):
            assert len(rows) == len(authors), rows
        shutil.rmtree("grades")
    shutil.rmtree("class")


lab = json.loads(Path("ids_lab.json").read_text())
Path("idle.json").write_text(json.dumps({**lab, "run": ["absent-tool"]}))
first, seeds, size = [*map(int, sys.argv[1:]), 7][:3]
for each in range(first, first + seeds):
    try:
        check(each, size)
    except AssertionError as failure:
        sys.exit(f"seed {each}: {failure}")
