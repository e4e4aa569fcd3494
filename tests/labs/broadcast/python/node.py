#!/usr/bin/env python3
"""The reference solution: acknowledged batches along a tree, and a state-based PN-Counter."""
from ordain_lab import Node

INTERVAL = 0.2
FANOUT = 4


class Replica(Node):
    def start(self):
        self.neighbours = None
        self.delivered = set()
        self.unacknowledged = {peer: set() for peer in self.peers}
        self.counts = {node: [0, 0] for node in self.node_ids}  # increments and decrements
        self.outdated = set()  # the peers that have not acknowledged this node's counts
        self.set_timer("flush", INTERVAL, self.flush)

    def on_topology(self, message):
        ids = self.node_ids
        edges = [(ids[(i - 1) // FANOUT], ids[i]) for i in range(1, len(ids))]
        self.neighbours = [a if b == self.id else b for a, b in edges if self.id in (a, b)]
        self.reply(message, "topology_ok")

    def on_read(self, message):
        if self.neighbours is None:
            value = sum(up - down for up, down in self.counts.values())
            self.reply(message, "read_ok", {"value": value})
        else:
            self.reply(message, "read_ok", {"messages": sorted(self.delivered)})

    def flush(self):
        for peer in self.peers:
            if self.unacknowledged[peer]:
                self.send(peer, "gossip", {"messages": sorted(self.unacknowledged[peer])})
            if peer in self.outdated:
                self.send(peer, "merge", {"counts": self.counts[self.id]})
        self.set_timer("flush", INTERVAL, self.flush)

    def on_broadcast(self, message):
        self.deliver({message["message"]}, message.src)
        self.reply(message, "broadcast_ok")

    def on_gossip(self, message):
        self.deliver(set(message["messages"]), message.src)
        self.reply(message, "gossip_ok", {"messages": message["messages"]})

    def on_gossip_ok(self, message):
        self.unacknowledged[message.src] -= set(message["messages"])

    def deliver(self, messages, sender):
        new = messages - self.delivered
        self.delivered |= new
        for neighbour in self.neighbours:
            if neighbour != sender:
                self.unacknowledged[neighbour] |= new

    def on_add(self, message):
        delta = message["delta"]
        self.counts[self.id][delta < 0] += abs(delta)
        self.outdated = set(self.peers)
        self.reply(message, "add_ok")

    def on_merge(self, message):
        known = self.counts[message.src]
        self.counts[message.src] = [max(pair) for pair in zip(known, message["counts"])]
        self.reply(message, "merge_ok", {"counts": message["counts"]})

    def on_merge_ok(self, message):
        if message["counts"] == self.counts[self.id]:
            self.outdated.discard(message.src)


if __name__ == "__main__":
    Replica().run()
