"""n1 greets n0 while the nodes start."""
from ordain_lab import Node


class Greeter(Node):
    def start(self):
        if self.id == "n1":
            self.send("n0", "hello", {})


Greeter().run()
