"""A store without confirmations: it sends each copy nine times, and then replies."""
from solution import Ring, Server


class Waiter(Server):
    def on_put(self, message, left=9):
        if not left:
            return self.reply(message, "put_ok")
        entry = [message["key"], message["version"], message["value"]]
        for replica in sorted(self.replicas(message["key"])):
            self.send(replica, "copy", {"epoch": self.epoch, "entries": [entry]})
        self.set_timer(f"put {message.msg_id}", 0.25, lambda: self.on_put(message, left - 1))


Waiter(Ring).run()
