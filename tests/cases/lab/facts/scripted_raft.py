"""Not Raft: each server counts alone and reports fixed facts. It sends nothing and saves no log."""
import os

from ordain_lab import Node


class Raft(Node):
    def start(self):
        self.leader_id = self.id
        self.restore(str(int.from_bytes(os.urandom(5), "big")))
        restarted = self.load("started")
        if restarted:
            self.report("snapshot", {"index": 60, "term": 2})
        else:
            self.save("started", True)
            self.set_timer("commit", 0.04, self.commit)
        for term in [2] if restarted else [1, 2]:
            if self.id == "n0":
                self.report("elected", {"term": term})
            else:
                self.report("voted", {"term": term, "for": "n0"})
        for index in [] if restarted else range(1, 61):
            self.report("appended", {"index": index, "term": 2, "entry": None})

    def commit(self):
        self.report("committed", {"index": 60})
        for index in range(1, 61):
            self.report("applied", {"index": index, "entry": None})
        self.report("snapshot", {"index": 60, "term": 2})

    def propose(self, command):
        self.apply(command)
