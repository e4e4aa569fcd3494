"""Begins transactions, and checks the rules of README.md that depend on which sites are running.

The invariants in lab.json check the other rules. A scenario's parameters are:

transactions  Their ids count from 1. Each may have a `coordinator` (n0, or "any"), the sites that
              vote `no` (or "any"), `with_next` to overlap the next one, and the sites that the
              scenario must take `down` before any decision.
recovery      Whether restarted sites must decide.
"""
from __future__ import annotations

import random
import time
from functools import partial

from ordain_driver import Driver, ServerMessage

PAUSE = 0.3  # seconds between transactions
LEAST_TIMEOUT = 0.1
RECOVERY_DEADLINE = 2.0


class Transaction:
    def __init__(self, txn: int, coordinator: str, votes: dict[str, str], down: list[str]) -> None:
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
        transactions.down"""

    def start(self) -> None:
        self.running: set[str] = set()
        self.transactions: dict[int, Transaction] = {}
        self.recent: list[Transaction] = []  # those that a restarted site must recover
        self.deadlines: set[str] = set()  # the names of the timers for rule 5

    def begin(self) -> None:
        plans = self.parameters["transactions"][len(self.transactions):]
        if not plans:
            self.report("checked", {})
            return self.finish()
        self.recent = self.recent[-1:]
        for plan in plans:
            coordinator, no = plan.get("coordinator", "n0"), plan.get("no", [])
            if coordinator == "any":
                coordinator = random.choice(self.node_ids)
            if no == "any":
                no = [site for site in self.node_ids if random.random() < 0.1]
            votes = {site: "no" if site in no else "yes" for site in self.node_ids}
            txn = Transaction(len(self.transactions) + 1, coordinator, votes, plan.get("down", []))
            self.transactions[txn.id] = txn
            self.recent.append(txn)
            for site, vote in votes.items():
                self.send(site, "begin", {"txn": txn.id, "coordinator": coordinator, "vote": vote})
            if not plan.get("with_next"):
                break

    def crashed(self, server: str) -> None:
        self.report("site_crashed", {"site": server})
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
        if survivors := txn.operational.intersection(txn.down):
            self.fail("protocol_followed", f"{event}, but {min(survivors)} has not sent the message"
                      " at which this test crashes it")
        elif outcome == "commit":
            if others := (txn.operational & txn.uncertain) - {site}:
                self.fail("three_phases", f"{event} while {min(others)} is operational and has"
                          " received no precommit")
        elif others := txn.operational & txn.committable:
            self.fail("three_phases", f"{event} while {min(others)} is operational and committable")
        elif txn.operational == set(txn.votes) and "no" not in txn.votes.values():
            self.fail("no_needless_abort", f"{event}, but all votes are yes and no site crashed")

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
                        self.fail, "recovers", f"the restarted {site} has not decided transaction"
                        f" {txn.id} within {RECOVERY_DEADLINE:g} s, although {reason}"))
        if finished:
            self.set_timer("begin", PAUSE, self.begin)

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


if __name__ == "__main__":
    Commit().run()
