#!/usr/bin/env python3
"""A solution in which participants never ask: the coordinator logs each transaction, and repeats
its prepare or decision until it is answered. Reads share locks, and the timers are short."""
from ordain_lab import ABORTED, Node

RETRY_INTERVAL = 0.1
VOTE_TIMEOUT = 0.15


class Site(Node):
    def start(self):
        self.begun, self.open = self.load("coordinator", [0, {}])
        self.lists, self.prepared, self.finished = self.load("participant", [{}, {}, []])
        self.requests = {}  # of the transactions that are collecting votes
        for txn in self.prepared:
            self.report("prepared", {"txn": txn, "vote": "yes"})
        for txn, record in self.open.items():
            self.decide(txn, record["outcome"] or "abort")

    def owner(self, key):
        return self.node_ids[key % len(self.node_ids)]

    # The coordinator

    def on_txn(self, message):
        self.begun += 1
        txn = f"{self.id}.{self.begun}"
        nodes = sorted({self.owner(key) for _, key, _ in message["txn"]})
        self.open[txn] = {"participants": nodes, "awaited": list(nodes), "outcome": None}
        self.requests[txn] = message
        self.save("coordinator", [self.begun, self.open])
        self.report("began", {"txn": txn, "participants": nodes})
        self.set_timer("votes " + txn, VOTE_TIMEOUT, lambda: self.decide(txn, "abort"))
        self.transmit(txn)

    def transmit(self, txn):
        record = self.open[txn]
        for node in record["awaited"]:
            if record["outcome"]:
                self.send(node, "decision", {"txn": txn, "outcome": record["outcome"]})
            else:
                steps = [[place, *step] for place, step in enumerate(self.requests[txn]["txn"])
                         if self.owner(step[1]) == node]
                self.send(node, "prepare", {"txn": txn, "steps": steps})
        self.set_timer(txn, RETRY_INTERVAL, lambda: self.transmit(txn))

    def is_last_reply(self, message):
        record = self.open[message["txn"]]
        record["awaited"] = [node for node in record["awaited"] if node != message.src]
        return not record["awaited"]

    def on_vote(self, message):
        txn = message["txn"]
        if txn not in self.requests:
            return
        for place, items in message["reads"]:
            self.requests[txn]["txn"][place][2] = items
        if message["vote"] == "no" or self.is_last_reply(message):
            self.decide(txn, "commit" if message["vote"] == "yes" else "abort")

    def decide(self, txn, outcome):
        self.cancel_timer("votes " + txn)
        self.open[txn].update(outcome=outcome, awaited=self.open[txn]["participants"])
        self.save("coordinator", [self.begun, self.open])
        self.report("decided", {"txn": txn, "outcome": outcome})
        self.transmit(txn)
        request = self.requests.pop(txn, None)
        if request and outcome == "commit":
            self.reply(request, "txn_ok", {"txn": request["txn"]})
        elif request:
            self.reply_error(request, ABORTED, "a yes vote is missing")

    def on_acknowledgement(self, message):
        if message["txn"] in self.open and self.is_last_reply(message):
            del self.open[message["txn"]]
            self.cancel_timer(message["txn"])

    # The participant

    def conflicts(self, steps):
        held = [step for part in self.prepared.values() for step in part]
        return any(a[2] == b[2] and "append" in (a[1], b[1]) for a in steps for b in held)

    def on_prepare(self, message):
        txn, steps = message["txn"], message["steps"]
        if txn in self.finished:
            return
        if txn in self.prepared or not self.conflicts(steps):
            self.prepared[txn] = steps
        else:
            self.finished.append(txn)
        self.save("participant", [self.lists, self.prepared, self.finished])
        vote = {"txn": txn, "vote": "yes" if txn in self.prepared else "no"}
        self.report("prepared", vote)
        self.reply(message, "vote", {**vote, "reads": execute(steps, dict(self.lists))})

    def on_decision(self, message):
        txn, outcome = message["txn"], message["outcome"]
        if txn not in self.finished:
            steps = self.prepared.pop(txn, [])
            execute(steps if outcome == "commit" else [], self.lists)
            self.finished.append(txn)
            self.save("participant", [self.lists, self.prepared, self.finished])
            self.report("decided", {"txn": txn, "outcome": outcome})
        self.reply(message, "acknowledgement", {"txn": txn})


def execute(steps, lists):
    """Returns the place and result of each read. Replaces lists instead of changing them."""
    reads = []
    for place, function, key, value in steps:
        if function == "append":
            lists[str(key)] = lists.get(str(key), []) + [value]
        else:
            reads.append([place, lists.get(str(key), [])])
    return reads


if __name__ == "__main__":
    Site().run()
