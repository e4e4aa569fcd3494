#!/usr/bin/env python3
"""The reference solution: presumed abort, exclusive locks, and a no vote on any conflict."""
from ordain_lab import ABORTED, Node

TIMEOUT = 0.2


class Round:
    """A transaction whose coordinator is collecting votes."""

    def __init__(self, request, participants):
        self.request = request
        self.participants = participants
        self.results = {}  # by participant that voted yes: its completed steps


class Site(Node):
    def start(self):
        self.incarnation = self.load("incarnation", 0) + 1
        self.save("incarnation", self.incarnation)
        self.begun = 0
        self.rounds = {}
        self.commits = self.load("commits", [])
        state = self.load("participant", {})
        self.lists = state.get("lists", {})
        self.prepared = state.get("prepared", {})  # by transaction; each locks its steps' keys
        self.outcomes = state.get("outcomes", {})
        for txn in self.prepared:
            self.report("prepared", {"txn": txn, "vote": "yes"})
            self.await_decision(txn)

    def owner(self, key):
        return self.node_ids[key % len(self.node_ids)]

    # The coordinator.

    def on_txn(self, message):
        self.begun += 1
        txn = f"{self.id}.{self.incarnation}.{self.begun}"
        participants = sorted({self.owner(key) for _, key, _ in message["txn"]})
        self.rounds[txn] = Round(message, participants)
        self.report("began", {"txn": txn, "participants": participants})
        for node in participants:
            steps = [step for step in message["txn"] if self.owner(step[1]) == node]
            self.send(node, "prepare", {"txn": txn, "steps": steps})
        self.set_timer("votes " + txn, TIMEOUT, lambda: self.decide(txn, "abort"))

    def on_vote(self, message):
        txn = message["txn"]
        if txn not in self.rounds:
            return
        if message["vote"] == "no":
            self.decide(txn, "abort")
            return
        voting = self.rounds[txn]
        voting.results[message.src] = message["steps"]
        if len(voting.results) == len(voting.participants):
            self.decide(txn, "commit")

    def decide(self, txn, outcome):
        voting = self.rounds.pop(txn)
        self.cancel_timer("votes " + txn)
        if outcome == "commit":
            self.commits.append(txn)
            self.save("commits", self.commits)
        self.report("decided", {"txn": txn, "outcome": outcome})
        for node in voting.participants:
            self.send(node, "decision", {"txn": txn, "outcome": outcome})
        if outcome == "commit":
            steps = [voting.results[self.owner(key)].pop(0) for _, key, _ in voting.request["txn"]]
            self.reply(voting.request, "txn_ok", {"txn": steps})
        else:
            self.reply_error(voting.request, ABORTED, "a participant did not vote yes in time")

    def on_decision_request(self, message):
        txn = message["txn"]
        if txn not in self.rounds:
            outcome = "commit" if txn in self.commits else "abort"
            self.reply(message, "decision", {"txn": txn, "outcome": outcome})

    # The participant.

    def on_prepare(self, message):
        txn, steps = message["txn"], message["steps"]
        if txn in self.prepared or txn in self.outcomes:
            return
        locked = {key for part in self.prepared.values() for _, key, _ in part["steps"]}
        vote = "no" if any(key in locked for _, key, _ in steps) else "yes"
        if vote == "yes":
            self.prepared[txn] = {"coordinator": message.src, "steps": steps}
            self.await_decision(txn)
        else:
            self.outcomes[txn] = "abort"
        completed = execute(steps, dict(self.lists))
        self.persist()
        self.report("prepared", {"txn": txn, "vote": vote})
        self.reply(message, "vote", {"txn": txn, "vote": vote, "steps": completed})

    def await_decision(self, txn):
        def ask():
            self.send(self.prepared[txn]["coordinator"], "decision_request", {"txn": txn})
            self.await_decision(txn)

        self.set_timer("decision " + txn, TIMEOUT, ask)

    def on_decision(self, message):
        self.finish(message["txn"], message["outcome"])

    def finish(self, txn, outcome):
        if txn in self.outcomes:
            return
        self.cancel_timer("decision " + txn)
        part = self.prepared.pop(txn, None)
        if outcome == "commit" and part:
            execute(part["steps"], self.lists)
        self.outcomes[txn] = outcome
        self.persist()
        self.report("decided", {"txn": txn, "outcome": outcome})

    def persist(self):
        state = {"lists": self.lists, "prepared": self.prepared, "outcomes": self.outcomes}
        self.save("participant", state)


def execute(steps, lists):
    """Returns the completed steps. Replaces lists, so that a shallow copy isolates the caller."""
    completed = []
    for function, key, value in steps:
        items = lists.get(str(key), [])
        if function == "append":
            lists[str(key)] = items + [value]
        completed.append([function, key, items if function == "r" else value])
    return completed


if __name__ == "__main__":
    Site().run()
