"""Reports a lower ballot after a restart, or with `invalid` a negative one after a save."""
import sys

from ordain_lab import Node


class Promiser(Node):
    def start(self):
        if self.load("started"):
            self.report("promised", {"ballot": 1})
        elif self.peers:  # so that shrinking keeps both servers
            self.set_timer("promise", 0.1, self.promise)

    def promise(self):
        self.save("started", True)
        self.report("promised", {"ballot": -1 if sys.argv[1] == "invalid" else 2})


Promiser().run()
