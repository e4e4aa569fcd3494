"""Fills generated rosters, and reads the results with the csv module.

Usage: generated_rosters.py SCRIPTS FIRST_SEED SEEDS

Each author has a different score. A listed author's row must get it in a new last column, every
other cell must stay, and the work of an author whom the roster lacks must be listed for review.
"""
import csv
import random
import sys

from roster_scripts import match_and_fill, row

LOGINS = "li ann bob lee kim omar zoe raj".split()
NAMES = ["Doe, Jo", "Roe, Al, Jr.", "Poe; Ed", 'Max "M" Orr', "Élève"]
OTHER_COLUMNS = {
    "Student": lambda rng, at: rng.choice(NAMES),
    "Last, First": lambda rng, at: "Doe, Jo",
    "Class": lambda rng, at: "CSE 452",
    "Seat": lambda rng, at: f"Seat {at}",
    "Midterm": lambda rng, at: "",
    "Grade": lambda rng, at: "",
    "Units": lambda rng, at: "4,00",
    "Scale": lambda rng, at: "4.00",
    "Maximum grade": lambda rng, at: "100",
    "Notes": lambda rng, at: rng.choice(["", "a, b, c, d, e, f, g", "late; ill"]),
}


def people(rng):
    """Returns the key column's title, and each student's key in the roster and in file names."""
    count = rng.randint(2, 6)
    if rng.random() < 0.5:
        return rng.choice(["User", "login", "Identifier"]), {
            login: login for login in rng.sample(LOGINS, count)}
    zeros = rng.choice(["", "00"])
    return rng.choice(["ID", "Student ID"]), {
        str(number): zeros + str(number) for number in rng.sample(range(1000, 9999), count)}


def check(rng):
    key_title, students = people(rng)
    titles = rng.sample(list(OTHER_COLUMNS), rng.randint(1, 8))
    titles.insert(rng.randint(0, len(titles)), key_title)
    table = [[key if title == key_title else OTHER_COLUMNS[title](rng, at) for title in titles]
             for at, key in enumerate(students, 1)]
    preface = rng.choice([[], [["Systems, fall, 2026"]]])
    dialect = {"delimiter": rng.choice(",;\t"),
               "quoting": rng.choice([csv.QUOTE_MINIMAL, csv.QUOTE_ALL])}
    with open("export", "w", newline="", encoding="utf-8") as file:
        csv.writer(file, **dialect).writerows([*preface, titles, *table])

    layout = rng.choice(["{}", "{}_node", "hw3_{}", "ds-lab-{}", "{}-raft"])
    authors = rng.sample(list(students), rng.randint(1, len(students)))
    scores = {key: f"{at}.00" for at, key in enumerate(authors)}
    entries = [row("", "", scores[key], layout.format(students[key])) for key in authors]
    strangers = []
    if authors[0] in LOGINS:
        login = rng.choice("_-.").join(rng.sample([rng.choice(list(students)), "wei"], 2))
        strangers.append(layout.format(login))
    report = match_and_fill(entries + [row("", "", 6, name) for name in strangers])

    with open("filled", newline="", encoding="utf-8") as file:
        filled = list(csv.reader(file, **dialect))
    assert filled == [*preface, [*titles, "raft"], *(
        [*cells, scores.get(key, "")] for key, cells in zip(students, table))], (filled, report)
    assert [line.split()[0] for line in report["review"]] == strangers, report


first, seeds = map(int, sys.argv[2:])
for seed in range(first, first + seeds):
    try:
        check(random.Random(seed))
    except (AssertionError, SystemExit) as failure:
        sys.exit(f"seed {seed}: {failure}")
