#!/usr/bin/env python3
"""The reference solution: the server keeps each client's latest request id and reply."""
from ordain_lab import NO_SUCH_KEY, PRECONDITION_FAILED, TIMEOUT, Message, Node

SERVER = "n0"
RETRY = 0.2


class KeyValue(Node):
    def start(self):
        state = self.load("state", {"data": {}, "latest": {}})
        self.data = state["data"]
        self.latest = state["latest"]  # by client: [sequence number, result]

    def call(self, request):
        # The client's msg_id increases, and outlives a crash of the clerk.
        body = {"client": request.src, "seq": request.msg_id, "operation": request.body}

        def attempt():
            self.rpc(SERVER, "request", body, finish, RETRY)

        def finish(reply):
            if reply.type == "error":
                attempt()
            else:
                self.reply(request, reply["result"]["type"], reply["result"])

        attempt()

    on_read = on_write = on_cas = on_txn = call

    def on_request(self, message: Message):
        client, seq = message["client"], message["seq"]
        last_seq, result = self.latest.get(client, (0, None))
        if seq > last_seq:
            result = self.execute(message["operation"])
            self.latest[client] = [seq, result]
            self.save("state", {"data": self.data, "latest": self.latest})
        elif seq < last_seq:
            result = {"type": "error", "code": TIMEOUT, "text": "the client has moved on"}
        self.reply(message, "response", {"result": result})

    def execute(self, operation):
        kind = operation["type"]
        if kind == "txn":
            return {"type": "txn_ok", "txn": [self.execute_step(*s) for s in operation["txn"]]}
        key = str(operation["key"])
        if kind == "write":
            self.data[key] = operation["value"]
            return {"type": "write_ok"}
        if key not in self.data:
            return {"type": "error", "code": NO_SUCH_KEY, "text": "no such key"}
        if kind == "read":
            return {"type": "read_ok", "value": self.data[key]}
        if self.data[key] != operation["from"]:
            return {"type": "error", "code": PRECONDITION_FAILED, "text": "another value"}
        self.data[key] = operation["to"]
        return {"type": "cas_ok"}

    def execute_step(self, function, key, value):
        items = self.data.get(str(key), [])
        if function == "r":
            return [function, key, items]
        self.data[str(key)] = items + [value]
        return [function, key, value]


if __name__ == "__main__":
    KeyValue().run()
