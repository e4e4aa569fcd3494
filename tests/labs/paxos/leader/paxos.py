"""A solution of the Paxos lab with a stable leader, and the shortest timers that the lab allows.

The leader runs phase 1 once for all slots. A follower learns a slot from the leader's next request,
and saves the chosen values.
"""
import random

from ordain_lab import Node

ELECTION_TIMEOUT = (0.1, 0.2)
HEARTBEAT_INTERVAL = 0.05
ALL_SLOTS = 1_000_000_000


class Paxos(Node):
    def start(self):
        self.promised, accepted = self.load("acceptor", [0, []])
        self.accepted = dict(accepted)  # by slot: [ballot, value]
        self.highest = self.promised  # the owner of this ballot is taken for the leader
        self.ballot, self.leads = 0, False  # a follower's ballot is 0
        self.promises, self.proposals, self.votes = {}, {}, {}
        self.assigned = set()  # the commands that have a slot in this ballot
        self.pending = []  # the service's requests as [slot, value]; slot 0 stands for any
        self.chosen, self.next_slot = {}, 1
        self.learn(self.load("chosen", []))
        self.wait()
        self.repeat_requests()

    def is_majority(self, servers):
        return 2 * len(servers) > len(self.node_ids)

    def broadcast(self, kind, body):
        for node in self.node_ids:
            self.send(node, kind, {"ballot": self.ballot, "next": self.next_slot, **body})

    # The service's requests

    def propose(self, slot, value):
        self.pending.append([slot, value])
        self.forward(self.pending[-1:])

    def submit(self, command):
        self.propose(0, [command])

    def forward(self, requests):
        if requests:
            leader = self.node_ids[self.highest % len(self.node_ids)]
            self.send(leader, "forward", {"requests": requests})

    def repeat_requests(self):
        self.forward(self.pending)
        self.set_timer("requests", random.uniform(*ELECTION_TIMEOUT), self.repeat_requests)

    # The leader

    def wait(self):
        self.set_timer("election", random.uniform(*ELECTION_TIMEOUT), self.campaign)

    def observe(self, ballot):
        if ballot > self.highest:
            self.highest, self.ballot, self.leads = ballot, 0, False
            self.wait()

    def on_refusal(self, message):
        self.observe(message["ballot"])

    def campaign(self):
        size = len(self.node_ids)
        self.observe((self.highest // size + 1) * size + self.node_ids.index(self.id))
        self.ballot = self.promised = self.highest
        self.persist()
        self.promises, self.proposals, self.assigned = {}, {}, set()
        self.broadcast("prepare", {})

    def on_promise(self, message):
        if message["ballot"] != self.ballot or self.leads:
            return
        self.promises[message.src] = dict(message["accepted"])
        if not self.is_majority(self.promises):
            return
        self.leads = True
        self.cancel_timer("election")
        named = [slot for promise in self.promises.values() for slot in promise]
        self.last_slot = max([self.next_slot - 1, *named])
        for slot in range(self.next_slot, self.last_slot + 1):
            self.assign(slot, *max(each.get(slot, [0, []]) for each in self.promises.values()))
        self.heartbeat()

    def assign(self, slot, prior, value):
        self.proposals[slot] = value
        self.votes[slot] = set()
        self.assigned.update(value)
        self.report("proposed",
                    {"slot": slot, "ballot": self.ballot, "value": value, "prior": prior})

    def on_forward(self, message):
        for slot, value in message["requests"] if self.leads else []:
            if slot == self.last_slot + 1 or slot == 0 and value[0] not in self.assigned:
                self.last_slot += 1
                self.assign(self.last_slot, 0, value)
                self.broadcast("accept", {"values": [[self.last_slot, value]]})

    def heartbeat(self):
        if self.leads:
            self.broadcast("accept", {"values": list(self.proposals.items())})
            self.set_timer("heartbeat", HEARTBEAT_INTERVAL, self.heartbeat)

    def on_accepted(self, message):
        if message["ballot"] != self.ballot:
            return
        values = []
        for slot in sorted(self.proposals.keys() & message["slots"]):
            self.votes[slot].add(message.src)
            if self.is_majority(self.votes[slot]):
                value = self.proposals.pop(slot)
                self.report("chosen", {"slot": slot, "ballot": self.ballot, "value": value})
                values.append([slot, value])
        self.learn(values)

    # The acceptor

    def persist(self):
        self.save("acceptor", [self.promised, list(self.accepted.items())])

    def admits(self, message):
        if message["ballot"] < self.promised:
            self.reply(message, "refusal", {"ballot": self.promised})
            return False
        self.promised = message["ballot"]
        self.observe(self.promised)
        if not self.leads:
            self.wait()
        return True

    def on_prepare(self, message):
        if not self.admits(message):
            return
        self.persist()
        ballot, first = message["ballot"], message["next"]
        free = max([first - 1, *self.accepted]) + 1
        for slot in range(first, free + 1):
            self.report("promised", {"first": slot, "last": slot if slot < free else ALL_SLOTS,
                                     "ballot": ballot, "prior": self.accepted.get(slot, [0])[0]})
        accepted = [each for each in self.accepted.items() if each[0] >= first]
        self.reply(message, "promise", {"ballot": ballot, "accepted": accepted})

    def on_accept(self, message):
        if not self.admits(message):
            return
        ballot, values = message["ballot"], dict(message["values"])
        if values:
            self.accepted.update({slot: [ballot, value] for slot, value in values.items()})
            self.persist()
            for slot, value in values.items():
                self.report("accepted", {"slot": slot, "ballot": ballot, "value": value})
            self.reply(message, "accepted", {"ballot": ballot, "slots": list(values)})
        self.learn([[slot, value] for slot, (own, value) in self.accepted.items()
                    if slot < message["next"] and own == ballot])
        if self.next_slot < message["next"]:
            self.reply(message, "behind", {"next": self.next_slot})

    # The learner

    def on_behind(self, message):
        values = [each for each in self.chosen.items() if each[0] >= message["next"]]
        self.reply(message, "chosen", {"ballot": self.highest, "values": values})

    def on_chosen(self, message):
        self.observe(message["ballot"])  # or followers would take this leader's values for chosen
        self.learn(message["values"])

    def learn(self, values):
        if any(slot not in self.chosen for slot, _ in values):
            self.chosen.update(values)
            self.save("chosen", list(self.chosen.items()))
        while self.next_slot in self.chosen:
            slot, value = self.next_slot, self.chosen[self.next_slot]
            self.decide(slot, value)
            self.apply(slot, value)
            self.pending = [each for each in self.pending if each[0] != slot and each[1] != value]
            self.next_slot += 1
