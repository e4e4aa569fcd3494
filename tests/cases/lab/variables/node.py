"""Changes its variables and timers at random, and prints them before each call that can wait."""
import json
import random

from ordain_lab import Message, Node


class Subject(Node):
    def __init__(self) -> None:
        super().__init__()
        self.count = 0
        self.items: list[int] = []
        self.armed: dict[str, int] = {}

    def start(self) -> None:
        self.work("")

    def on_poke(self, _: Message) -> None:
        self.change()

    def change(self) -> None:
        self.count += 1
        self.items = [*self.items[-3:], random.randrange(100)]
        name = random.choice("abc")
        self.armed[name] = random.randrange(20, 200)
        self.set_timer(name, self.armed[name] / 1000, lambda: self.work(name))
        self.log(json.dumps({"count": self.count, "items": self.items, "armed": self.armed}))

    def work(self, timer: str) -> None:
        self.log("timer " + timer)
        self.armed.pop(timer, None)
        self.change()
        self.save("count", self.count)
        self.change()
        self.send(self.peers[0], "poke")


Subject().run()
