#!/usr/bin/env python3
"""The reference solution of the key-value lab. Every operation goes through the log, and the
client's own server answers when it applies the command."""
import json

from ordain_lab import NO_SUCH_KEY, PRECONDITION_FAILED
from raft import Raft

RETRY_INTERVAL = 0.2


class Store(Raft):
    def __init__(self):
        super().__init__()
        self.values = {}  # by the key as a string, which is how a snapshot returns it
        self.sessions = {}  # each client's last msg_id and its result
        self.waiting = {}  # each local client's latest request

    def on_request(self, request):
        waiting = self.waiting.get(request.src)
        if waiting is None or waiting.msg_id < request.msg_id:
            self.waiting[request.src] = request
            self.submit(request.src)

    on_read = on_write = on_cas = on_request

    def submit(self, client):
        command = {"client": client, **self.waiting[client].body}
        self.set_timer("retry " + client, RETRY_INTERVAL, lambda: self.submit(client))
        if self.leader_id == self.id:
            self.propose(command)
        elif self.leader_id is not None:
            self.send(self.leader_id, "forward", {"command": command})

    def on_forward(self, message):
        if self.leader_id == self.id:
            self.propose(message["command"])

    def apply(self, command):
        if command is None:
            return
        client, msg_id = command["client"], command["msg_id"]
        if client not in self.sessions or self.sessions[client][0] < msg_id:
            self.sessions[client] = [msg_id, self.execute(command)]
        self.answer_client(client)

    def execute(self, command):
        kind, key = command["type"], str(command["key"])
        if kind == "write":
            self.values[key] = command["value"]
        elif key not in self.values:
            return {"type": "error", "code": NO_SUCH_KEY}
        elif kind == "read":
            return {"type": "read_ok", "value": self.values[key]}
        elif self.values[key] != command["from"]:
            return {"type": "error", "code": PRECONDITION_FAILED}
        else:
            self.values[key] = command["to"]
        return {"type": kind + "_ok"}

    def answer_client(self, client):
        msg_id, result = self.sessions[client]
        request = self.waiting.get(client)
        if request is None or request.msg_id > msg_id:
            return
        if request.msg_id == msg_id:
            self.reply(request, result["type"], result)
        del self.waiting[client]
        self.cancel_timer("retry " + client)

    def snapshot(self):
        return json.dumps([self.values, self.sessions])

    def restore(self, snapshot):
        self.values, self.sessions = json.loads(snapshot)


if __name__ == "__main__":
    Store().run()
