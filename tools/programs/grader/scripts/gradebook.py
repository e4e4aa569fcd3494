"""Copies the file `export` to `filled` with the marks of `request.json`, and prints a JSON report.

The export is Canvas's gradebook, Moodle's grading worksheet, or GitHub Classroom's roster or
grades. Only empty cells of one column change, and every other byte stays. The csv module cannot
promise that, since it forgets each cell's quotes and each line's end.
"""
from __future__ import annotations

import codecs
import json
import re
import sys
import unicodedata
from collections import Counter
from dataclasses import dataclass
from decimal import ROUND_HALF_UP, Decimal
from pathlib import Path
from typing import Any

REQUEST = json.loads(Path("request.json").read_bytes(), parse_float=str, parse_int=str)
SUBMISSIONS: list[dict[str, Any]] = REQUEST["rows"]
MOST_TITLE_LINES = 10


def legible(text: str) -> str:
    """Reads text that is not UTF-8 as spreadsheets on Windows save it."""
    raw = text.encode(errors="surrogateescape")
    return raw.decode("cp1252", "replace") if re.search("[\udc80-\udcff]", text) else text


def plain(text: str) -> str:
    """Removes the differences between a name in a table and in a file name."""
    text = re.sub(r"""[&<>"`|':\\/]""", "", unicodedata.normalize("NFKC", text))
    return " ".join(text.casefold().replace("_", " ").split())


def words(text: str) -> list[str]:
    unaccented = re.sub("[\u0300-\u036f]", "", unicodedata.normalize("NFD", plain(text)))
    return re.findall(r"\w+", unaccented)


def number(text: str) -> Decimal | None:
    """Reads "1,000.50", "1.000,50" and "7", but not the ambiguous "1.000"."""
    text = re.sub(r"[\s']", "", text)
    found = re.fullmatch(r"(\d{1,9}|\d{1,3}[.,]\d{3}(?=[.,]))(?:[.,](\d\d?|\d{4,5}))?", text)
    return Decimal(re.sub(r"\D", "", found[1]) + "." + (found[2] or "0")) if found else None


@dataclass
class Row:
    cells: list[str]  # as they are in the file
    end: str
    line: int

    def get(self, column: int | None) -> str:
        if column is None or column >= len(self.cells):
            return ""
        cell = self.cells[column].strip()
        return legible(cell[1:-1].replace('""', '"') if cell.startswith('"') else cell).strip()

    def put(self, column: int, text: str, separator: str) -> None:
        self.cells += [""] * (column + 1 - len(self.cells))
        needs_quotes = separator in text or '"' in text + self.cells[column]
        self.cells[column] = '"' + text.replace('"', '""') + '"' if needs_quotes else text

    def texts(self) -> list[str]:
        return [self.get(column) for column in range(len(self.cells))]

    def find(self, *names: str) -> int | None:
        wanted = [plain(name) for name in names]
        return next((at for at, text in enumerate(self.texts()) if plain(text) in wanted), None)


def split_rows(text: str, separator: str) -> list[Row]:
    cell = re.compile(rf'( *"[^"]*(?:""[^"]*)*" *|[^{separator}\r\n]*)({separator}|\r\n|\r|\n|\Z)')
    rows, line = [Row([], "", 1)], 1
    for found in cell.finditer(text):
        rows[-1].cells.append(found[1])
        line += len(re.findall(r"\r\n|\r|\n", found[0]))
        if not found[2]:
            break
        if found[2] != separator:
            rows[-1].end = found[2]
            rows.append(Row([], "", line))
    return rows


@dataclass
class Student:
    row: Row
    name: str
    most: str  # the points that the system allows
    submissions: list[dict[str, Any]]


@dataclass
class Sheet:
    heading: Row
    column: int
    students: list[Student]


def chosen_column(heading: Row, columns: list[int]) -> int:
    """Returns the column that the option names, or else the only one, or the one for the lab."""
    if len(columns) == 1 and not REQUEST["column"]:
        return columns[0]
    given = [REQUEST["column"]] if REQUEST["column"] else REQUEST["names"]
    names = [" ".join(words(name)) for name in given if name]
    found = [at for at in columns
             if " ".join(words(re.sub(r"\(\d+\)$", "", heading.get(at)))) in names]
    found = found or [at for at in columns if any(
        f" {name} " in f" {' '.join(words(heading.get(at)))} " for name in names)]
    if len(found) != 1:
        sys.exit("choose the column for the marks with --gradebook-column; the export has: "
                 + (", ".join(f'"{heading.get(at)}"' for at in found or columns) or "none"))
    return found[0]


def canvas(heading: Row, rows: list[Row]) -> Sheet | None:
    user, name = heading.find("ID"), heading.find("Student", "LastName")
    if user is None or name is None:
        return None
    columns = [at for at, text in enumerate(heading.texts()) if re.search(r"\(\d+\)$", text)]
    points = next((row for row in rows if plain(row.get(name)) == "points possible"), None)
    if points is None:
        sys.exit('the row "Points Possible" is missing; export the gradebook again')
    column = chosen_column(heading, columns or [
        at for at, text in enumerate(points.texts()) if number(text) is not None])
    first = heading.find("FirstName")
    return Sheet(heading, column, [
        Student(row, f"{row.get(first)} {row.get(name)}".strip(), points.get(column),
                [each for each in SUBMISSIONS if each["id"] == row.get(user)])
        for row in rows if row.get(user) not in ("", heading.get(user))])


def moodle(heading: Row, rows: list[Row]) -> Sheet | None:
    """The headings are in the teacher's language, but their order is fixed."""
    user = heading.find("Identifier") or 0
    rows = [row for row in rows if re.fullmatch(r"\D+\d+", row.get(user))]
    column, most = heading.find("Grade"), heading.find("Maximum grade", "Scale")
    if most is None and len(heading.cells) > 5 and not re.search(r"\d", heading.get(user)):
        most = max((at for at in range(3, len(heading.cells))
                    if len({row.get(at) for row in rows}) == 1 and all(heading.texts()[:at + 1])
                    and re.fullmatch(r"\d+[.,]\d+", rows[0].get(at))), default=None)
    if most is None or not rows:
        return None
    column = chosen_column(heading, [most - 1 if column is None else column])
    name, group = heading.find("Full name"), heading.find("Group")
    groups = [group]
    if heading.find("Identifier") is None:
        name, groups = 1, [*range(2, column)]
    by_name: dict[str, list[dict[str, Any]]] = {}
    for each in SUBMISSIONS:
        by_name.setdefault(plain(each["student"]), []).append(each)
    students = []
    for row in rows:
        # Groups and other assignments number their participants too, so the name must also agree.
        names = [set(words(text)) for text in (row.get(name), re.sub(r"\d", "", row.get(user)))]
        participant = re.sub(r"\D", "", row.get(user))
        own = [each for each in SUBMISSIONS if each["id"] == participant
               and any(one and one <= set(words(each["student"])) for one in names)]
        shared = [each for at in groups if plain(row.get(at))
                  for each in by_name.get(plain(row.get(at)), [])]
        students.append(Student(row, row.get(name) or row.get(user), row.get(most), shared or own))
    return Sheet(heading, column, students)


def github(heading: Row, rows: list[Row]) -> Sheet | None:
    """Nothing imports these tables, so the marks get a column of their own."""
    login, group = heading.find("github_username"), heading.find("group_name")
    if login is None:
        return None
    name = heading.find("identifier", "roster_identifier")
    repository = heading.find("student_repository_name")
    rows = [row for row in rows if row.get(name) or row.get(login)]
    owners = [{"-".join(words(row.get(at))) for at in (login, group, repository)} - {""}
              for row in rows]
    folders = ["-".join(words(each["id"] or each["name"])) for each in SUBMISSIONS]
    # Without the assignment's prefix, "lab-mary-ann" might be the work of "ann".
    prefixes = Counter(folder[:-len(owner)] for folder, each in zip(folders, SUBMISSIONS)
                       if not each["id"] for own in owners for owner in own
                       if f"-{folder}".endswith(f"-{owner}"))
    prefix = max(sorted(prefixes, key=len), key=lambda each: prefixes[each], default="")
    column = heading.find(REQUEST["column"] or REQUEST["names"][0])
    students = []
    for row, own in zip(rows, owners):
        wanted, exact = {prefix + owner for owner in own}, row.get(repository)
        students.append(Student(row, row.get(name) or row.get(login), REQUEST["most"], [
            each for folder, each in zip(folders, SUBMISSIONS)
            if each["name"] == exact or folder in wanted]))
    return Sheet(heading, len(heading.cells) if column is None else column, students)


def read_sheet(text: str) -> tuple[str, list[Row], Sheet]:
    for separator in ",;\t":
        rows = split_rows(text, separator)
        for system in (canvas, github, moodle):
            for at, heading in enumerate(rows[:MOST_TITLE_LINES]):
                if sheet := system(heading, rows[at + 1:]):
                    return separator, rows, sheet
    sys.exit("it is not a CSV file of Canvas's gradebook or Moodle's grading worksheet (enable "
             '"Offline grading worksheet" in the assignment)')


def check(sheet: Sheet, rows: list[Row]) -> None:
    for row in rows:
        if any(cell.startswith('"') and cell.count('"') % 2 for cell in row.cells):
            sys.exit(f"line {row.line} has an unclosed quote; export the file again")
    for student in sheet.students:
        if any(student.row.texts()[len(sheet.heading.cells):]):
            sys.exit(f"line {student.row.line} has more cells than the heading; export it again")
        if not number(student.most) or not Decimal(REQUEST["most"]):
            sys.exit(f'the marks cannot be scaled from {REQUEST["most"]} to "{student.most[:40]}" '
                     "points; give the assignment a maximum such as 100, and export it again")
    if not any(student.submissions for student in sheet.students):
        sys.exit("none of its students has a submission; download both for the same assignment. "
                 "Canvas's names must not be anonymous, and Moodle's must agree in both")


def fill(sheet: Sheet, separator: str) -> dict[str, Any]:
    if sheet.column == len(sheet.heading.cells):
        sheet.heading.put(sheet.column, REQUEST["column"] or REQUEST["names"][0], separator)
        for student in sheet.students:
            student.row.put(sheet.column, "", separator)
    filled, review = 0, []
    for student in sheet.students:
        found, before = student.submissions, student.row.get(sheet.column)
        if len(found) > 1:
            review.append(f"{student.name} has several submissions: "
                          + ", ".join(each["name"] for each in found))
        if len(found) != 1 or not found[0]["final"]:
            continue
        mark = Decimal(found[0]["score"]) * (number(student.most) or 0) / Decimal(REQUEST["most"])
        mark = mark.quantize(Decimal("0.01"), ROUND_HALF_UP)
        text = str(mark).replace(".", "," if re.search(r",\d+$", student.most) else ".")
        if before in ("", "-"):
            student.row.put(sheet.column, text, separator)
        elif number(before) != mark:
            review.append(f'{student.name} keeps "{before}" in the gradebook, but scored {text}')
            continue
        filled += 1
    known = {each["name"] for student in sheet.students for each in student.submissions}
    review += [f"{each['name']} is not in the gradebook"
               for each in SUBMISSIONS if each["name"] not in known]
    most = number(sheet.students[0].most) or 0
    return {"column": sheet.heading.get(sheet.column), "filled": filled,
            "max_score": int(most) if most % 1 == 0 else float(most), "review": review,
            "missing": [student.name for student in sheet.students if not student.submissions]}


def main() -> None:
    data = Path("export").read_bytes()
    marks = {codecs.BOM_UTF16_LE: "utf-16-le", codecs.BOM_UTF16_BE: "utf-16-be",
             codecs.BOM_UTF8: "utf-8", b"": "utf-8"}
    start = next(mark for mark in marks if data.startswith(mark))
    errors = "surrogateescape" if marks[start] == "utf-8" else "strict"
    try:
        separator, rows, sheet = read_sheet(data[len(start):].decode(marks[start], errors))
    except UnicodeDecodeError:
        sys.exit("its UTF-16 text is damaged; export it again")
    check(sheet, rows)
    print(json.dumps(fill(sheet, separator)))
    text = "".join(separator.join(row.cells) + row.end for row in rows)
    Path("filled").write_bytes(start + text.encode(marks[start], errors))


main()
