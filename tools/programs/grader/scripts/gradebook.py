"""Reads the file `export`: Canvas's gradebook, Moodle's grading worksheet, or another roster.

Without `rows.json`, it writes the students to `roster.json` for match.py. With it, it copies the
export to `computed` with those marks, and to `filled` also with the cells that the teacher typed
into `earlier-filled`, and prints a JSON report. Marks go only into empty cells of one column, and
every other byte stays. The csv module cannot promise that, since it forgets each cell's quotes and
each line's end.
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

REQUEST = json.loads(Path("request.json").read_bytes())
ENTRIES = json.loads(Path("entries.json").read_bytes())
MOST_TITLE_LINES = 10
EMPTY = ("", "-")
# The headings of a roster's columns, without spaces and punctuation.
IDS = r"(sis|student|user|sisuser|orgdefined)?(id|idnumber)|student(number|no)|sid|identifier"
LOGINS = r"(sis|github)?(login|loginid|username)|user|netid|email(address)?"
TEAMS = r"groupname|team(name)?|studentrepositoryname"
# The words that the title of any lab's column may have.
TITLE_WORDS = (r"(lab|assignment|homework|hw|pa|mp|project|exercise|programming|week|code|coding"
               r"|implementation|submission|autograded|the|a)?\d*")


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
        needs_quotes = re.search(f'[{separator}"\r\n]', text) or '"' in self.cells[column]
        self.cells[column] = '"' + text.replace('"', '""') + '"' if needs_quotes else text

    def texts(self) -> list[str]:
        return [self.get(column) for column in range(len(self.cells))]

    def find(self, *names: str) -> int | None:
        wanted = [plain(name) for name in names]
        return next((at for at, text in enumerate(self.texts()) if plain(text) in wanted), None)

    def matching(self, *patterns: str) -> list[int]:
        return [at for at, text in enumerate(self.texts())
                if re.fullmatch("|".join(patterns), "".join(words(text)))]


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
    id: str


@dataclass
class Sheet:
    system: str
    heading: Row
    column: int
    students: list[Student]
    teams: list[int]  # the columns that name a student's group


def chosen_column(heading: Row, columns: list[int]) -> int:
    """Returns the column that the option names, or else the only one that can be the lab's."""
    given = [REQUEST["column"]] if REQUEST["column"] else REQUEST["names"]
    names = [" ".join(words(name)) for name in given if name]
    titles = {at: words(re.sub(r"\(\d+\)$", "", heading.get(at))) for at in columns}
    found = [at for at in columns if " ".join(titles[at]) in names]
    found = found or [at for at in columns if any(
        f" {name} " in f" {' '.join(words(heading.get(at)))} " for name in names)]
    if not REQUEST["column"] and len(found or columns) == 1:
        own = " ".join(names).split()
        numbers = set(re.findall(r"\d+", " ".join(names)))
        found = [at for at in found or columns
                 if all(word in own or re.fullmatch(TITLE_WORDS, word) for word in titles[at])
                 and (found or not numbers  # "Lab 2" is not the column of the lab "lab3"
                      or set(re.findall(r"\d+", " ".join(titles[at]))) <= numbers)]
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
    if points is None and not columns and heading.find("SIS Login ID") is None:
        return None
    if points is None:
        sys.exit('the row "Points Possible" is missing; export the gradebook again')
    column = chosen_column(heading, columns or [
        at for at, text in enumerate(points.texts()) if number(text) is not None])
    first = heading.find("FirstName")
    return Sheet("Canvas", heading, column, [
        Student(row, f"{row.get(first)} {row.get(name)}".strip(), points.get(column), row.get(user))
        for row in rows if row.get(user) not in ("", heading.get(user))], [])


def is_in_moodle_download(rows: list[Row]) -> bool:
    """Returns whether Moodle has named an entry after a participant or a group of these rows."""
    labels = {re.sub(r"\d", "", row.get(0)) for row in rows}  # "Teilnehmer/in"
    by_number = {re.sub(r"\D", "", row.get(0)): row for row in rows}
    if len(labels) != 1 or len(by_number) != len(rows):
        return False
    cells = Counter(text for row in rows for text in set(map(plain, row.texts()[2:])))
    for reading in (each for entry in ENTRIES for each in entry["readings"]):
        if reading["system"] != "Moodle":
            continue
        row, name = by_number.get(reading["id"]), set(words(reading["student"]))
        if row and any(set(words(text) or [""]) <= name for text in (row.get(1), *labels)):
            return True
        if name and cells[plain(reading["student"])] > 1:
            return True
    return False


def moodle_maximum(heading: Row, rows: list[Row]) -> int | None:
    """Finds the last column with one number for all. A spreadsheet may have cut "24,00" to "24"."""
    if len(heading.cells) <= 5 or re.search(r"\d", heading.get(0)) or 0 in heading.matching(LOGINS):
        return None
    return max((at for at in range(3, len(heading.cells))
                if len({row.get(at) for row in rows}) == 1 and all(heading.texts()[:at + 1])
                and (re.fullmatch(r"\d+[.,]\d+", rows[0].get(at)) or number(rows[0].get(at))
                     and at + 1 < len(heading.cells)
                     and all(re.fullmatch(r"[\d.,]*", row.get(at - 1)) for row in rows))),
               default=None)


def moodle(heading: Row, rows: list[Row]) -> Sheet | None:
    """Requires Moodle's English headings and ids, or a download with Moodle's names.

    Translated headings have a fixed order.
    """
    user = heading.find("Identifier") or 0
    rows = [row for row in rows if re.fullmatch(r"\D+\d+", row.get(user))]
    column = heading.find("Grade")
    most = heading.find("Maximum grade", "Scale")
    is_english = heading.find("Identifier") is not None and most is not None and any(
        re.fullmatch(r"Participant \d+", row.get(user)) for row in rows)
    if not is_english and not is_in_moodle_download(rows):
        return None
    most = most or moodle_maximum(heading, rows)
    if most is None:
        return None
    column = most - 1 if column is None else column
    if REQUEST["column"]:
        chosen_column(heading, [column])
    name, groups = heading.find("Full name"), heading.matching("group")
    if heading.find("Identifier") is None:
        name, groups = 1, [*range(2, column)]
    return Sheet("Moodle", heading, column, [
        Student(row, row.get(name) or row.get(user), row.get(most), row.get(user))
        for row in rows], groups)


def roster(heading: Row, rows: list[Row]) -> Sheet | None:
    """Any table with ids or logins. The marks get a column of their own."""
    keys = heading.matching("(roster)?identifier") + heading.matching(IDS, LOGINS)
    if not keys:
        return None
    column = heading.find(REQUEST["column"] or REQUEST["names"][0])
    named = [(row, next(filter(None, map(row.get, keys)), "")) for row in rows]
    return Sheet("", heading, len(heading.cells) if column is None else column,
                 [Student(row, name, REQUEST["most"], name) for row, name in named if name],
                 heading.matching(TEAMS))


class Export:
    def __init__(self, path: str) -> None:
        data = Path(path).read_bytes()
        marks = {codecs.BOM_UTF16_LE: "utf-16-le", codecs.BOM_UTF16_BE: "utf-16-be",
                 codecs.BOM_UTF8: "utf-8", b"": "utf-8"}
        self.start = next(mark for mark in marks if data.startswith(mark))
        codec = marks[self.start]
        self.encoding = codec, "surrogateescape" if codec == "utf-8" else "strict"
        try:
            text = data[len(self.start):].decode(*self.encoding)
        except UnicodeDecodeError:
            sys.exit("its UTF-16 text is damaged; export it again")
        self.separator, self.rows, self.sheet = read_sheet(text)
        check(self.sheet, self.rows)
        if self.sheet.column == len(self.sheet.heading.cells):
            self.add_column(REQUEST["column"] or REQUEST["names"][0])

    def add_column(self, title: str) -> int:
        column = len(self.sheet.heading.cells)
        self.sheet.heading.put(column, title, self.separator)
        for student in self.sheet.students:
            student.row.put(column, "", self.separator)
        return column

    def cells(self) -> dict[str, dict[str, str]]:
        """Returns the cells by the student's id and the column's title, where both are unique."""
        titles = self.sheet.heading.texts()
        columns = [at for at, title in enumerate(titles) if titles.count(title) == 1]
        out: dict[str, dict[str, str]] = {}
        for each in self.sheet.students:
            key = each.id.lstrip("0")  # as a spreadsheet saves it
            out[key] = {} if key in out else {titles[at]: each.row.get(at) for at in columns}
        return out

    def save(self, path: str) -> None:
        text = "".join(self.separator.join(row.cells) + row.end for row in self.rows)
        Path(path).write_bytes(self.start + text.encode(*self.encoding))


def column_counts(rows: list[Row]) -> tuple[int, int]:
    """Returns the width of the heading with an id or a login, or else 0, and the median width."""
    headings = [row for row in rows[:MOST_TITLE_LINES] if row.matching(IDS, LOGINS)]
    widths = sorted(len(row.cells) for row in rows if any(row.cells)) or [0]
    return len(headings[0].cells) if headings else 0, widths[(len(widths) - 1) // 2]


def choose_separator(text: str) -> str:
    """Takes the one that gives the most columns. In a tie, the commas are part of the cells."""
    counts = {separator: column_counts(split_rows(text, separator)) for separator in "\t;,"}
    best = max(counts, key=lambda separator: counts[separator])
    return best if max(counts[best]) > 1 else ","


def read_sheet(text: str) -> tuple[str, list[Row], Sheet]:
    separator = choose_separator(text)
    rows = split_rows(text, separator)
    for system in (canvas, moodle, roster):
        for at, heading in enumerate(rows[:MOST_TITLE_LINES]):
            if sheet := system(heading, rows[at + 1:]):
                return separator, rows, sheet
    sys.exit("it is not a CSV file of Canvas's gradebook or Moodle's grading worksheet (enable "
             '"Offline grading worksheet" in the assignment), and has no column "id", "login", '
             '"username" or "email"')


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


def describe_roster(sheet: Sheet) -> dict[str, Any]:
    keys = sheet.heading.matching(IDS, LOGINS, "emailadresse")
    names = sheet.heading.matching("(first|last|full|student)?name|student")
    return {"system": sheet.system, "students": [
        {"name": each.name, "id": each.id, "keys": [each.row.get(at) for at in keys],
         "full_name": each.name if sheet.system else " ".join(map(each.row.get, names)),
         "teams": [each.row.get(at) for at in sheet.teams]} for each in sheet.students]}


def is_same_cell(one: str, other: str) -> bool:
    return one == other or number(one) is not None and number(one) == number(other)


def copy_typed_cells(export: Export) -> list[str]:
    """Copies the marks that the teacher changed, and the text in cells that were empty.

    Other differences may be a spreadsheet's. Returns the lines for review.
    """
    earlier, computed = Path("earlier-filled"), Path("earlier-computed")
    if not earlier.exists() or earlier.read_bytes() == computed.read_bytes():
        return []
    try:
        typed, untyped = Export(earlier.name).cells(), Export(computed.name).cells()
    except SystemExit:
        return ["the earlier gradebook.csv has another form now, so your changes were not copied"]
    sheet, review = export.sheet, []
    columns = {title: at for at, title in enumerate(sheet.heading.texts())}
    students = {each.id.lstrip("0"): each for each in sheet.students}
    for key, cells in typed.items():
        for title, text in cells.items():
            old, column = untyped.get(key, {}).get(title, ""), columns.get(title)
            if not text or is_same_cell(text, old) or old not in EMPTY and column != sheet.column:
                continue
            if key not in students:
                if text.lstrip("0") != key:
                    review.append(f'the export has no student {key}, for whom you typed "{text}"')
                continue
            if column is None:
                column = columns[title] = export.add_column(title)
            now = students[key].row.get(column)
            if now in EMPTY or is_same_cell(now, old):
                students[key].row.put(column, text, export.separator)
            elif not is_same_cell(now, text):
                review.append(f'{students[key].name} has "{now}" in the export, but you typed '
                              f'"{text}"')
    return review


def fill(export: Export, submissions: list[dict[str, str]]) -> dict[str, Any]:
    sheet, filled, review = export.sheet, 0, []
    if not any(each["owners"] or each["doubt"] for each in submissions):
        sys.exit("none of its students has a submission; download both for the same assignment. "
                 "Canvas's names must not be anonymous, Moodle's must agree in both, and other "
                 "names must contain an id or a login")
    owned: list[list[dict[str, str]]] = [[] for _ in sheet.students]
    for each in submissions:
        for owner in each["owners"].split():
            owned[int(owner)].append(each)
    for student, found in zip(sheet.students, owned):
        before = student.row.get(sheet.column)
        if len(found) > 1:
            review.append(f"{student.name} has several submissions: "
                          + ", ".join(each["name"] for each in found))
        if len(found) != 1 or not found[0]["score"]:
            continue
        mark = Decimal(found[0]["score"]) * (number(student.most) or 0) / Decimal(REQUEST["most"])
        mark = mark.quantize(Decimal("0.01"), ROUND_HALF_UP)
        text = str(mark).replace(".", "," if re.search(r",\d+$", student.most) else ".")
        if before in EMPTY:
            student.row.put(sheet.column, text, export.separator)
        elif number(before) != mark:
            review.append(f'{student.name} keeps "{before}" in the gradebook, but scored {text}')
            continue
        filled += 1
    review += [f"{each['name']} {each['doubt'] or 'is not in the gradebook'}"
               for each in submissions if not each["owners"]]
    most = number(sheet.students[0].most) or 0
    return {"column": sheet.heading.get(sheet.column), "filled": filled,
            "max_score": int(most) if most % 1 == 0 else float(most), "review": review,
            "missing": [student.name for student, found in zip(sheet.students, owned) if not found]}


def main() -> None:
    export = Export("export")
    if not Path("rows.json").exists():
        Path("roster.json").write_text(json.dumps(describe_roster(export.sheet)))
        return
    submissions = json.loads(Path("rows.json").read_bytes())
    fill(export, submissions)
    export.save("computed")
    export = Export("export")
    conflicts = copy_typed_cells(export)
    report = fill(export, submissions)
    report["review"] += conflicts
    export.save("filled")
    print(json.dumps(report))


main()
