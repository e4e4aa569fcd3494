"""Given code: `decide`, and the hooks through which the driver watches a site."""
from ordain_lab import Message, Node


class Database(Node):
    """A node that can decide."""

    def decide(self, txn: int, outcome: str) -> None:
        """Applies the outcome, "commit" or "abort", at this site. It saves nothing."""
        self.report("decided", {"txn": txn, "outcome": outcome})
        self.send("driver", "decided", {"txn": txn, "outcome": outcome})

    def _dispatch(self, message: Message) -> None:
        if message.type == "init":
            self.id = message["node_id"]
            self.send("driver", "started")
        elif message.type == "begin":
            self.report("began", {"txn": message["txn"], "vote": message["vote"]})
        elif message.type in ("precommit", "decision"):
            fields = {name: message.body.get(name) for name in ("txn", "outcome")}
            self.send("driver", "got_" + message.type, {"sender": message.src, **fields})
        super()._dispatch(message)
