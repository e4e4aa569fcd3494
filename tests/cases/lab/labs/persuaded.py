"""n1 promises ballot 2, asks n0, and then promises the lower ballot of n0's answer."""
from ordain_lab import Node


class Persuaded(Node):
    def start(self):
        if self.id == "n1":
            self.report("promised", {"ballot": 2})
            self.set_timer("ask", 0.05, lambda: self.send("n0", "ask"))

    def on_ask(self, message):
        self.send(message.src, "answer", {"remark": "x" * 30, "lowest": 1})

    def on_answer(self, message):
        self.report("promised", {"ballot": message["lowest"]})


Persuaded().run()
