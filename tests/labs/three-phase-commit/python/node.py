#!/usr/bin/env python3
"""The reference solution, with the longest timeouts that the handout allows."""
from database import Database

TIMEOUT = 0.2
TURN = 1.0
INQUIRY = 0.5


class Transaction:
    """The state of an operational site."""

    def __init__(self, order):
        self.order = order  # of the coordinators
        self.leader = 0  # the place of the latest one
        self.state = "uncertain"
        self.awaited = None  # the type of message that this site collects as coordinator
        self.answers = {}
        self.conclude = None


class Site(Database):
    def start(self):
        self.outcomes = dict(self.load("outcomes", []))
        self.open = {}
        self.recovering = {}  # for each transaction, the other sites that have said so too

    def broadcast(self, kind, txn, **fields):
        for peer in self.peers:
            self.send(peer, kind, {"txn": txn, **fields})

    def learn(self, txn, outcome):
        if txn not in self.outcomes:
            self.outcomes[txn] = outcome
            self.save("outcomes", list(self.outcomes.items()))
            self.decide(txn, outcome)
            self.open.pop(txn, None)
            self.recovering.pop(txn, None)
            self.cancel_timer(str(txn))

    def announce(self, txn, outcome):
        self.learn(txn, outcome)
        self.broadcast("decision", txn, outcome=outcome)

    def state_of(self, txn):
        return self.open[txn].state if txn in self.open else self.outcomes.get(txn, "recovering")

    def on_begin(self, message):
        txn, coordinator, vote = message["txn"], message["coordinator"], message["vote"]
        first = self.node_ids.index(coordinator)
        order = self.node_ids[first:] + self.node_ids[:first]
        self.open[txn] = Transaction(order)
        if coordinator != self.id:
            self.set_timer(str(txn), TURN * order.index(self.id), lambda: self.take_over(txn))
            if vote == "no":
                self.learn(txn, "abort")
            self.send(coordinator, "vote", {"txn": txn, "answer": vote})
        elif vote == "no":
            self.announce(txn, "abort")
        else:
            self.collect(txn, "vote", self.count_votes)

    # The coordinator.

    def collect(self, txn, kind, then):
        """Calls `then` with the answers, once all peers have answered or at the timeout."""
        own = self.open[txn]
        own.awaited, own.answers = kind, {}
        own.conclude = lambda: then(txn, list(own.answers.values()))
        self.set_timer(str(txn), TIMEOUT, own.conclude)

    def count_answer(self, message):
        own = self.open.get(message["txn"])
        if own and own.awaited == message.type:
            own.answers[message.src] = message.body.get("answer")
            if len(own.answers) == len(self.peers):
                own.conclude()

    on_vote = on_ack = on_state = count_answer

    def count_votes(self, txn, votes):
        if votes.count("yes") == len(self.peers):
            self.precommit(txn)
        else:
            self.announce(txn, "abort")

    def precommit(self, txn):
        self.open[txn].state = "committable"
        self.broadcast("precommit", txn)
        self.collect(txn, "ack", lambda txn, acks: self.announce(txn, "commit"))

    def take_over(self, txn):
        self.open[txn].leader = self.open[txn].order.index(self.id)
        self.broadcast("state_request", txn)
        self.collect(txn, "state", self.terminate)

    def terminate(self, txn, states):
        states.append(self.open[txn].state)
        if "commit" in states:
            self.announce(txn, "commit")
        elif "abort" in states or "committable" not in states:
            self.announce(txn, "abort")
        else:
            self.precommit(txn)

    # The participant.

    def on_precommit(self, message):
        own = self.open.get(message["txn"])
        if own and own.order.index(message.src) >= own.leader:
            own.state = "committable"
            self.reply(message, "ack", {"txn": message["txn"]})

    def on_state_request(self, message):
        txn = message["txn"]
        if own := self.open.get(txn):
            own.leader = max(own.leader, own.order.index(message.src))
        self.reply(message, "state", {"txn": txn, "answer": self.state_of(txn)})

    def on_decision(self, message):
        self.learn(message["txn"], message["outcome"])

    # Recovery.

    def on_recover(self, message):
        txn = message["txn"]
        if txn in self.outcomes:
            self.decide(txn, self.outcomes[txn])
        else:
            self.recovering[txn] = set()
            self.inquire(txn)

    def inquire(self, txn):
        self.broadcast("inquiry", txn)
        self.set_timer(str(txn), INQUIRY, lambda: self.inquire(txn))

    def on_inquiry(self, message):
        txn = message["txn"]
        if txn in self.outcomes:
            self.reply(message, "decision", {"txn": txn, "outcome": self.outcomes[txn]})
        elif txn not in self.open:
            self.reply(message, "recovering", {"txn": txn})

    def on_recovering(self, message):
        txn = message["txn"]
        if txn in self.recovering:
            self.recovering[txn].add(message.src)
            if len(self.recovering[txn]) == len(self.peers):
                self.learn(txn, "abort")


if __name__ == "__main__":
    Site().run()
