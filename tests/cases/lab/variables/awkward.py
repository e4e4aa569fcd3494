"""A node whose attributes are huge, cyclic or dangerous to print. Its timer `exit` crashes it."""
import collections
import enum
import sys

from ordain_lab import Node

Role = enum.Enum("Role", "FOLLOWER LEADER")
Entry = collections.namedtuple("Entry", "term command")


def hang(*_: object) -> None:
    while True:
        pass


TRAPS = dict.fromkeys(["__repr__", "__str__", "__iter__", "__len__", "__getattribute__"], hang)
node = Node()
trap = type("Trap", (), {**TRAPS, "size": property(hang), "__slots__": ("kept", "unset")})()
trap.kept = 1
cycle: list[object] = [1]
cycle.append(cycle)
wide: list[object] = []
for _ in range(50):
    wide = [wide] * 50
vars(node).update(
    trap=trap, trapped_list=type("TrapList", (list,), TRAPS)([2]), cycle=cycle, wide=wide,
    huge=list(range(100_000)), text="x" * 1_000_000, number=1 << 100_000, nan=float("nan"),
    markup="</script><b>\x1b[2J\ud800", role=Role.LEADER, entry=Entry(1, None), votes={"b", "a"},
    keys={1: 0, "1": 0, (1, 2): 0}, stream=iter([1]))
vars(node)["on_echo"] = lambda request: node.reply(request, "echo_ok", {"echo": request["echo"]})
node.set_timer("exit", 3600, lambda: sys.exit(1))
node.run()
