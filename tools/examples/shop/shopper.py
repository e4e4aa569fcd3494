"""Places orders, and audits the shop once the faults have ended."""
from ordain_client import Indeterminate, Lines, Workload, always, sometimes
from ordain_common import Resp, http

attempted: set[int] = set()
confirmed: set[int] = set()


class Shopper(Workload):
    def order(self, number: int) -> None:
        attempted.add(number)
        http(self.server, f"PUT /orders/{number}")
        confirmed.add(number)

    def audit(self) -> None:
        books = http(self.server, "GET /books")
        if books["outbox"] or Resp("queue1:6379").call("LLEN orders") > 0:
            raise Indeterminate("some orders are still in progress")
        orders = set(books["orders"])
        charged = [int(order) for order in Lines("payments1", 7000).call("list").split()]
        unpaid = sorted(orders - set(charged))
        twice = sorted(order for order in orders if charged.count(order) > 1)
        always(confirmed <= orders, "each confirmed order is stored", sorted(confirmed - orders))
        always(not unpaid, "each order is charged", unpaid)
        always(not twice, "no order is charged twice", twice)
        always(books["sold"] == len(orders), "the stock matches the orders",
               {"sold": books["sold"], "orders": len(orders)})
        sometimes(orders & (attempted - confirmed), "a confirmation is lost")

    def step(self) -> None:
        number = self.unique()
        self.perform("order", lambda: self.order(number), value=number)

    def final(self) -> None:
        self.perform("audit", self.audit, read_only=True)


Shopper(["web1:8000"], pause=0.05).run()
