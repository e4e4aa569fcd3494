"""Finds the owner of each entry of `entries.json` in `roster.json`, and prints a Match for each.

An entry belongs to the one student or team whose id or login is in its name, as whole words. If the
name is Canvas's or Moodle's, only the part for the user counts. Any other entry has no owner.
"""
from __future__ import annotations

import json
import re
import unicodedata
from collections import Counter, defaultdict
from pathlib import Path
from typing import Any, NamedTuple, Tuple

Words = Tuple[str, ...]
Owners = Tuple[int, ...]  # one student of the roster, or the members of a team
REQUEST, ROSTER, ENTRIES = (json.loads(Path(f"{name}.json").read_bytes())
                            for name in ("request", "roster", "entries"))
STUDENTS: list[dict[str, Any]] = ROSTER["students"]
WORD = r"[^\W_]+"
NUMBER = r"\d{4,}"
# The words that are no part of a login.
LABEL = (r"(lab|hw|pa|mp|homework|assignment|project|submission|solution|attempt|try|late|final"
         r"|fixed|new|old|backup|v)?\d*")
DATE = r"(?<!\d)20\d\d([-_.])(0\d|1[012])\1[0-3]\d([-_. T]+\d\d([-_.:]\d\d){1,2})?(?!\d)"


class Match(NamedTuple):
    owners: str = ""
    id: str = ""
    doubt: str = ""
    reading: int | None = None


class Hit(NamedTuple):
    """An id or a login among the words of a name."""
    start: int
    end: int
    owners: Owners
    key: str


def folded(text: str) -> str:
    """Removes the differences between a name in a table and in a file name."""
    return re.sub(r"""[&<>"`|':\\/\u0300-\u036f]""", "",
                  unicodedata.normalize("NFKD", text)).casefold()


def words(text: str) -> Words:
    return tuple(re.findall(WORD, folded(text)))


def has_name(owners: Owners, text: str) -> bool:
    """Canvas writes the words of a name without spaces."""
    name, found = words(STUDENTS[owners[0]]["full_name"]), words(text)
    return bool(name) and (set(name) <= set(found) or "".join(found) in (
        "".join(name[at:] + name[:at]) for at in range(len(name))))


def known_words(owners: Owners) -> Words:
    return words(" ".join([*REQUEST["names"], *REQUEST["files"], STUDENTS[owners[0]]["full_name"]]))


def decide(found: dict[Owners, str], reading: int | None = None) -> Match:
    if len(found) > 1:
        names = [STUDENTS[owners[0]]["name"] for owners in list(found)[:5]]
        return Match(doubt=f"may belong to {' or '.join(names)}; rename it")
    return next((Match(" ".join(map(str, owners)), key, "", reading)
                 for owners, key in found.items()), Match())


class Roster:
    def __init__(self) -> None:
        self.keys: dict[Words, dict[Owners, str]] = defaultdict(dict)
        self.users: dict[str, dict[Owners, str]] = defaultdict(dict)  # by the system's own id
        people, teams = defaultdict(list), defaultdict(list)
        for at, student in enumerate(STUDENTS):
            people[(student["id"], student["full_name"], *student["keys"])].append(at)
            for team in set(student["teams"]):
                teams[team].append(at)
        for (user, _, *keys), rows in people.items():
            user = re.sub(r"\D", "", user) if ROSTER["system"] == "Moodle" else user
            self.users[user][tuple(rows)] = user
            for key in [user, *keys, *(key.split("@")[0] for key in keys)]:
                self.keys[words(key)].setdefault(tuple(rows), key)
        # Moodle lists groups even if each student submits alone.
        self.teams = defaultdict(dict) if ROSTER["system"] == "Moodle" else self.keys
        for team, rows in teams.items():
            if words(team):
                self.teams[words(team)][tuple(rows)] = team
        self.keys.pop((), None)
        self.sizes = sorted({len(key) for key in self.keys})
        self.joiners = {"-", "."} | {"_" for found in self.keys.values()
                                     for key in found.values() if "_" in key}

    def hits(self, name: Words) -> list[Hit]:
        # A spreadsheet removes the leading zeros of the roster's numbers.
        name = tuple(word.lstrip("0") if re.fullmatch(NUMBER, word) and (word,) not in self.keys
                     else word for word in name)
        return [Hit(at, at + size, owners, key)
                for size in self.sizes for at in range(len(name) - size + 1)
                for owners, key in self.keys.get(name[at:at + size], {}).items()]

    def by_moodle(self, reading: dict[str, Any]) -> Match:
        """Groups and other assignments have numbers too, so the name must also agree."""
        name = words(reading["student"])
        if name in self.teams:
            return decide(self.teams[name], 0)
        return decide({owners: key for owners, key in self.users[reading["id"]].items()
                       if has_name(owners, reading["student"])
                       or set(words(re.sub(r"\d", "", STUDENTS[owners[0]]["id"])) or [""])
                       <= set(name)}, 0)

    def users_of(self, reading: dict[str, Any]) -> dict[Owners, str]:
        user = reading["id"]
        return self.users[user] if ROSTER["system"] == "Canvas" else self.keys.get((user,), {})

    def by_name_and_id(self, readings: list[dict[str, Any]]) -> Match | None:
        return next((decide(self.users_of(each), at) for at, each in enumerate(readings)
                     if any(has_name(owners, each["student"]) for owners in self.users_of(each))),
                    None)

    def by_canvas(self, readings: list[dict[str, Any]], is_certain: bool) -> Match | None:
        """Returns None if the name may only look like Canvas's, as lab_3_20241001_node.py does."""
        likely = {at: self.users_of(each) for at, each in enumerate(readings)
                  if each["likely"] and self.users_of(each)}
        upload, is_canvas = readings[0]["upload"], ROSTER["system"] == "Canvas"
        if (upload,) in self.keys and not (is_canvas and self.users[upload]):
            return Match() if is_certain else None
        if not likely and not is_canvas:
            return None
        return decide({owners: key for found in likely.values() for owners, key in found.items()},
                      min(likely, default=None))


class Name:
    def __init__(self, entry: dict[str, Any], roster: Roster) -> None:
        self.entry = entry
        text = re.sub(DATE, "+", entry["stem"])
        self.words = words(text)
        self.gaps = re.split(WORD, folded(text))  # the text before each word, and after the last
        self.hits = roster.hits(self.words)
        self.is_lab_file = False
        for file in REQUEST["files"]:  # ann_node.py is not the work of the login "node"
            end = words(Path(file).stem)
            if self.words[-len(end):] == end:
                self.is_lab_file = True
                self.hits = [hit for hit in self.hits if hit.start < len(self.words) - len(end)]

    def neighbours(self, hit: Hit) -> set[str]:
        """Returns the words beside the hit that could form a longer login with it."""
        known = known_words(hit.owners)
        return {self.words[at] for at, gap in ((hit.start - 1, hit.start), (hit.end, hit.end))
                if 0 <= at < len(self.words) and self.gaps[gap] in ("_", "-", ".", " ")
                and self.words[at] not in known and not re.fullmatch(LABEL, self.words[at])}


class Neighbours:
    """Decides whether li_wei.py is li's, or may be from a student whom the roster lacks.

    It is li's if most of the class has the word "wei" too, or if li_node.py shows that "li_" is a
    prefix of file names.
    """

    def __init__(self, names: list[Name]) -> None:
        users: dict[str, set[Owners]] = defaultdict(set)
        uses: Counter[str] = Counter()
        self.lab_files: dict[Owners, list[set[str]]] = defaultdict(list)  # their neighbours
        for name in names:
            uses.update({word for hit in name.hits for word in name.neighbours(hit)})
            for hit in name.hits:
                for word in name.neighbours(hit):
                    users[word].add(hit.owners)
                if name.is_lab_file:
                    self.lab_files[hit.owners].append(name.neighbours(hit))
        self.usual = {word for word, owners in users.items()
                      if len(owners) > 1 and 2 * uses[word] > len(names)}

    def may_be_longer(self, name: Name, hit: Hit) -> bool:
        unknown = name.neighbours(hit) - self.usual
        if not unknown or re.search(r"\d", hit.key):
            return False
        files = self.lab_files[hit.owners]
        is_further_file = (unknown <= set(name.words[hit.end:])
                           and any(each <= self.usual for each in files)
                           and not any(each & unknown for each in files))
        return not is_further_file


class Pattern:
    """The words that most names have before and after their id, such as the assignment's title."""

    def __init__(self, names: list[Name]) -> None:
        work = [name for name in names if name.hits and name.entry["is_work"]]
        self.before, self.students = self.usual([
            [(name.words[:hit.start], hit.owners) for hit in name.hits] for name in work])
        self.after, ends = self.usual([
            [(name.words[hit.end:], hit.owners) for hit in name.hits] for name in work])
        self.is_regular = bool(self.students and ends)
        numbers = {hit.key for name in work for hit in name.hits if re.fullmatch(NUMBER, hit.key)}
        self.has_numbers = len(numbers) > 1 and len(work) < 2 * sum(
            any(hit.key in numbers for hit in name.hits) for name in work)
        gap, _ = self.usual([[((name.gaps[hit.end],), hit.owners) for hit in name.hits
                              if name.words[:hit.start] == self.before] for name in work])
        self.gap = "".join(gap)  # the usual text after the id
        self.is_alone = len(work) == 1
        self.neighbours = Neighbours(work)

    @staticmethod
    def usual(names: list[list[tuple[Words, Owners]]]) -> tuple[Words, int]:
        """Returns the words that the most students have, if half of the names have them."""
        students = Counter(text for text, _ in {each for name in names for each in name})
        uses = Counter(text for name in names for text in dict(name))
        best = min((text for text in uses if 2 * uses[text] >= len(names)),
                   key=lambda text: (-students[text], len(text), text), default=None)
        return ((), 0) if best is None else (best, students[best])

    def match(self, name: Name, roster: Roster) -> Match:
        start, end = len(self.before), len(name.words) - len(self.after)
        has_start, has_end = name.words[:start] == self.before, name.words[end:] == self.after
        hits = [hit for hit in name.hits if self.students < 2
                or not (has_start and hit.start < start or has_end and hit.end > end)]
        # "mary-ann" hides "ann". A short number may count labs or attempts.
        hits = [hit for hit in hits if not any(
            other.start <= hit.start and hit.end <= other.end and other[:2] != hit[:2]
            for other in hits)]
        hits = [hit for hit in hits if not re.fullmatch(r"\d\d?", hit.key) or len(name.words) == 1
                or has_start and hit.start == start and self.students > 1
                or has_name(hit.owners, " ".join(name.words[:hit.start] + name.words[hit.end:]))
                or name.entry["readings"] and self.is_alone
                and name.entry["readings"][0]["id"] == hit.key and len(hits) == 1]
        # Beside a student number, "Lee" may be a name instead of a login.
        if self.has_numbers and any(re.fullmatch(NUMBER, word) for word in name.words):
            numbered = [hit for hit in hits if hit.key.isdigit()]
            hits = numbered and [hit for hit in hits if hit in numbered or not set(words(hit.key))
                                 <= set(words(STUDENTS[numbered[0].owners[0]]["full_name"]))]
        found = {hit.owners: hit.key for hit in hits}
        if len(found) != 1:
            return decide(found)
        hit = hits[0]
        # Among lab-bob and lab-cy, lab-mary-ann may be from a student whom the roster lacks.
        own = known_words(hit.owners)
        left, right = (
            start <= at < (end if has_end else len(name.words))
            and name.gaps[gap] in roster.joiners and name.words[at] not in own
            for at, gap in ((hit.start - 1, hit.start), (hit.end, hit.end)))
        is_usual = self.is_regular and has_end and name.entry["is_work"]
        is_longer = (left and (is_usual or self.students > 1)
                     or right and (is_usual or self.gap not in ("", name.gaps[hit.end])))
        longer = Match(doubt=f'may belong to "{hit.key}", or to a longer login; rename it')
        if is_longer and has_start and len(hits) == 1 and not hit.key.isdigit():
            return longer
        # Among hw_ann and hw_bob, hw_zed_with_cy has an unknown login in the usual place.
        first = name.words[start] if has_start and hit.start > start else ""
        if (self.students > 1 and not hit.key.isdigit() and first not in own
                and not re.fullmatch(LABEL, first)):
            return Match(doubt=f'may belong to "{hit.key}", or to "{first}"; rename it')
        if all(self.neighbours.may_be_longer(name, each) for each in hits):
            return longer
        return decide(found, next((at for at, each in enumerate(name.entry["readings"])
                                   if each["likely"] and (each["id"] == hit.key or hit.end
                                                          <= len(words(each["student"])))), None))


def main() -> None:
    roster = Roster()
    best = [each for entry in ENTRIES for each in entry["readings"][:1] if each["likely"]]
    is_download = all(len({folded(each[part] or each["id"]) for each in best}) > 1
                      for part in ("student", "id"))
    is_certain = ROSTER["system"] == "Canvas" and any(
        roster.by_name_and_id(entry["readings"]) for entry in ENTRIES)
    matches: list[Match | None] = []
    for entry in ENTRIES:
        readings, login = entry["readings"], entry["login"]
        if readings and readings[0]["system"] == "Moodle":
            matches.append(roster.by_moodle(readings[0]))
        elif readings and not readings[0]["student"]:  # anonymous
            matches.append(Match())
        elif readings:
            matches.append(roster.by_name_and_id(readings)
                           or (roster.by_canvas(readings, is_certain) if is_download else None))
        elif login:
            matches.append(decide(roster.keys.get(words(login), {})
                                  or roster.keys.get(words(entry["stem"]), {})))
        else:
            matches.append(None)
    names = {at: Name(entry, roster) for at, entry in enumerate(ENTRIES) if matches[at] is None}
    pattern = Pattern(list(names.values()))
    print(json.dumps([match or pattern.match(names[at], roster)
                      for at, match in enumerate(matches)]))


main()
