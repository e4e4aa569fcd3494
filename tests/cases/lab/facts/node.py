"""n0 proposes a value, and n1 decides it. The bug: n0 proposes another value after a restart."""
from ordain_lab import Node


class Server(Node):
    def start(self):
        if self.id == "n0":
            fields = {"slot": 1, "value": self.load("value", "red")}
            self.save("value", "blue")
            self.report("proposed", fields)
            self.send("n1", "decide", fields)

    def on_decide(self, message):
        self.report("decided", message.body)


Server().run()
