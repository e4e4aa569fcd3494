#!/usr/bin/env python3
"""Three-phase commit. See README.md."""
from database import Database
from ordain_lab import Message


class Site(Database):
    """Calls `self.decide(txn, outcome)` for each transaction."""

    def start(self) -> None:
        """Runs at every start and restart. Loads what this site has saved."""

    def on_begin(self, message: Message) -> None:
        """Votes, and sets this site's timer."""

    def on_vote(self, message: Message) -> None:
        """Counts a vote at the coordinator."""

    def on_precommit(self, message: Message) -> None:
        """Makes this site committable, if it may still follow the sender."""

    def on_ack(self, message: Message) -> None:
        """Counts an acknowledgement at the coordinator."""

    def on_decision(self, message: Message) -> None:
        """Adopts another site's decision."""

    def on_state_request(self, message: Message) -> None:
        """Tells a new coordinator this site's state."""

    def on_state(self, message: Message) -> None:
        """Collects a state at the new coordinator."""

    def on_recover(self, message: Message) -> None:
        """Finds out the outcome after a restart. Add the messages that you need."""


if __name__ == "__main__":
    Site().run()
