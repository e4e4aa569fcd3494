"""The shop's HTTP service. It stores each order, and a thread relays new ones to the queue."""
import contextlib
import http.server
import json
import socket
import socketserver
import sqlite3
import sys
import threading
import time

from ordain_client import Indeterminate, Rejected
from ordain_common import Resp

BUG = sys.argv[1]
FIRST_STOCK = 1_000_000

lock = threading.Lock()  # of the database connection
database = sqlite3.connect("shop.db", check_same_thread=False)
database.executescript(f"""
    PRAGMA locking_mode = EXCLUSIVE;
    PRAGMA journal_mode = WAL;
    CREATE TABLE IF NOT EXISTS orders (id INTEGER PRIMARY KEY, in_outbox);
    CREATE TABLE IF NOT EXISTS stock AS SELECT {FIRST_STOCK} AS items;""")


def column(query: str) -> list[int]:
    return [row[0] for row in database.execute(query)]


def publish(orders: list[int]) -> None:
    with contextlib.closing(Resp("queue1:6379")) as queue:
        queue.call("RPUSH orders " + " ".join(map(str, orders)))


def place(order: int) -> None:
    with lock:
        [items] = column("SELECT items FROM stock")
    if items == 0:
        raise LookupError("the item is sold out")
    time.sleep(0.002)  # stands for other work, such as computing the price
    with lock, database:
        if BUG != "race":  # another thread may have sold an item since the first read
            [items] = column("SELECT items FROM stock")
        database.execute("UPDATE stock SET items = ?", [items - 1])
        database.execute("INSERT INTO orders VALUES (?, ?)", [order, BUG != "dual_write"])
    if BUG == "dual_write":  # nothing repeats this write if it fails
        publish([order])


def relay_outbox() -> None:
    """An order leaves the outbox only once the queue has it, so the queue may get it twice."""
    while True:
        time.sleep(0.3)
        with lock:
            orders = column("SELECT id FROM orders WHERE in_outbox")
        if not orders:
            continue
        with contextlib.suppress(OSError, Indeterminate, Rejected):
            publish(orders)
            with lock, database:
                database.executemany("UPDATE orders SET in_outbox = 0 WHERE id = ?", zip(orders))


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = 4096

    def do_PUT(self) -> None:
        place(int(self.path.removeprefix("/orders/")))
        self.respond({})

    def do_GET(self) -> None:
        with lock:
            books = {"orders": column("SELECT id FROM orders"),
                     "outbox": column("SELECT id FROM orders WHERE in_outbox"),
                     "sold": FIRST_STOCK - column("SELECT items FROM stock")[0]}
        self.respond(books)

    def respond(self, value: object) -> None:
        body = json.dumps(value).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


socket.setdefaulttimeout(2)
threading.Thread(target=relay_outbox).start()
socketserver.ThreadingTCPServer.allow_reuse_address = True
socketserver.ThreadingTCPServer(("0.0.0.0", 8000), Handler).serve_forever()
