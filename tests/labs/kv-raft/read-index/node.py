#!/usr/bin/env python3
"""A solution of the key-value lab whose reads bypass the log (ReadIndex). The leader proposes each
update once in its term, and returns the result to the client's server."""
import json

from ordain_lab import NO_SUCH_KEY, PRECONDITION_FAILED
from raft import Raft

RETRY_INTERVAL = 0.3


class Store(Raft):
    def __init__(self):
        super().__init__()
        self.values, self.sessions = {}, {}
        self.waiting = {}  # each local client's latest request
        self.led_term = 0  # the term to which the next two belong
        self.proposed = {}  # commands by their index
        self.reads = {}  # by round: a command, and the servers that have confirmed the leader
        self.round = 0

    # The client's server

    def on_request(self, request):
        if request.src not in self.waiting or self.waiting[request.src].msg_id < request.msg_id:
            self.waiting[request.src] = request
            self.submit({"client": request.src, "server": self.id, **request.body})

    on_read = on_write = on_cas = on_request

    def submit(self, command):
        self.set_timer(command["client"], RETRY_INTERVAL, lambda: self.submit(command))
        if self.leader_id:
            self.send(self.leader_id, "forward", {"command": command})

    def on_result(self, message):
        request = self.waiting.get(message["client"])
        if request and request.msg_id == message["number"]:
            self.cancel_timer(request.src)
            self.reply(request, message["result"]["type"], message["result"])

    # The leader

    def respond(self, command, result):
        self.send(command["server"], "result",
                  {"client": command["client"], "number": command["msg_id"], "result": result})

    def on_forward(self, message):
        if self.role != "leader":
            return
        if self.led_term != self.current_term:
            self.led_term, self.proposed, self.reads = self.current_term, {}, {}
            self.propose(None)
        command = message["command"]
        number, result = self.sessions.get(command["client"], [0, None])
        if command["type"] == "read":
            self.confirm(command)
        elif command["msg_id"] == number:
            self.respond(command, result)
        elif command["msg_id"] > number and command not in self.proposed.values():
            self.proposed[self.last_index() + 1] = command
            self.propose(command)

    def confirm(self, command):
        self.round += 1
        self.reads[self.round] = command, {self.id}
        for peer in self.peers:
            self.send(peer, "confirm", {"term": self.current_term, "round": self.round})

    def on_confirm(self, message):
        if self.is_current(message):
            self.reply(message, "confirmed", message.body)

    def on_confirmed(self, message):
        if message["term"] != self.current_term:
            return
        knows_commits = self.term_at(self.commit_index) == self.current_term
        for number, (command, servers) in list(self.reads.items()):
            if number <= message["round"]:
                servers.add(message.src)
            if knows_commits and self.is_majority(len(servers)):
                del self.reads[number]
                self.respond(command, self.execute(command))

    # The state machine

    def apply(self, command):
        proposed = self.proposed.pop(self.last_applied, None)
        if command is None or command["msg_id"] <= self.sessions.get(command["client"], [0])[0]:
            return
        result = self.execute(command)
        self.sessions[command["client"]] = [command["msg_id"], result]
        if proposed == command:
            self.respond(proposed, result)

    def execute(self, command):
        kind, key = command["type"], str(command["key"])
        if kind != "write" and key not in self.values:
            return {"type": "error", "code": NO_SUCH_KEY}
        if kind == "read":
            return {"type": "read_ok", "value": self.values[key]}
        if kind == "cas" and self.values[key] != command["from"]:
            return {"type": "error", "code": PRECONDITION_FAILED}
        self.values[key] = command["to" if kind == "cas" else "value"]
        return {"type": kind + "_ok"}

    def snapshot(self):
        return json.dumps([self.values, self.sessions])

    def restore(self, snapshot):
        self.values, self.sessions = json.loads(snapshot)


if __name__ == "__main__":
    Store().run()
