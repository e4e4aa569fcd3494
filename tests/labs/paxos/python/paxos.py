"""The reference solution of the Paxos lab. It has no leader, and runs both phases for each slot."""
import random

from ordain_lab import Node

RETRY_TIMEOUT = (0.1, 0.3)
STATUS_INTERVAL = 0.3


class Attempt:
    """One ballot of this server's proposer."""

    def __init__(self, ballot, value):
        self.ballot = ballot
        self.value = value
        self.promises = {}  # each acceptor's last accepted [ballot, value]
        self.proposed = False
        self.acceptors = set()


class Paxos(Node):
    def __init__(self):
        super().__init__()
        self.round = 0
        self.attempts = {}  # these four are by slot
        self.promised = {}
        self.accepted = {}
        self.chosen = {}
        self.next_slot = 1  # the first one that is not applied
        self.pending = []
        self.known = self.overdue = 0  # the highest slot in use at each of the last two checks

    def start(self):
        self.round = self.load("round", 0)
        promised, accepted = self.load("acceptor", [[], []])
        self.promised = dict(promised)
        self.accepted = dict(accepted)
        self.send_status()

    def persist(self):
        self.save("acceptor", [list(self.promised.items()), list(self.accepted.items())])

    def broadcast(self, kind, body):
        for node in self.node_ids:
            self.send(node, kind, body)

    def is_majority(self, servers):
        return 2 * len(servers) > len(self.node_ids)

    # The proposer

    def propose(self, slot, value):
        self.round += 1
        self.save("round", self.round)
        ballot = self.round * len(self.node_ids) + self.node_ids.index(self.id)
        self.attempts[slot] = Attempt(ballot, value)
        self.broadcast("prepare", {"slot": slot, "ballot": ballot})
        timeout = random.uniform(*RETRY_TIMEOUT)
        self.set_timer(f"retry {slot}", timeout, lambda: self.propose(slot, value))

    def attempt_of(self, message):
        attempt = self.attempts.get(message["slot"])
        return attempt if attempt and attempt.ballot == message["ballot"] else None

    def on_refusal(self, message):
        self.round = max(self.round, message["promised"] // len(self.node_ids))

    def on_promise(self, message):
        attempt = self.attempt_of(message)
        if not attempt or attempt.proposed:
            return
        attempt.promises[message.src] = message["accepted"]
        if not self.is_majority(attempt.promises):
            return
        prior, value = max(attempt.promises.values())
        if prior:
            attempt.value = value
        attempt.proposed = True
        proposal = {"slot": message["slot"], "ballot": attempt.ballot, "value": attempt.value}
        self.report("proposed", {**proposal, "prior": prior})
        self.broadcast("accept", proposal)

    def on_accepted(self, message):
        slot, attempt = message["slot"], self.attempt_of(message)
        if not attempt:
            return
        attempt.acceptors.add(message.src)
        if self.is_majority(attempt.acceptors):
            self.report("chosen", {"slot": slot, "ballot": attempt.ballot, "value": attempt.value})
            for peer in self.peers:
                self.send(peer, "chosen", {"values": [[slot, attempt.value]]})
            self.learn([[slot, attempt.value]])

    # The acceptor

    def refuses(self, message):
        promised = self.promised.get(message["slot"], 0)
        if message["ballot"] >= promised:
            return False
        self.reply(message, "refusal", {"promised": promised})
        return True

    def on_prepare(self, message):
        slot, ballot = message["slot"], message["ballot"]
        if self.refuses(message):
            return
        last = self.accepted.get(slot, [0, []])
        self.promised[slot] = ballot
        self.persist()
        self.report("promised", {"first": slot, "last": slot, "ballot": ballot, "prior": last[0]})
        self.reply(message, "promise", {"slot": slot, "ballot": ballot, "accepted": last})

    def on_accept(self, message):
        slot, ballot, value = message["slot"], message["ballot"], message["value"]
        if self.refuses(message):
            return
        self.promised[slot] = ballot
        self.accepted[slot] = [ballot, value]
        self.persist()
        self.report("accepted", {"slot": slot, "ballot": ballot, "value": value})
        self.reply(message, "accepted", {"slot": slot, "ballot": ballot})

    # The learner and the log

    def on_chosen(self, message):
        self.learn(message["values"])

    def learn(self, values):
        for slot, value in values:
            if slot not in self.chosen:
                self.chosen[slot] = value
                self.attempts.pop(slot, None)
                self.cancel_timer(f"retry {slot}")
                self.decide(slot, value)
        while self.next_slot in self.chosen:
            value = self.chosen[self.next_slot]
            self.apply(self.next_slot, value)
            self.pending = [command for command in self.pending if command not in value]
            self.next_slot += 1
        self.propose_pending()

    def submit(self, command):
        self.pending.append(command)
        self.propose_pending()

    def propose_pending(self):
        is_abandoned = self.next_slot <= self.overdue
        if (self.pending or is_abandoned) and self.next_slot not in self.attempts:
            self.propose(self.next_slot, list(self.pending))

    def send_status(self):
        self.overdue, self.known = self.known, max([0, *self.accepted, *self.chosen])
        self.propose_pending()
        for peer in self.peers:
            self.send(peer, "status", {"next": self.next_slot})
        self.set_timer("status", STATUS_INTERVAL, self.send_status)

    def on_status(self, message):
        if values := [each for each in self.chosen.items() if each[0] >= message["next"]]:
            self.reply(message, "chosen", {"values": values})
