from ordain_driver import Driver


class Store(Driver):
    parameter_names = "server"

    def start(self):
        self.request(self.parameters["server"], "put", {"value": self.seed}, self.stored)

    def stored(self, reply):
        self.report("stored", {"server": reply.src})
        self.request(reply.src, "get", {}, self.check)

    def check(self, reply):
        if reply["value"] != self.seed:
            self.fail("durable", f"{reply.src} has lost the value {self.seed}")
        self.finish()


Store().run()
