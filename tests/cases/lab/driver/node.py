from ordain_lab import Node


class Store(Node):
    def on_put(self, message):
        self.save("value", message["value"])
        self.reply(message, "put_ok")

    def on_get(self, message):
        self.reply(message, "get_ok", {"value": self.load("value")})


Store().run()
