"""The reference solution of the Raft lab. It has no no-op, and backs up by whole terms."""
import random

from ordain_lab import Node

ELECTION_TIMEOUT = (0.2, 0.4)
HEARTBEAT_INTERVAL = 0.075
SNAPSHOT_AFTER = 20
MAX_BATCH = 8


class Raft(Node):
    def __init__(self):
        super().__init__()
        self.current_term = 0
        self.voted_for = None
        self.entries = []  # [term, command] for each index after snapshot_index
        self.snapshot_index = self.snapshot_term = 0
        self.snapshot_data = None
        self.role = "follower"
        self.leader_id = None
        self.commit_index = self.last_applied = 0
        self.votes = set()
        self.next_index = {}
        self.match_index = {}

    # The log and the disk

    def last_index(self):
        return self.snapshot_index + len(self.entries)

    def entry(self, index):
        return self.entries[index - self.snapshot_index - 1]

    def term_at(self, index):
        return self.snapshot_term if index == self.snapshot_index else self.entry(index)[0]

    def has_entry(self, index, term):
        return self.snapshot_index <= index <= self.last_index() and self.term_at(index) == term

    def persist(self):
        self.save("raft", {
            "term": self.current_term,
            "vote": self.voted_for,
            "snapshot": [self.snapshot_index, self.snapshot_term, self.snapshot_data],
            "entries": self.entries,
        })

    def report_entries(self, first):
        for index in range(first, self.last_index() + 1):
            term, command = self.entry(index)
            self.report("appended", {"index": index, "term": term, "entry": command})

    def report_snapshot(self):
        self.report("snapshot", {"index": self.snapshot_index, "term": self.snapshot_term})

    def start(self):
        if saved := self.load("raft"):
            self.current_term = saved["term"]
            self.voted_for = saved["vote"]
            self.snapshot_index, self.snapshot_term, self.snapshot_data = saved["snapshot"]
            self.entries = saved["entries"]
        if self.snapshot_index > 0:
            self.restore(self.snapshot_data)
            self.commit_index = self.last_applied = self.snapshot_index
            self.report_snapshot()
        self.report("term", {"term": self.current_term})
        self.report_entries(self.snapshot_index + 1)
        self.reset_election_timer()

    # Elections (5.2)

    def is_majority(self, count):
        return 2 * count > len(self.node_ids)

    def reset_election_timer(self):
        self.set_timer("election", random.uniform(*ELECTION_TIMEOUT), self.election_timeout)

    def is_current(self, message):
        """Adopts the message's term if that is newer. Returns False if it is older."""
        if message["term"] > self.current_term:
            if self.role == "leader":
                self.reset_election_timer()
            self.role, self.leader_id = "follower", None
            self.current_term, self.voted_for = message["term"], None
            self.persist()
            self.report("term", {"term": self.current_term})
        return message["term"] == self.current_term

    def vote_for(self, candidate):
        self.voted_for = candidate
        self.persist()
        self.report("voted", {"term": self.current_term, "for": candidate})
        self.reset_election_timer()

    def election_timeout(self):
        self.role, self.leader_id = "candidate", None
        self.current_term += 1
        self.vote_for(self.id)
        self.votes = set()
        for peer in self.peers:
            self.send(peer, "request_vote", {
                "term": self.current_term,
                "last_log_index": self.last_index(),
                "last_log_term": self.term_at(self.last_index()),
            })
        self.count_vote(self.id)

    def on_request_vote(self, message):
        own_log = (self.term_at(self.last_index()), self.last_index())
        up_to_date = (message["last_log_term"], message["last_log_index"]) >= own_log
        granted = self.is_current(message) and self.voted_for in (None, message.src) and up_to_date
        if granted:
            self.vote_for(message.src)
        self.reply(message, "request_vote_reply", {"term": self.current_term, "granted": granted})

    def on_request_vote_reply(self, message):
        if self.is_current(message) and self.role == "candidate" and message["granted"]:
            self.count_vote(message.src)

    def count_vote(self, voter):
        self.votes.add(voter)
        if not self.is_majority(len(self.votes)):
            return
        self.role, self.leader_id = "leader", self.id
        self.report("elected", {"term": self.current_term})
        self.cancel_timer("election")
        self.next_index = dict.fromkeys(self.peers, self.last_index() + 1)
        self.match_index = dict.fromkeys(self.peers, 0)
        self.heartbeat_timeout()

    # Replication at the leader (5.3)

    def heartbeat_timeout(self):
        if self.role != "leader":
            return
        for peer in self.peers:
            self.replicate(peer)
        self.set_timer("heartbeat", HEARTBEAT_INTERVAL, self.heartbeat_timeout)

    def propose(self, command):
        self.entries.append([self.current_term, command])
        self.persist()
        self.report_entries(self.last_index())
        self.heartbeat_timeout()
        self.advance_commit_index()

    def replicate(self, peer):
        previous = self.next_index[peer] - 1
        if previous < self.snapshot_index:
            self.send_snapshot(peer)
            return
        count = MAX_BATCH if previous == self.match_index[peer] else 0  # first find the match
        self.send(peer, "append_entries", {
            "term": self.current_term,
            "prev_log_index": previous,
            "prev_log_term": self.term_at(previous),
            "entries": self.entries[previous - self.snapshot_index:][:count],
            "leader_commit": self.commit_index,
        })

    def on_append_entries_reply(self, message):
        """The reply's index is where the logs match, or else where they may match."""
        if not self.is_current(message) or self.role != "leader":
            return
        peer, index = message.src, message["index"]
        if message["success"] and index > self.match_index[peer]:
            self.match_index[peer] = index
            self.next_index[peer] = max(self.next_index[peer], index + 1)
            self.advance_commit_index()
            if self.last_index() - index >= MAX_BATCH:
                self.replicate(peer)
        elif not message["success"] and index + 1 < self.next_index[peer]:
            self.next_index[peer] = max(index, self.match_index[peer]) + 1
            self.replicate(peer)

    def advance_commit_index(self):
        for index in range(self.last_index(), self.commit_index, -1):
            copies = 1 + sum(match >= index for match in self.match_index.values())
            if self.is_majority(copies) and self.term_at(index) == self.current_term:
                self.commit(index)
                return

    # Replication at a follower

    def follows(self, message):
        """Returns whether the message comes from the current leader, and rejects it if not."""
        if not self.is_current(message):
            self.answer(message, False, self.last_index())
            return False
        self.role, self.leader_id = "follower", message.src
        self.reset_election_timer()
        return True

    def answer(self, message, success, index):
        self.reply(message, message.type + "_reply",
                   {"term": self.current_term, "success": success, "index": index})

    def on_append_entries(self, message):
        if not self.follows(message):
            return
        previous, entries = message["prev_log_index"], message["entries"]
        if previous < self.snapshot_index:  # committed entries match those of every later leader
            self.answer(message, True, self.snapshot_index)
            return
        if not self.has_entry(previous, message["prev_log_term"]):
            self.answer(message, False, self.before_conflict(previous))
            return
        self.merge(previous + 1, entries)
        last_new = previous + len(entries)
        self.commit(min(message["leader_commit"], last_new))
        self.answer(message, True, last_new)

    def before_conflict(self, index):
        if index > self.last_index():
            return self.last_index()
        term = self.term_at(index)
        while index > self.snapshot_index and self.term_at(index) == term:
            index -= 1
        return index

    def merge(self, index, entries):
        """Truncates the log only at a conflict, since the message may be an old one."""
        while entries and self.has_entry(index, entries[0][0]):
            index, entries = index + 1, entries[1:]
        if entries:
            self.entries[index - self.snapshot_index - 1:] = entries
            self.persist()
            self.report_entries(index)

    # Commitment and snapshots (7)

    def commit(self, index):
        if index <= self.commit_index:
            return
        self.commit_index = index
        self.report("committed", {"index": index})
        while self.last_applied < self.commit_index:
            self.last_applied += 1
            command = self.entry(self.last_applied)[1]
            self.report("applied", {"index": self.last_applied, "entry": command})
            self.apply(command)
        if self.last_applied - self.snapshot_index >= SNAPSHOT_AFTER:
            self.compact(self.last_applied, self.term_at(self.last_applied), self.snapshot())

    def compact(self, index, term, data):
        matches = self.has_entry(index, term)
        self.entries = self.entries[index - self.snapshot_index:] if matches else []
        self.snapshot_index, self.snapshot_term, self.snapshot_data = index, term, data
        self.persist()
        self.report_snapshot()

    def send_snapshot(self, peer):
        self.send(peer, "install_snapshot", {
            "term": self.current_term,
            "last_included_index": self.snapshot_index,
            "last_included_term": self.snapshot_term,
            "data": self.snapshot_data,
        })

    def on_install_snapshot(self, message):
        if not self.follows(message):
            return
        index = message["last_included_index"]
        if index > self.commit_index:
            self.compact(index, message["last_included_term"], message["data"])
            self.restore(message["data"])
            self.commit_index = self.last_applied = index
        self.answer(message, True, index)

    on_install_snapshot_reply = on_append_entries_reply
