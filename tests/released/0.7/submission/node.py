"""A submission to the lab at-most-once. Its server saves the lists before it changes them."""
from ordain_lab import Node


class KeyValue(Node):
    def start(self):
        self.lists = self.load("lists", {})

    def on_txn(self, request):
        def answer(reply):
            if reply.type != "error":
                self.reply(request, "txn_ok", {"txn": reply["txn"]})
        self.rpc("n0", "request", {"txn": request["txn"]}, answer)

    def on_request(self, message):
        self.save("lists", self.lists)
        for step in message["txn"]:
            values = self.lists.setdefault(str(step[1]), [])
            if step[0] == "r":
                step[2] = list(values)
            else:
                values.append(step[2])
        self.reply(message, "result", {"txn": message["txn"]})


KeyValue().run()
