"""Announces views, sends requests, and checks the rules of README.md.

A scenario's parameters name a `placement` rule to check, or have `copies`, the number of `keys`,
and `rounds`. A round is a list of steps, or "random views" or "random crashes". Its requests, views
and faults end within BUSY seconds, or by its last step. The driver then lets the cluster settle,
and audits the stores. A step happens `at` so many milliseconds into its round, and may have:

view      the members; the servers in `late` get the view `by` so many milliseconds later
put, get  the number of requests, `every` so many milliseconds, `via` some servers, `on` a few keys
crash     the servers to crash, through the fact `crash_due` and the scenario's fault for it
restart   if true, the crashed servers restart before the round, through `restart_due`

With `outage`, the run ends with a "put", or with a put and a "handoff", that cannot reach one
replica for longer than any round may take. A server that waits instead of counting confirmations
then breaks rule 2. No audit follows, so a mistake in retransmission does not cost every test.
"""
from __future__ import annotations

import random
import time
from functools import partial

from ordain_driver import Driver, ServerMessage
from placement import Placement, differences, imbalances, invalid_lists

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable, Generator
    from typing import Any, TypeVar

    from ordain_lab import Message
    from placement import Violations

    T = TypeVar("T")
    # A task yields a request, or seconds to wait, and is resumed with the reply.
    Task = Generator[tuple[str, str, dict[str, Any]] | float, Any, T]

MOMENT, BUSY, SETTLING, NEVER = 0.05, 2.0, 3.0, 3600.0  # seconds
BALANCE_KEYS = 3000


class Cluster(Driver):
    parameter_names = """placement sizes named copies keys rounds.at rounds.view rounds.late
        rounds.by rounds.put rounds.get rounds.every rounds.via rounds.on rounds.crash
        rounds.restart outage"""

    def start(self) -> None:
        self.down: set[str] = set()
        self.stores: dict[str, dict[str, int]] = {server: {} for server in self.node_ids}
        self.lost_stores: list[dict[str, int]] = []  # of crashed servers; they count for rule 2
        self.versions: dict[tuple[str, str], int] = {}  # of each key and value that was put
        self.acknowledged: dict[str, int] = {}  # the highest version of each key
        self.epoch = 0
        self.views: list[list[str]] = []  # the last settled view, and all later ones
        self.unsent_views: dict[str, list[dict[str, Any]]] = {each: [] for each in self.node_ids}
        self.have_view: set[str] = set()
        self.request_count = 0
        self.unanswered: dict[int, tuple[str, str, dict[str, Any]]] = {}
        self.asked: dict[str, set[str]] = {}  # the servers that got requests this round, by key
        rule = self.parameters.get("placement")
        self.resume(self.check_placement(rule) if rule else self.run_rounds())

    def resume(self, task: Task[None], reply: ServerMessage | None = None) -> None:
        try:
            wanted = task.send(reply)
        except StopIteration:
            return self.finish()
        if isinstance(wanted, tuple):
            self.request(*wanted, partial(self.resume, task))
        else:
            self.set_timer("task", wanted, partial(self.resume, task))

    def check(self, rule: str, violations: Violations) -> None:
        if violation := next(violations, None):
            self.reject(rule, *violation)

    def reject(self, rule: str, key: str, text: str) -> None:
        self.fail(rule, text, ("key", key))

    def running(self) -> list[str]:
        return [server for server in self.node_ids if server not in self.down]

    # Placement.

    def locate(self, members: list[str], keys: list[str], count: int) -> Task[Placement]:
        """Asks the next server for the keys' replicas, with the members in a random order."""
        self.request_count += 1
        server = self.running()[self.request_count % len(self.running())]
        members = random.sample(members, len(members))
        reply = yield server, "locate", {"members": members, "keys": " ".join(keys), "count": count}
        lists = dict(zip(keys, reply.field("lists", str).split(",")))
        placement = Placement(server, members, count,
                              {key: lists.get(key, "").split() for key in keys})
        self.check("valid_replicas", invalid_lists(placement))
        return placement

    def check_placement(self, rule: str) -> Task[None]:
        for size in self.parameters["sizes"]:
            prefix = random.choice(("n", "db-", "10.0.0."))
            members = [f"{prefix}{number}" for number in random.sample(range(300), size)]
            members = self.parameters.get("named", {}).get(str(size), members)
            keys = new_keys(BALANCE_KEYS if rule == "balance" else self.parameters["keys"])
            first = yield from self.locate(members, keys, 3)
            if rule == "balance":
                self.check(rule, imbalances(first))
            elif rule == "determinism":
                for count in (1, 2, size + 1):
                    second = yield from self.locate(members, keys[::-1], count)
                    self.check(rule, differences(first, second))
            else:
                for leaver in (min(members), max(members)):
                    rest = [member for member in members if member != leaver]
                    second = yield from self.locate(rest, keys, 3)
                    self.check(rule, differences(first, second))
        self.report("checked", {})

    # Rounds.

    def run_rounds(self) -> Task[None]:
        self.copies: int = self.parameters["copies"]
        self.keys = new_keys(self.parameters["keys"])
        for server in self.node_ids:
            yield from self.await_start(server)
        for number, steps in enumerate([*self.parameters["rounds"], []], 1):
            if isinstance(steps, str):
                steps = self.random_steps(with_crashes=steps == "random crashes")
            if any(step.get("restart") for step in steps):
                for server in sorted(self.down):
                    self.report("restart_due", {"server": server})
                    yield from self.await_start(server)
            self.report("round", {"number": number})
            for index, step in enumerate(steps):
                for repeat, action in enumerate(self.actions(step)):
                    delay = step.get("at", 0) + repeat * step.get("every", 0)
                    self.set_timer(f"step {index} {repeat}", delay / 1000, action)
            yield max([BUSY, *(step.get("at", 0) / 1000 for step in steps)]) + SETTLING
            yield from self.audit()
        if outage := self.parameters.get("outage"):
            yield from self.run_outage(with_handoff=outage == "handoff")
        self.report("checked", {})

    def run_outage(self, with_handoff: bool) -> Task[None]:
        key, members = self.keys[0], self.views[-1]
        replicas = (yield from self.locate(members, [key], self.copies)).lists[key]
        if with_handoff:
            replicas[0] = random.choice([each for each in self.running() if each not in replicas])
        self.report("outage_due", {"server": replicas[0]})
        yield MOMENT
        if with_handoff:
            self.announce(replicas, [], 0)
            yield MOMENT
        self.new_request("put", self.keys[-1] if with_handoff else key,
                         [each for each in self.running() if each != replicas[0]])
        yield BUSY + SETTLING + MOMENT

    def await_start(self, server: str) -> Task[None]:
        yield server, "inspect", {}
        self.down.discard(server)
        self.stores[server] = {}

    def random_steps(self, with_crashes: bool) -> list[dict[str, Any]]:
        steps: list[dict[str, Any]] = [
            {"restart": True, "at": 20, "put": 5, "every": 200},
            {"at": random.randrange(20, 900), "put": 4, "every": random.choice((0, 5, 100)),
             "on": random.randint(1, 2), "via": random.sample(self.node_ids, 2)}]
        victims = random.sample(self.views[-1], self.copies - 1) if with_crashes else []
        times = sorted(random.sample(range(20, 1000, 10), 3))
        steps.append({"at": random.choice(times[:2]) + random.randrange(9), "crash": victims})
        for at in times:
            servers = [each for each in self.node_ids if at < times[-1] or each not in victims]
            steps.append({"at": at, "view": random.sample(servers, random.randint(3, 4)),
                          "late": random.sample(servers, 2), "by": random.choice((5, 200, 900))})
        return steps

    def actions(self, step: dict[str, Any]) -> list[Callable[[], None]]:
        if "view" in step:
            return [partial(self.announce, step["view"], step.get("late", []), step.get("by", 0))]
        if "crash" in step:
            return [partial(self.report, "crash_due", {"server": each}) for each in step["crash"]]
        kind = "put" if "put" in step else "get"
        keys = self.keys[:step.get("on")]
        return [partial(self.new_request, kind, keys[i % len(keys)], step.get("via", []))
                for i in range(step.get(kind, 0))]

    def announce(self, members: list[str], late: list[str], by: int) -> None:
        self.epoch += 1
        self.views.append(members)
        self.log(f"view {self.epoch} has {', '.join(members)}"
                 + (f", and reaches {', '.join(late)} after {by} ms" if late else ""))
        for server in self.running():
            self.unsent_views[server].append({"epoch": self.epoch, "copies": self.copies,
                                              "members": random.sample(members, len(members))})
            self.set_timer(f"view {self.epoch} {server}", by / 1000 if server in late else 0,
                           partial(self.send_views, server, self.epoch))

    def send_views(self, server: str, last_epoch: int) -> None:
        views = self.unsent_views[server]
        while views and views[0]["epoch"] <= last_epoch:
            self.send(server, "view", views.pop(0))
            self.have_view.add(server)

    def crashed(self, server: str) -> None:
        self.down.add(server)
        self.have_view.discard(server)
        self.unsent_views[server].clear()
        self.lost_stores.append(self.stores[server])
        for number, (asked, kind, body) in list(self.unanswered.items()):
            if asked == server:
                del self.unanswered[number]
                self.submit(kind, body, [])

    # Requests.

    def new_request(self, kind: str, key: str, via: list[str]) -> None:
        if kind == "get":
            return self.submit(kind, {"key": key}, via)
        # Versions mostly rise, but some requests carry a lower one than their predecessor.
        number = len(self.versions) + 1
        value, version = f"val-{random.getrandbits(16):04x}{number:04x}", 2 * number + 4
        self.versions[key, value] = version - 5 if number % 4 == 0 else version
        self.submit(kind, {"key": key, "value": value, "version": self.versions[key, value]}, via)

    def submit(self, kind: str, body: dict[str, Any], via: list[str]) -> None:
        server = random.choice(sorted(self.have_view.intersection(via) or self.have_view))
        self.request_count += 1
        self.unanswered[self.request_count] = (server, kind, body)
        self.asked.setdefault(body["key"], set()).add(server)
        self.report("requested", {"server": server, "type": kind, "key": body["key"]})
        least = self.acknowledged.get(body["key"], 0)
        self.request(server, kind, body, partial(self.answered, self.request_count, least), NEVER)

    def answered(self, number: int, least: int, reply: ServerMessage) -> None:
        if number not in self.unanswered:
            return
        server, kind, body = self.unanswered.pop(number)
        key = body["key"]
        if reply.type != kind + "_ok":
            self.reject("requests_answered", key,
                        f"{server} answers a {kind} of {key} with {reply.type}")
        elif kind == "put":
            self.acknowledged[key] = max(self.acknowledged.get(key, 0), body["version"])
            self.check_copies(key, body["version"], f"{server} replies put_ok for {key}")
        elif (value := reply["value"]) is not None and (key, str(value)) not in self.versions:
            self.reject("fresh_reads", key,
                        f"{server} returns {value!r} for {key}, which no put wrote")
        elif (version := self.versions.get((key, value), 0)) < least:
            self.reject("fresh_reads", key, f"{server} returns {version_text(version)} of {key},"
                        f" but version {least} was acknowledged before the get began")

    # Stores.

    def on_store_put(self, message: ServerMessage) -> None:
        key, version = message.field("key", str), message.field("version", int)
        store, event = self.stores[message.src], f"{message.src} stores version {version} of {key}"
        self.report("stored", {"server": message.src, "key": key, "version": version})
        if self.versions.get((key, message.field("value", str))) != version:
            self.reject("no_rollback", key, f"{event} as {message['value']!r}, which no put wrote")
        elif version < store.get(key, 0):
            self.reject("no_rollback", key, f"{event} over version {store[key]}")
        store[key] = version

    def on_store_delete(self, message: ServerMessage) -> None:
        key = message.field("key", str)
        self.stores[message.src].pop(key, None)
        self.report("deleted", {"server": message.src, "key": key})
        if key in self.acknowledged:
            self.check_copies(key, self.acknowledged[key], f"{message.src} deletes {key}")

    def check_copies(self, key: str, version: int, event: str) -> None:
        holders = [each for each in self.running() if self.stores[each].get(key, 0) >= version]
        holders += ["a crashed server" for each in self.lost_stores if each.get(key, 0) >= version]
        if len(holders) < self.copies:
            self.reject("enough_copies", key, f"{event}, and version {version} or higher then has"
                        f" {len(holders)} of {self.copies} copies ({', '.join(holders) or 'none'})")

    def audit(self) -> Task[None]:
        self.check("requests_answered", (
            (body["key"], f"{server} has not answered a {kind} of {body['key']}")
            for server, kind, body in self.unanswered.values()))
        placements = []
        for members in self.views:
            placements.append((yield from self.locate(members, self.keys, self.copies)))
        self.check("keys_on_replicas", self.misplaced_keys(placements[-1]))
        for server in self.running():
            reply = yield server, "inspect", {}
            self.check("no_needless_transfers", self.needless_transfers(reply, placements))
        self.views, self.asked = self.views[-1:], {}
        if self.down.isdisjoint(self.views[-1]):
            self.lost_stores.clear()

    def misplaced_keys(self, placement: Placement) -> Violations:
        for key, replicas in placement.lists.items():
            for server in self.running():
                expected = self.acknowledged.get(key, 0) if server in replicas else 0
                if (stored := self.stores[server].get(key, 0)) != expected:
                    yield key, (f"the replicas of {key} in epoch {self.epoch} are"
                                f" {', '.join(replicas)}, so {server} must store"
                                f" {version_text(expected)}, but it stores {version_text(stored)}")

    def needless_transfers(self, reply: ServerMessage,
                           placements: list[Placement]) -> Violations:
        keys = {value: key for key, value in self.versions}
        for transfer in reply.field("transfers", list):
            receiver, _, value = str(transfer).partition(" ")
            if key := keys.get(value):
                replica_sets = {frozenset(placement.lists[key]) for placement in placements}
                event = f"{reply.src} has sent a value of {key} to {receiver}"
                if key not in self.asked and len(replica_sets) == 1:
                    yield key, f"{event}, but the key had no request, and kept its replicas"
                elif receiver not in self.asked.get(key, set()).union(*replica_sets):
                    yield key, f"{event}, which was not its replica, and got no request for it"


def new_keys(count: int) -> list[str]:
    prefix = random.choice(("k", "user:", "cart/"))
    first = random.randrange(100_000)
    return [f"{prefix}{number}" for number in range(first, first + count)]


def version_text(version: int) -> str:
    return f"version {version}" if version else "no version"


class WithStories(Cluster):
    """With the parameter `members`, the first view, a story's actions replace the rounds."""

    parameter_names = Cluster.parameter_names + " members"

    def run_rounds(self) -> Task[None]:
        return self.run_story() if "members" in self.parameters else super().run_rounds()

    def run_story(self) -> Task[None]:
        self.copies, self.keys = self.parameters["copies"], []
        self.open: list[tuple[dict[str, Any], Message]] = []  # each request's body and action
        self.settled_at = 0.0
        self.has_faults = True
        self.announce(self.parameters["members"], [], 0)
        for server in self.node_ids:
            self.send_views(server, self.epoch)
        while self.has_faults:
            yield BUSY
        yield SETTLING
        if self.keys and not self.lost_stores:
            yield from self.audit()

    def healed(self) -> None:
        self.has_faults = False

    def crashed(self, server: str) -> None:
        if "members" in self.parameters:
            self.request(server, "inspect", {}, self.restarted, MOMENT * 4)
            if self.have_view <= {server}:  # no server is left to repeat them at
                self.unanswered.clear()
        super().crashed(server)
        if "members" in self.parameters:
            self.stores[server] = {}

    def reject(self, rule: str, key: str, text: str) -> None:
        if "members" in self.parameters and rule == "fresh_reads":
            text += ("; correct code may do so if a server restarted, or the get began, before a"
                     " crash or a view change had settled (README.md, rule 4)")
        super().reject(rule, key, text)

    def restarted(self, reply: ServerMessage) -> None:
        self.down.discard(reply.src)

    def action_put(self, action: Message) -> None:
        key, word = action["put"]
        version = len(self.versions) + 1
        value = f"{word}#{version}"  # the checks identify a put by its value
        self.versions[key, value] = version
        self.ask(action, {"key": key, "value": value, "version": version})

    def action_get(self, action: Message) -> None:
        if (unsettled := self.settled_at - time.monotonic()) > 0:
            self.set_timer(action.src, unsettled + MOMENT, partial(self.action_get, action))
        else:
            self.ask(action, {"key": action["get"]})

    def action_join(self, action: Message) -> None:
        self.change_view(action, {*self.views[-1], action["join"]})

    def action_leave(self, action: Message) -> None:
        self.change_view(action, set(self.views[-1]) - {action["leave"]})

    def change_view(self, action: Message, members: set[str]) -> None:
        if len(members) < self.copies:
            return self.answer(action, "refused")
        self.announce(sorted(members), [], 0)
        self.settled_at = time.monotonic() + SETTLING
        self.answer(action)

    def ask(self, action: Message, body: dict[str, Any]) -> None:
        if " " in body["key"] or not self.have_view:
            return self.answer(action, "refused")
        self.keys = sorted({*self.keys, body["key"]})
        self.open.append((body, action))
        self.submit(action.type, body, [action["to"]])

    def answered(self, number: int, least: int, reply: ServerMessage) -> None:
        if "members" in self.parameters and number in self.unanswered:
            action = next(each for body, each in self.open if body is self.unanswered[number][2])
            value = reply.body.get("value")
            self.answer(action, "ok", value.rsplit("#", 1)[0] if isinstance(value, str) else value)
        super().answered(number, least, reply)


if __name__ == "__main__":
    WithStories().run()
