"""The driver's checks of the placement rules. Each function yields the violations that it finds."""
from __future__ import annotations

from collections import Counter

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Iterator

    Violations = Iterator[tuple[str, str]]  # each has a key or a member, and a sentence

LEAST_SHARE, MOST_SHARE = 0.5, 1.6


class Placement:
    """One server's lists of replicas, by key."""

    def __init__(self, server: str, members: list[str], count: int,
                 lists: dict[str, list[str]]) -> None:
        self.server, self.members, self.count, self.lists = server, members, count, lists

    def describe(self, key: str) -> str:
        return (f"Ring([{' '.join(self.members)}]).replicas({key}, {self.count})"
                f" is [{' '.join(self.lists[key])}] on {self.server}")


def invalid_lists(placement: Placement) -> Violations:
    members = set(placement.members)
    length = min(placement.count, len(members))
    for key, replicas in placement.lists.items():
        if not len(replicas) == len(members.intersection(replicas)) == length:
            yield key, (f"{placement.describe(key)}, which is not a list of {length} different"
                        " members")


def imbalances(placement: Placement) -> Violations:
    keys, members = len(placement.lists), placement.members
    for place, column in zip(("first", "second", "third"), zip(*placement.lists.values())):
        load = Counter(column)
        for member in members:
            share = load[member] * len(members) / keys
            if not LEAST_SHARE <= share <= MOST_SHARE:
                yield member, (f"among [{' '.join(members)}], {member} is {place} for"
                               f" {load[member]} of {keys} keys, which is {share:.0%} of an equal"
                               " share")


def differences(first: Placement, second: Placement) -> Violations:
    """Compares the order of the members that both placements have."""
    common = set(first.members) & set(second.members)
    for key in first.lists:
        one = [member for member in first.lists[key] if member in common]
        other = [member for member in second.lists[key] if member in common]
        if one[:len(other)] != other[:len(one)]:
            yield key, f"{first.describe(key)}, but {second.describe(key)}"
