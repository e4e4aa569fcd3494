"""A broadcast node that logs its messages, and shows what it gets after a restart."""
import os
import sys

from wire import Node

restarted = os.path.exists("log")
log = os.open("log", os.O_RDWR | os.O_CREAT | os.O_APPEND, 0o644)


class Broadcast(Node):
    tick_seconds, ticks = 0.05, 0

    def on_topology(self, request, body):
        if restarted and sys.argv[1] == "topology":
            sys.exit(3)
        self.reply(request)

    def on_broadcast(self, request, body):
        os.write(log, b"%d " % body["message"])  # without a sync
        self.reply(request)

    def on_read(self, request, body):
        self.reply(request, messages=sorted(set(map(int, os.pread(log, 1 << 16, 0).split()))))

    def tick(self):
        self.ticks += 1
        if self.ticks < 40 and sys.argv[1] == "backlog" and not restarted:
            for peer in self.peers:
                self.send(peer, type="tick")

    def on_tick(self, request, body):
        if restarted:
            print("old tick", file=sys.stderr)


Broadcast().run()
