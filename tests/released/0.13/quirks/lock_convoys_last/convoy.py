"""Threads update a total under a lock. Usage: convoy.py THREADS ROUNDS SECONDS"""
import sys
import threading
import time

count, rounds, limit = int(sys.argv[1]), int(sys.argv[2]), float(sys.argv[3])
lock = threading.Lock()
total = 0


def plus_one(number):
    return number + 1


def work():
    global total
    for _ in range(rounds):
        with lock:
            total = plus_one(total)


start = time.monotonic()
threads = [threading.Thread(target=work) for _ in range(count)]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join()
assert total == count * rounds
sys.exit(time.monotonic() - start > limit)
