#!/usr/bin/env python3
"""A replicated store: each version is pushed until all replicas confirm it in one epoch."""
import bisect
import hashlib

from host import Host

RETRY = 0.25


def position(text):
    return hashlib.md5(text.encode()).digest()


class Ring:
    def __init__(self, members):
        self.size = len(members)
        self.points = sorted((position(f"{m}#{i}"), m) for m in members for i in range(300))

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
    def __init__(self, key, version, value):
        self.key, self.version, self.value = key, version, value
        self.confirmed = set()
        self.requests = []


class Server(Host):
    def start(self):
        self.epoch = 0
        self.copies = 0
        self.ring = Ring([])
        self.pushes = {}

    def owners(self, key):
        return self.ring.replicas(key, self.copies)

    def push_for(self, key, version, value):
        return self.pushes.setdefault((key, version), Push(key, version, value))

    def on_view(self, message):
        before = {key: self.owners(key) for key in self.store.keys()}
        self.epoch, self.copies = message["epoch"], message["copies"]
        self.ring = Ring(message["members"])
        for key, old in before.items():
            if set(old) != set(self.owners(key)):
                self.push_for(key, *self.store.get(key))
        for push in self.pushes.values():
            push.confirmed.clear()
            self.transmit(push)

    def on_put(self, message):
        push = self.push_for(message["key"], message["version"], message["value"])
        push.requests.append(message)
        self.transmit(push)

    def transmit(self, push):
        if self.pushes.get((push.key, push.version)) is not push:
            return
        for owner in self.owners(push.key):
            if owner not in push.confirmed:
                self.send(owner, "copy", {"epoch": self.epoch, "key": push.key,
                                          "version": push.version, "value": push.value})
        self.set_timer(f"push {push.key} {push.version}", RETRY, lambda: self.transmit(push))

    def on_copy(self, message):
        if message["epoch"] != self.epoch:
            return
        key, version = message["key"], message["version"]
        entry = self.store.get(key)
        if entry is None or entry[0] < version:
            self.store.put(key, version, message["value"])
        self.reply(message, "confirm", {"epoch": message["epoch"], "key": key, "version": version})

    def on_confirm(self, message):
        key = message["key"]
        push = self.pushes.get((key, message["version"]))
        if push is None or message["epoch"] != self.epoch:
            return
        push.confirmed.add(message.src)
        owners = self.owners(key)
        if not push.confirmed.issuperset(owners):
            return
        del self.pushes[key, push.version]
        for request in push.requests:
            self.reply(request, "put_ok")
        entry = self.store.get(key)
        if entry and self.id not in owners and entry[0] <= push.version:
            self.store.delete(key)

    def value(self, key):
        entry = self.store.get(key)
        return entry[1] if entry else None

    def on_get(self, message, tries=0):
        def answered(reply):
            if reply.type == "read_ok":
                self.reply(message, "get_ok", {"value": reply["value"]})
            else:
                self.on_get(message, tries + 1)

        key = message["key"]
        owners = self.owners(key)
        if self.id in owners:
            self.reply(message, "get_ok", {"value": self.value(key)})
        else:
            self.rpc(owners[tries % len(owners)], "read", {"key": key}, answered, RETRY)

    def on_read(self, message):
        self.reply(message, "read_ok", {"value": self.value(message["key"])})


if __name__ == "__main__":
    Server(Ring).run()
