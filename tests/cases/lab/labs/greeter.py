"""A node greets n1 instead of answering its client."""
from ordain_lab import Node


class Greeter(Node):
    def on_echo(self, *_):
        self.send("n1", "hello", {})

    def on_hello(self, *_):
        pass


Greeter().run()
