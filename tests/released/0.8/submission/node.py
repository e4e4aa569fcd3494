"""A submission to the lab at-most-once. It retries, but has no registers, deduplication or disk."""
from ordain_lab import Node


class KeyValue(Node):
    def start(self):
        self.lists = {}

    def on_txn(self, request):
        def finish(reply):
            if reply.type == "error":
                self.on_txn(request)
            else:
                self.reply(request, "txn_ok", {"txn": reply["txn"]})
        self.rpc("n0", "request", {"txn": request["txn"]}, finish, 0.2)

    def on_request(self, message):
        for step in message["txn"]:
            values = self.lists.setdefault(step[1], [])
            if step[0] == "r":
                step[2] = list(values)
            else:
                values.append(step[2])
        self.reply(message, "result", {"txn": message["txn"]})


KeyValue().run()
