"""Begins transactions, and checks the rules of README.md that depend on which sites are running.

The invariants in lab.json check the other rules. A scenario's parameters are:

transactions  Their ids count from 1. Each may have:
  coordinator   a site (n0), or "any"
  no            the sites that vote no, or "any"
  with_next     whether the next transaction begins at the same time
  next_after    the milliseconds after which the next one begins, unless a site is down
  down          the sites that the scenario must crash, each with the message that triggers that
companions    Lets a random transaction overlap each single one. It begins after one of these
              delays in milliseconds, unless a site is down. Its id is higher by COMPANION.
recovery      Whether restarted sites must decide.
"""
from __future__ import annotations

import random
import time
from functools import partial

from ordain_driver import Driver, ServerMessage

TYPE_CHECKING = False  # importing `typing` would slow down every run
if TYPE_CHECKING:
    from typing import Any

    from ordain_lab import Message

COMPANION = 100
PAUSE = 0.3  # seconds between transactions
LEAST_TIMEOUT = 0.1
RECOVERY_DEADLINE = 2.0


class Transaction:
    def __init__(self, txn: int, coordinator: str, votes: dict[str, str],
                 down: dict[str, str]) -> None:
        self.id, self.coordinator, self.votes, self.down = txn, coordinator, votes, down
        self.began = time.monotonic()
        self.operational = set(votes)
        self.uncertain = set(votes)  # have neither sent nor received a precommit
        self.committable: set[str] = set()  # have sent one, or received one that they must accept
        self.outcomes: set[str] = set()
        self.ever_decided: set[str] = set()
        self.decided: set[str] = set()  # are running, and have decided since they started


class Commit(Driver):
    parameter_names = """recovery transactions.coordinator transactions.no transactions.with_next
        transactions.next_after transactions.down companions"""

    def start(self) -> None:
        self.running: set[str] = set()
        self.transactions: dict[int, Transaction] = {}
        self.planned = 0  # the number of transactions so far, without companions
        self.recent: list[Transaction] = []  # those that a restarted site must recover
        self.deadlines: set[str] = set()  # the names of the timers for rule 5

    def begin_next(self) -> None:
        self.cancel_timer("companion")
        for txn in self.recent:
            self.check_crashes(txn, txn.down, f"transaction {txn.id} is decided")
        if self.planned == len(self.parameters["transactions"]):
            self.report("checked", {})
            return self.finish()
        self.recent = self.recent[-1:]
        plans = self.begin_together()
        if "next_after" in plans[-1]:
            self.set_timer("companion", plans[-1]["next_after"] / 1000, self.begin_early)
        elif "companions" in self.parameters and len(plans) == 1:
            delay = random.choice(self.parameters["companions"]) / 1000
            self.set_timer("companion", delay, self.begin_companion)

    def begin_together(self) -> list[dict[str, Any]]:
        """Begins the next transactions that `with_next` joins. Returns their plans."""
        plans = []
        for plan in self.parameters["transactions"][self.planned:]:
            plans.append(plan)
            self.planned += 1
            self.begin(self.planned, plan)
            if not plan.get("with_next"):
                break
        return plans

    def begin_early(self) -> None:
        if len(self.running) == len(self.node_ids):
            self.cancel_timer("begin")
            self.begin_together()

    def begin_companion(self) -> None:
        if len(self.running) == len(self.node_ids):
            self.cancel_timer("begin")
            coordinator = random.choice((self.recent[-1].coordinator, "any"))
            self.begin(COMPANION + self.planned, {"coordinator": coordinator, "no": "any"})

    def begin(self, number: int, plan: dict[str, Any]) -> None:
        coordinator, no = plan.get("coordinator", "n0"), plan.get("no", [])
        if coordinator == "any":
            coordinator = random.choice(self.node_ids)
        if no == "any":
            no = [site for site in self.node_ids if random.random() < 0.05]
        votes = {site: "no" if site in no else "yes" for site in self.node_ids}
        self.transactions[number] = Transaction(number, coordinator, votes, plan.get("down", {}))
        self.recent.append(self.transactions[number])
        for site, vote in votes.items():
            self.send(site, "begin", {"txn": number, "coordinator": coordinator, "vote": vote})

    def reject(self, rule: str, txn: Transaction, text: str) -> None:
        self.fail(rule, text, ("txn", txn.id))

    def crashed(self, server: str) -> None:
        self.running.discard(server)
        for txn in self.transactions.values():
            txn.operational.discard(server)
            txn.decided.discard(server)
        for name in [*self.deadlines, "begin"]:
            self.cancel_timer(name)
        self.deadlines.clear()
        self.review()

    def on_started(self, message: ServerMessage) -> None:
        self.running.add(message.src)
        if self.parameters["recovery"]:
            for txn in self.recent:
                self.send(message.src, "recover", {"txn": txn.id, "coordinator": txn.coordinator})
        self.review()

    def transaction_of(self, message: ServerMessage) -> Transaction | None:
        txn = self.transactions.get(message.field("txn", int))
        if txn is None:
            self.fail("well_formed", f"transaction {message['txn']} has not begun")
        return txn

    def on_got_precommit(self, message: ServerMessage) -> None:
        if txn := self.transaction_of(message):
            sender = message.field("sender", str)
            txn.uncertain -= {sender, message.src}
            if sender in txn.operational or time.monotonic() < txn.began + LEAST_TIMEOUT:
                txn.committable |= {sender, message.src}

    def on_got_decision(self, message: ServerMessage) -> None:
        if txn := self.transaction_of(message):
            sender = message.field("sender", str)
            if sender != message.src:
                self.record(txn, sender, message.field("outcome", str))

    def on_decided(self, message: ServerMessage) -> None:
        if txn := self.transaction_of(message):
            self.record(txn, message.src, message.field("outcome", str))
            if message.src in self.running - txn.decided:
                txn.decided.add(message.src)
                self.cancel_timer(f"{txn.id} {message.src}")
                self.review()

    def record(self, txn: Transaction, site: str, outcome: str) -> None:
        if not txn.outcomes:
            self.check_first_decision(txn, site, outcome)
        elif outcome not in txn.outcomes:
            self.report("split", {"txn": txn.id})
        txn.outcomes.add(outcome)
        txn.ever_decided.add(site)

    def check_first_decision(self, txn: Transaction, site: str, outcome: str) -> None:
        event = f"{site} decides to {outcome} transaction {txn.id}"
        is_unanimous = "no" not in txn.votes.values()
        if outcome == "commit":
            if others := (txn.operational & txn.uncertain) - {site}:
                self.reject("three_phases", txn, f"{event} while {min(others)} is operational and"
                            " has received no precommit")
        elif others := txn.operational & txn.committable:
            self.reject("three_phases", txn,
                        f"{event} while {min(others)} is operational and committable")
        elif txn.operational == set(txn.votes) and is_unanimous:
            self.reject("no_needless_abort", txn,
                        f"{event}, but all votes are yes and no site crashed")
        if is_unanimous:
            self.check_crashes(txn, {each: message for each, message in txn.down.items()
                                     if not message.startswith("decision")}, event)

    def check_crashes(self, txn: Transaction, down: dict[str, str], event: str) -> None:
        for site, message in down.items():
            if site in txn.operational:
                return self.reject("protocol_followed", txn, f"{event}, but there was no {message}."
                                   f" This test crashes {site} at that message")

    def review(self) -> None:
        """Starts the deadlines of rule 5, and the next transaction if all others are decided."""
        finished = len(self.running) == len(self.node_ids)
        for txn in self.recent:
            obliged = self.running if self.parameters["recovery"] else txn.operational
            for site in sorted(obliged - txn.decided):
                finished = False
                name = f"{txn.id} {site}"
                if name not in self.deadlines and (reason := self.why_unblocked(txn, site)):
                    self.deadlines.add(name)
                    self.set_timer(name, RECOVERY_DEADLINE, partial(
                        self.reject, "recovers", txn, f"the restarted {site} has not decided"
                        f" transaction {txn.id} within {RECOVERY_DEADLINE:g} s, although {reason}"))
        if finished:
            self.set_timer("begin", PAUSE, self.begin_next)

    def why_unblocked(self, txn: Transaction, site: str) -> str | None:
        """Returns the reason why rule 5 applies to an undecided site, if it does."""
        if site in txn.operational:
            return None
        if site in txn.ever_decided:
            return "it had applied or sent the decision before its crash"
        if txn.decided:
            return f"{min(txn.decided)} is running and has decided"
        if not txn.operational and len(self.running) == len(self.node_ids):
            return "all sites have restarted"
        return None


class WithStories(Commit):
    """Without the parameter `transactions`, a story's actions begin the transactions."""

    def start(self) -> None:
        super().start()
        self.queued: list[Message] = []  # a transaction begins only while all sites are running
        self.actions: dict[int, Message] = {}  # of the undecided transactions
        self.has_faults = True

    def action_transaction(self, action: Message) -> None:
        self.queued.append(action)
        self.review()

    def healed(self) -> None:
        self.has_faults = False
        if "transactions" not in self.parameters:
            self.review()

    def begin_next(self) -> None:
        if "transactions" in self.parameters:
            super().begin_next()
        elif not self.has_faults:
            self.finish()

    def review(self) -> None:
        while self.queued and len(self.running) == len(self.node_ids):
            self.cancel_timer("begin")
            self.planned += 1
            action = self.actions[self.planned] = self.queued.pop(0)
            self.begin(self.planned, {"coordinator": action["to"], "no": [action.body.get("no")]})
        super().review()

    def record(self, txn: Transaction, site: str, outcome: str) -> None:
        super().record(txn, site, outcome)
        if action := self.actions.pop(txn.id, None):
            self.answer(action, "committed" if outcome == "commit" else "aborted")


if __name__ == "__main__":
    WithStories().run()
