"""A solution of the sharded store in which each shard advances through the configurations alone.
The new owner pulls a shard, and each replica deletes its frozen copies outside the log."""
from replica import Replica


class Server(Replica):
    def start(self):
        self.configs = {1: self.query(1)}
        self.reached = [1] * len(self.configs[1])  # by shard: its last finished configuration
        self.sessions = [{} for _ in self.reached]  # by shard and client: the last append
        self.frozen = {}  # the sessions, by shard and configuration

    def owner(self, shard):
        return self.configs[self.reached[shard]][shard]

    def handle(self, request):
        self.propose(["request", request])

    def ask(self, group, kind, shard, config):
        for replica in self.groups[group]:
            self.send(replica, kind, {"move": [shard, config]})

    def tick(self):
        if owners := self.query(len(self.configs) + 1):
            self.propose(["config", len(self.configs) + 1, owners])
        for shard, config in enumerate(self.reached):
            if config < len(self.configs):
                self.ask(self.owner(shard), "pull", shard, config + 1)
        for shard, config in self.frozen:
            self.ask(self.configs[config][shard], "confirm", shard, config)

    def on_pull(self, message):
        move = tuple(message["move"])
        if move in self.frozen:
            self.reply(message, "shard", {"move": move, "data": self.store.export(*move),
                                          "sessions": self.frozen[move]})

    def on_shard(self, message):
        self.propose(["install", *message["move"], message["data"], message["sessions"]])

    def on_confirm(self, message):
        shard, config = message["move"]
        if self.reached[shard] >= config:
            self.reply(message, "confirmed", {"move": message["move"]})

    def on_confirmed(self, message):
        self.store.delete(*message["move"])
        self.frozen.pop(tuple(message["move"]), None)

    def apply(self, command):
        getattr(self, "apply_" + command[0])(*command[1:])
        for shard in range(len(self.reached)):
            self.advance(shard)

    def advance(self, shard):
        for config in range(self.reached[shard] + 1, len(self.configs) + 1):
            old, new = self.owner(shard), self.configs[config][shard]
            if new == self.group != old:
                return
            if old == self.group != new:
                self.store.freeze(shard, config)
                self.frozen[shard, config] = self.sessions[shard]
            self.reached[shard] = config

    def apply_config(self, number, owners):
        self.configs[number] = owners

    def apply_install(self, shard, config, data, sessions):
        if config == self.reached[shard] + 1:
            self.store.install(shard, config, data)
            self.reached[shard], self.sessions[shard] = config, sessions

    def apply_request(self, request):
        if self.owner(request["shard"]) != self.group:
            return
        sessions, result = self.sessions[request["shard"]], None
        if request["op"] == "read":
            result = self.store.execute(request)
        elif request["seq"] > sessions.get(request["client"], 0):
            sessions[request["client"]] = request["seq"]
            self.store.execute(request)
        self.answer(request, result)
