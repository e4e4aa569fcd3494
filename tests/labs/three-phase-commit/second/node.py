#!/usr/bin/env python3
"""Three-phase commit. Site k takes over after k seconds, and only decisions are saved."""
from database import Database

TIMEOUT = 0.15
ASK = 0.3
OPERATIONAL = ("uncertain", "committable")


class Txn:
    def __init__(self, number, outcome):
        self.id = number
        self.outcome = outcome
        self.state = "unknown"  # until begin or recover
        self.rank = 0
        self.fence = 0  # the rank of the latest coordinator
        self.phase = None  # what this site collects as a coordinator
        self.votes = {}
        self.states = {}
        self.acks = set()
        self.recovering = set()


class Site(Database):
    def start(self):
        self.txns = {}

    def txn(self, message):
        number = message["txn"]
        if number not in self.txns:
            self.txns[number] = Txn(number, self.load(f"outcome{number}"))
        return self.txns[number]

    def tell(self, dest, kind, t, **fields):
        self.send(dest, kind, {"txn": t.id, **fields})

    def broadcast(self, kind, t, **fields):
        for peer in self.peers:
            self.tell(peer, kind, t, **fields)

    def after(self, t, seconds, action):
        self.set_timer(f"txn{t.id}", seconds, lambda: t.outcome or action(t))

    def conclude(self, t, outcome):
        if t.outcome:
            return
        t.outcome = outcome
        self.save(f"outcome{t.id}", outcome)
        self.decide(t.id, outcome)
        if t.phase:
            self.broadcast("decision", t, outcome=outcome)
        t.phase = None

    def commit(self, t):
        self.conclude(t, "commit")

    def abort(self, t):
        self.conclude(t, "abort")

    def on_begin(self, message):
        t = self.txn(message)
        ids = self.node_ids
        t.state = "uncertain"
        t.rank = (ids.index(self.id) - ids.index(message["coordinator"])) % len(ids)
        if t.rank == 0:
            t.phase = "votes"
            t.votes[self.id] = message["vote"]
            self.after(t, TIMEOUT, self.abort)
            self.count_votes(t)
        else:
            self.tell(message["coordinator"], "vote", t, vote=message["vote"])
            self.after(t, t.rank, self.take_over)
            if message["vote"] == "no":
                self.abort(t)

    def on_vote(self, message):
        t = self.txn(message)
        t.votes[message.src] = message["vote"]
        if t.phase == "votes":
            self.count_votes(t)

    def count_votes(self, t):
        if "no" in t.votes.values():
            self.abort(t)
        elif len(t.votes) == len(self.node_ids):
            self.precommit(t)

    def precommit(self, t):
        t.state, t.phase = "committable", "acks"
        self.broadcast("precommit", t, rank=t.rank)
        self.after(t, TIMEOUT, self.commit)

    def on_precommit(self, message):
        t = self.txn(message)
        if t.outcome or t.state not in OPERATIONAL or message["rank"] < t.fence:
            return
        t.state = "committable"
        self.tell(message.src, "ack", t)

    def on_ack(self, message):
        t = self.txn(message)
        t.acks.add(message.src)
        if t.phase == "acks" and len(t.acks) == len(self.peers):
            self.commit(t)

    def on_decision(self, message):
        self.conclude(self.txn(message), message["outcome"])

    def take_over(self, t):
        t.phase = "states"
        t.fence = max(t.fence, t.rank)
        t.states[self.id] = t.state
        self.broadcast("state_request", t, rank=t.rank)
        self.after(t, TIMEOUT, self.terminate)

    def on_state_request(self, message):
        t = self.txn(message)
        t.fence = max(t.fence, message["rank"])
        self.tell(message.src, "state", t, state=t.outcome or t.state)

    def on_state(self, message):
        t = self.txn(message)
        if message["state"] in ("commit", "abort"):
            self.conclude(t, message["state"])
        elif t.phase == "states" and message["state"] in OPERATIONAL:
            t.states[message.src] = message["state"]

    def terminate(self, t):
        if "committable" in t.states.values():
            self.precommit(t)
        else:
            self.abort(t)

    def on_recover(self, message):
        t = self.txn(message)
        t.state = "recovering"
        if t.outcome:
            self.decide(t.id, t.outcome)
        else:
            self.ask(t)

    def ask(self, t):
        self.broadcast("ask", t)
        self.after(t, ASK, self.ask)

    def on_ask(self, message):
        t = self.txn(message)
        if t.outcome:
            self.tell(message.src, "decision", t, outcome=t.outcome)
        elif t.state == "recovering":
            self.tell(message.src, "recovering", t)

    def on_recovering(self, message):
        # Old answers stay valid: a site that decided while operational never gives one.
        t = self.txn(message)
        t.recovering.add(message.src)
        if len(t.recovering) == len(self.peers):
            self.abort(t)


if __name__ == "__main__":
    Site().run()
