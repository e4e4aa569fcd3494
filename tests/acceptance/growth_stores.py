"""A store for each property, model and workload of `ordain check`, for growth.py.

A store executes random operations correctly. A failing history ends with operations that its check
must refute, because a search has the most to exclude when the violation comes last.
"""
import random
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from growth_histories import Event, Operation, alone, concurrent

WHOLE_READS = 20  # of a growing collection, so that the file grows in proportion to the operations
MOST_LAG = 200  # the writes by which a replica may be behind


@dataclass(frozen=True)
class Shape:
    clients: int
    keys: int
    lost: float = 0

    def __str__(self) -> str:
        return f"{self.clients} clients, {self.keys} keys{', timeouts' if self.lost else ''}"


FEW, CROWD, MANY = Shape(5, 2), Shape(50, 2), Shape(50, 200, 0.005)
ALL = (FEW, CROWD, Shape(5, 2000), MANY)


class Store:
    def __init__(self, count: int, shape: Shape) -> None:
        self.count, self.shape = count, shape
        self.items: dict[int, list[Any]] = defaultdict(list)
        self.client = self.key = 0
        self.rng = random.Random()

    def execute(self, number: int, rng: random.Random, client: int) -> Operation:
        self.rng, self.client, self.key = rng, client, rng.randrange(self.shape.keys)
        return self.keyed(self.step(number, self.items[self.key]), self.key)

    def keyed(self, operation: Operation, key: int) -> Operation:
        return *operation[:3], {"key": key, "exact": True} | dict(*operation[3:])

    def reads(self, share: float = 0.5) -> bool:
        return self.rng.random() < share

    def step(self, number: int, items: list[Any]) -> Operation:
        """Executes an operation on a key, whose state is `items`."""
        raise NotImplementedError

    def ending(self, items: list[Any]) -> list[Operation]:
        """Returns the last operations of each key, such as a final read."""
        return []

    def violation(self, items: list[Any]) -> list[Operation]:
        raise NotImplementedError


class Register(Store):
    def value(self, number: int) -> int:
        return number

    def step(self, number: int, items: list[Any]) -> Operation:
        if self.reads():
            return "read", None, items[-1] if items else None
        items.append(self.value(number))
        return "write", items[-1], items[-1]

    def violation(self, items: list[Any]) -> list[Operation]:
        return [("write", -1, -1), ("write", -2, -2), ("read", None, -1)]


class RepeatingRegister(Register):
    def value(self, number: int) -> int:
        return self.rng.randrange(5)


class CasRegister(Register):
    def step(self, number: int, items: list[Any]) -> Operation:
        if not items or self.reads(0.7):
            return super().step(number, items)
        items.append(number)
        return "cas", items[-2:], items[-2:]


class Replicas(Register):
    """Each client reads a replica that lags behind, but has all that this client has seen."""

    def __init__(self, count: int, shape: Shape) -> None:
        super().__init__(count, shape)
        self.writes = 0
        self.applied: dict[int, int] = defaultdict(int)

    def step(self, number: int, items: list[Any]) -> Operation:
        if self.reads():
            applied = max(self.applied[self.client], self.writes - self.rng.randrange(MOST_LAG))
            self.applied[self.client] = applied
            return "read", None, next((v for at, v in reversed(items) if at <= applied), None)
        self.applied[self.client] = self.writes = self.writes + 1
        items.append((self.writes, self.value(number)))
        return "write", items[-1][1], items[-1][1]


class RepeatingReplicas(Replicas, RepeatingRegister):
    pass


class ForkedReplicas(Replicas):
    """Its violation is causally consistent: two clients miss each other's writes."""

    def violation(self, items: list[Any]) -> list[Operation]:
        def of(client: int, function: str, key: int, value: int) -> Operation:
            argument = value if function == "write" else None
            return function, argument, value, {"process": client, "key": key}

        other = 10**9  # a client that no timeout has replaced
        return [of(0, "write", 0, -1), of(other, "write", 1, -1), of(0, "write", 0, -2),
                of(other, "write", 1, -2), of(0, "read", 1, -1), of(other, "read", 0, -1)]


class RegressingReplicas(Replicas):
    """Its violation is a read of a value that was overwritten a third of the history ago."""

    def violation(self, items: list[Any]) -> list[Operation]:
        return [("read", None, items[-1][1]), ("read", None, items[len(items) * 2 // 3][1])]


class VersionedRegister(Store):
    def step(self, number: int, items: list[Any]) -> Operation:
        if items and self.reads():
            return "read", [None, None], [len(items), items[-1]]
        items.append(number)
        return "write", [None, number], [len(items), number]

    def violation(self, items: list[Any]) -> list[Operation]:
        return [("write", [None, -1], [len(items) + 1, -1]),
                ("read", [None, None], [len(items), items[-1]])]


class Texts(Store):
    def step(self, number: int, items: list[Any]) -> Operation:
        if self.reads():
            return "get", None, "".join(items) or None
        if is_put := self.reads(0.2):
            items.clear()
        items.append(f"{number},")
        return "put" if is_put else "append", items[-1], items[-1]

    def violation(self, items: list[Any]) -> list[Operation]:
        return [("put", "a", "a"), ("append", "b", "b"), ("get", None, "a")]


class Queue(Store):
    add, take, end = "enqueue", "dequeue", 0

    def step(self, number: int, items: list[Any]) -> Operation:
        if self.reads():
            return self.take, None, items.pop(self.end) if items else None
        items.append(number)
        return self.add, number, number

    def violation(self, items: list[Any]) -> list[Operation]:
        return [(self.add, -1, -1), (self.add, -2, -2), (self.take, None, -2 - self.end)]


class Stack(Queue):
    add, take, end = "push", "pop", -1


class DrainedQueue(Queue):
    def ending(self, items: list[Any]) -> list[Operation]:
        return [("drain", None, items)]

    def violation(self, items: list[Any]) -> list[Operation]:
        return [("enqueue", -1, -1), ("drain", None, [])]


class Set(Store):
    add = "add"

    def step(self, number: int, items: list[Any]) -> Operation:
        if self.reads(WHOLE_READS * self.shape.keys / self.count / 4):
            return "read", None, list(items)
        items.append(number)
        return self.add, number, number

    def ending(self, items: list[Any]) -> list[Operation]:
        return [("read", None, items, {"final?": True})]

    def violation(self, items: list[Any]) -> list[Operation]:
        return [(self.add, -1, -1), *self.ending(items)]


class Broadcast(Set):
    add = "broadcast"


class Members(Store):
    def step(self, number: int, items: list[Any]) -> Operation:
        element = self.rng.randrange(10)
        function, present = self.rng.choice(("add", "remove", "contains")), element in items
        if function == "add" and not present:
            items.append(element)
        if function == "remove" and present:
            items.remove(element)
        return function, element, present != (function == "add")

    def violation(self, items: list[Any]) -> list[Operation]:
        return [("add", -1, True), ("contains", -1, False)]


class Counter(Store):
    def step(self, number: int, items: list[Any]) -> Operation:
        if self.reads():
            return "read", None, len(items)
        items.append(1)
        return "add", 1, 1

    def ending(self, items: list[Any]) -> list[Operation]:
        return [("read", None, len(items), {"final?": True})]

    def violation(self, items: list[Any]) -> list[Operation]:
        return [("add", 1000, 1000), *self.ending(items)]


class Lock(Store):
    def step(self, number: int, items: list[Any]) -> Operation:
        if items and self.reads():
            return "release", None, items.pop()
        is_free = not items
        items[:] = [True]
        return "acquire", None, is_free

    def violation(self, items: list[Any]) -> list[Operation]:
        return [("acquire", None, True)] * 20  # more than the indeterminate releases can explain


class FencedLock(Store):
    def step(self, number: int, items: list[Any]) -> Operation:
        if items and self.reads():
            return "write", [number, len(items)], True
        items.append(number)
        return "acquire", 10, len(items)

    def violation(self, items: list[Any]) -> list[Operation]:
        return [("write", [-1, len(items)], True), ("write", [-2, 0], True)]


class Log(Store):
    def step(self, number: int, items: list[Any]) -> Operation:
        unread = [i for i in range(max(0, len(items) - 20), len(items)) if items[i] > 0]
        if unread and self.reads(0.7):
            items[unread[0]] *= -1
            return "read", unread[0], -items[unread[0]]
        items.append(number)
        return "append", number, number

    def violation(self, items: list[Any]) -> list[Operation]:
        return [("read", 0, None)]


class Bank(Store):
    OPENING = 1_000_000

    def step(self, number: int, items: list[Any]) -> Operation:
        items += [self.OPENING] * (5 - len(items))
        if self.reads():
            return "read", None, dict(enumerate(items))
        (payer, payee), amount = self.rng.sample(range(5), 2), self.rng.randrange(1, 100)
        items[payer] -= amount
        items[payee] += amount
        transfer = {"from": payer, "to": payee, "amount": amount}
        return "transfer", transfer, transfer

    def keyed(self, operation: Operation, key: int) -> Operation:
        return super().keyed((*operation, {"initial": [self.OPENING] * 5}), key)

    def violation(self, items: list[Any]) -> list[Operation]:
        return [("read", None, dict(enumerate([items[0] + 1, *items[1:]])))]


class Unkeyed(Store):
    def keyed(self, operation: Operation, key: int) -> Operation:
        return operation


class Transactions(Unkeyed):
    """Serializable transactions on registers, with blind writes."""
    write = "w"

    def seen(self, key: int) -> Any:
        return self.items[key][-1] if self.items[key] else None

    def keys(self, number: int) -> list[int]:
        return self.rng.sample(range(self.shape.keys), 2)

    def transaction(self, *steps: list[Any]) -> Operation:
        return "txn", [[f, k, None if f == "r" else v] for f, k, v in steps], steps

    def step(self, number: int, items: list[Any]) -> Operation:
        steps = []
        for key in self.keys(number):
            if self.reads():
                steps.append(["r", key, self.seen(key)])
            else:
                self.items[key].append(number)
                steps.append([self.write, key, number])
        return self.transaction(*steps)

    def violation(self, items: list[Any]) -> list[Operation]:
        """Returns a fractured read, which only read committed and weaker levels allow."""
        both = [self.transaction([self.write, 0, v], [self.write, 1, v]) for v in (-1, -2)]
        return [*both, self.transaction(["r", 0, -1], ["r", 1, -2])]


class LongFork(Unkeyed):
    def step(self, number: int, items: list[Any]) -> Operation:
        first = number // 10 * 2
        key = first + self.rng.randrange(2)
        if not self.items[key] and self.reads():
            self.items[key].append(1)
            return "write", [["w", key, 1]], [["w", key, 1]]
        return "read", None, [["r", k, 1 if self.items[k] else None] for k in (first, first + 1)]

    def violation(self, items: list[Any]) -> list[Operation]:
        return [*(("write", [["w", key, 1]], [["w", key, 1]]) for key in (-1, -2)),
                *(("read", None, [["r", -1, a], ["r", -2, b]]) for a, b in ((1, None), (None, 1)))]


class Ids(Unkeyed):
    def step(self, number: int, items: list[Any]) -> Operation:
        return "generate", None, number

    def violation(self, items: list[Any]) -> list[Operation]:
        return [("generate", None, -1)] * 2


class Echo(Unkeyed):
    def step(self, number: int, items: list[Any]) -> Operation:
        return "echo", number, number

    def violation(self, items: list[Any]) -> list[Operation]:
        return [("echo", 1, 2)]


class Kafka(Unkeyed):
    def step(self, number: int, items: list[Any]) -> Operation:
        items.append(number)
        return "send", [["send", self.key, number]], [["send", self.key, [len(items), number]]]

    def ending(self, items: list[Any]) -> list[Operation]:
        return [("poll", [["poll"]], [["poll", {self.key: list(enumerate(items, 1))}]])]

    def violation(self, items: list[Any]) -> list[Operation]:
        return [("send", [["send", 0, -1]], [["send", 0, [len(items), -1]]])]


class EventualKv(Register):
    def step(self, number: int, items: list[Any]) -> Operation:
        function, argument, result = super().step(number, items)
        return function, "n1" if function == "read" else argument, result

    def ending(self, items: list[Any]) -> list[Operation]:
        return [("final-read", "n1", items[-1] if items else None)]

    def violation(self, items: list[Any]) -> list[Operation]:
        return [("final-read", "n2", None)]


class Jobs(Unkeyed):
    def step(self, number: int, items: list[Any]) -> Operation:
        if self.client > 0:
            return "status", number, "running"
        items.append(number)
        return "submit", None, number

    def ending(self, items: list[Any]) -> list[Operation]:
        return [("final-check", job, "done") for job in items]

    def violation(self, items: list[Any]) -> list[Operation]:
        return [("submit", None, -1), ("final-check", -1, "running")]


@dataclass
class Check:
    name: str
    store: type[Store]
    options: tuple[str, ...]
    shapes: tuple[Shape, ...] = (FEW, MANY)
    size: int = 3000


def model(name: str, store: type[Store], detail: str = "", **more: Any) -> Check:
    return Check(f"model: {name}{detail}", store, ("--property", "linearizable", "--model", name),
                 **more)


def workload(name: str, store: type[Store], **more: Any) -> Check:
    return Check(f"workload: {name}", store, ("--property", "workload", "--model", name), **more)


def order(name: str, what: str, store: type[Store], shapes: tuple[Shape, ...] = ALL) -> Check:
    return Check(f"{name}: {what}", store, ("--property", name), shapes)


# The shapes for which tools/docs/histories.md says that a search is exponential are left out.
CHECKS = [
    model("register", CasRegister, shapes=ALL), model("register", RepeatingRegister, ", 5 values"),
    model("versioned-register", VersionedRegister),
    model("multi-register", Transactions, shapes=(FEW,)),
    model("kv", Texts), model("queue", Queue, shapes=(FEW, CROWD, MANY)),
    model("stack", Stack, shapes=(FEW, CROWD, MANY)), model("set", Set, shapes=(FEW, CROWD, MANY)),
    model("set", Members, ", removals"), model("counter", Counter), model("lock", Lock),
    model("fenced-lock", FencedLock), model("log", Log), model("bank", Bank),
    workload("bank", Bank), workload("counter", Counter), workload("g-counter", Counter),
    workload("pn-counter", Counter), workload("set", Set), workload("set-full", Set),
    workload("broadcast", Broadcast), workload("unique-ids", Ids),
    workload("total-queue", DrainedQueue, shapes=(FEW, Shape(50, 200))),
    workload("long-fork", LongFork), workload("echo", Echo),
    workload("kafka", Kafka), workload("eventual-kv", EventualKv), workload("jobs", Jobs),
    order("sequential", "fresh reads", CasRegister), order("sequential", "lag", ForkedReplicas),
    order("sequential", "lag, an old read", RegressingReplicas, (FEW, CROWD)),
    order("sequential", "lag, 5 values", RepeatingReplicas, (FEW,)),
    order("causal", "lag", Replicas), order("session", "lag", Replicas),
    Check("isolation: blind writes", Transactions, (), ALL),
]


def history(check: Check, shape: Shape, fails: bool, count: int) -> Iterator[Event]:
    store = check.store(count, shape)
    yield from concurrent(count, shape.clients, shape.lost, store.execute)
    for store.key in range(shape.keys):
        for operation in store.ending(store.items[store.key]):
            yield from alone(*store.keyed(operation, store.key))
    for operation in store.violation(store.items[0]) if fails else []:
        yield from alone(*store.keyed(operation, 0))
