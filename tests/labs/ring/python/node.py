#!/usr/bin/env python3
"""The reference solution: every holder of a key pushes it to all replicas, in batches."""
import bisect
import hashlib

from host import Host

POINTS = 200
RETRANSMIT = 0.3


def position(text):
    return hashlib.md5(text.encode()).digest()


class Ring:
    def __init__(self, members):
        self.size = len(members)
        self.points = sorted((position(f"{member}#{i}"), member)
                             for member in members for i in range(POINTS))

    def replicas(self, key, count):
        found = []
        index = bisect.bisect(self.points, (position(key), ""))
        while len(found) < min(count, self.size):
            member = self.points[index % len(self.points)][1]
            if member not in found:
                found.append(member)
            index += 1
        return found


class Push:
    """A version on its way to the replicas, for a put, or for a handoff if `request` is None."""

    def __init__(self, key, version, value, request=None):
        self.key, self.version, self.value, self.request = key, version, value, request
        self.confirmed = set()


class Server(Host):
    def start(self):
        self.epoch = 0
        self.ring = None
        self.pushes = []

    def replicas(self, key):
        return set(self.ring.replicas(key, self.copies))

    def on_view(self, message):
        before = {key: self.replicas(key) for key in self.store.keys()}
        self.epoch, self.copies = message["epoch"], message["copies"]
        self.ring = Ring(message["members"])
        unfinished = {push.key for push in self.pushes if not push.request}
        self.pushes = [push for push in self.pushes if push.request]
        for push in self.pushes:
            push.confirmed.clear()
        for key, replicas in before.items():
            if key in unfinished or replicas != self.replicas(key):
                self.pushes.append(Push(key, *self.store.get(key)))
        self.transmit(list(self.pushes), f"view {self.epoch}")

    def on_put(self, message):
        push = Push(message["key"], message["version"], message["value"], message)
        self.pushes.append(push)
        self.transmit([push], f"put {message.msg_id}")

    def transmit(self, pushes, timer):
        batches = {}
        for push in pushes:
            if push in self.pushes:
                for replica in sorted(self.replicas(push.key) - push.confirmed):
                    batches.setdefault(replica, []).append([push.key, push.version, push.value])
        for replica, entries in batches.items():
            self.send(replica, "copy", {"epoch": self.epoch, "entries": entries})
        if batches:
            self.set_timer(timer, RETRANSMIT, lambda: self.transmit(pushes, timer))

    def on_copy(self, message):
        if message["epoch"] != self.epoch:
            return
        stored = []
        for key, version, value in message["entries"]:
            if version > (self.store.get(key) or [0])[0]:
                self.store.put(key, version, value)
            stored.append([key, version])
        self.reply(message, "confirm", {"epoch": message["epoch"], "stored": stored})

    def on_confirm(self, message):
        for push in list(self.pushes):
            if message["epoch"] == self.epoch and [push.key, push.version] in message["stored"]:
                push.confirmed.add(message.src)
                if push.confirmed >= self.replicas(push.key):
                    self.complete(push)

    def complete(self, push):
        self.pushes.remove(push)
        if push.request:
            self.reply(push.request, "put_ok")
        elif self.id not in self.replicas(push.key):
            self.store.delete(push.key)

    def on_get(self, message, attempt=0):
        def answered(reply):
            if reply.type == "error":
                self.on_get(message, attempt + 1)
            else:
                self.reply(message, "get_ok", {"value": reply["value"]})

        replica = self.ring.replicas(message["key"], self.copies)[attempt % self.copies]
        self.rpc(replica, "read", {"key": message["key"]}, answered, RETRANSMIT)

    def on_read(self, message):
        entry = self.store.get(message["key"])
        self.reply(message, "read_ok", {"value": entry and entry[1]})


if __name__ == "__main__":
    Server(Ring).run()
