"""A solution in which workers send their status and rename their own files. The coordinator
reacts at once, detects crashes, and uses the shortest timeouts that the handout allows."""
import time

from machine import COORDINATOR

INTERVAL = 0.2
OVERDUE = 1.5
SILENCE = 1.5


class Coordinator:
    def __init__(self, node):
        self.node = node
        self.job = None
        self.outputs = []
        self.inputs = {}  # by task
        self.published = set()
        self.stored = {}  # by task: the order that computed it
        self.latest = {}  # by task: its latest order, while that has no result
        self.orders = {}  # by worker: its open order
        self.incarnations = {}
        self.seen = {}  # by worker that is not suspected: the time of its last status
        self.last_id = 0

    def submit(self, job):
        tasks = {}
        for data in job["datasets"]:
            tasks[data["name"]] = [f"{data['name']}.{i}" for i in range(data["partitions"])]
            for i, task in enumerate(tasks[data["name"]]):
                self.inputs[task] = [tasks[parent][i] for parent in data["narrow"]]
                for parent in data["wide"]:
                    self.inputs[task] += tasks[parent]
        self.job, self.outputs = job["id"], tasks[job["output"]]
        self.schedule(time.monotonic())

    def on_status(self, status):
        worker, now = status.src, time.monotonic()
        known = self.incarnations.get(worker, 0)
        if status["incarnation"] < known:
            return
        if status["incarnation"] > known:
            self.incarnations[worker] = status["incarnation"]
            self.forget(worker)
            self.orders.pop(worker, None)
        self.seen[worker] = now
        order = self.orders.get(worker)
        if order and status["id"] < order["id"]:
            self.send_order(order)
        elif order and status["missing"] is not None:
            del self.orders[worker]
            self.take_result(order, status["missing"])
        self.schedule(now)

    def take_result(self, order, missing):
        task = order["task"]
        if not missing or self.latest.get(task) is order:
            self.latest.pop(task, None)
        for name in missing:
            if self.stored.get(name) is order["copies"][name]:
                del self.stored[name]
        if missing:
            return
        if order["file"]:
            self.published.add(task)
        else:
            self.stored.setdefault(task, order)

    def forget(self, worker):
        for table in (self.stored, self.latest):
            for task in [task for task in table if table[task]["worker"] == worker]:
                del table[task]

    def needed(self):
        tasks = [task for task in self.outputs if task not in self.published]
        for task in tasks:
            tasks += [name for name in self.inputs[task]
                      if name not in self.stored and name not in tasks]
        return tasks

    def schedule(self, now):
        for worker in [worker for worker in self.seen if now - self.seen[worker] > SILENCE]:
            del self.seen[worker]
            self.forget(worker)
        needed = self.needed()
        if self.job and not needed:
            self.node.finish(self.job)
            self.job = None
        ready = [task for task in needed
                 if all(name in self.stored for name in self.inputs[task])
                 and (task not in self.latest or now - self.latest[task]["time"] > OVERDUE)]
        free = [worker for worker in self.seen if worker not in self.orders]
        for worker, task in zip(free, ready):
            self.last_id += 1
            order = {"id": self.last_id, "task": task, "worker": worker, "time": now,
                     "file": f"tmp/{self.last_id}" if task in self.outputs else "",
                     "copies": {name: self.stored[name] for name in self.inputs[task]}}
            self.orders[worker] = self.latest[task] = order
            self.send_order(order)

    def send_order(self, order):
        self.node.send(order["worker"], "order", {
            "id": order["id"], "task": order["task"], "file": order["file"],
            "incarnation": self.incarnations[order["worker"]],
            "sources": {name: copy["worker"] for name, copy in order["copies"].items()}})


class Worker:
    def __init__(self, node):
        self.node = node
        self.id, self.missing = 0, None  # the last order, and its result
        self.send_status()

    def send_status(self):
        self.node.send(COORDINATOR, "status", {"incarnation": self.node.incarnation,
                                               "id": self.id, "missing": self.missing})
        self.node.set_timer("status", INTERVAL, self.send_status)

    def on_order(self, order):
        if order["incarnation"] == self.node.incarnation and order["id"] > self.id:
            self.id, self.missing = order["id"], None
            self.node.execute(order["task"], order["sources"], order["file"],
                              lambda missing: self.executed(order, missing))

    def executed(self, order, missing):
        if order["file"] and not missing:
            self.node.rename(order["file"], "out/" + order["task"], lambda: self.end([]))
        else:
            self.end(missing)

    def end(self, missing):
        self.missing = missing
        self.send_status()
