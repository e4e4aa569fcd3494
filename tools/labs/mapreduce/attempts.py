"""The driver's record of all attempts, from which it checks rules 4 and 5 of README.md."""
from __future__ import annotations

import time

# A correct coordinator may act on information of this age, in seconds.
NEWS_DELAY = 1.0
NORMAL_SECONDS = (0.1, 0.3)


class Attempt:
    def __init__(self, task: str, number: int, worker: str, seconds: float) -> None:
        self.task, self.number, self.worker = task, number, worker
        self.start = time.monotonic()
        self.end = self.start + seconds
        self.straggles = seconds > NORMAL_SECONDS[1]
        self.succeeded = self.failed = False
        self.lost = False  # to a crash or an eviction
        self.fetched = False
        self.surplus = False  # its job ended without it, so the coordinator may discard it

    def counts(self) -> bool:
        return not (self.failed or self.lost or self.surplus)

    def is_old_success(self) -> bool:
        return self.succeeded and time.monotonic() > self.end + NEWS_DELAY


def may_seem_lost(attempts: list[Attempt]) -> bool:
    """A backup can leave two copies of a partition, and a coordinator may track only one."""
    return (any(each.straggles for each in attempts)
            and any(each.succeeded and each.lost for each in attempts))


def has_known_result(attempts: list[Attempt]) -> bool:
    """Returns whether the coordinator must know that the task of these attempts is done."""
    return not may_seem_lost(attempts) and any(
        each.counts() and each.is_old_success() for each in attempts)


def may_repeat(attempts: list[Attempt]) -> bool:
    """Returns whether the coordinator can have a reason to add to these attempts of a task."""
    if not attempts or not attempts[-1].counts() or may_seem_lost(attempts):
        return True
    return attempts[-1].straggles and time.monotonic() > attempts[-1].start + NEWS_DELAY
