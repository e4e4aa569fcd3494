"""Two threads add to one total. With an argument, they take a lock, and the program is correct."""
import sys
import threading

ROUNDS = 200_000
lock = threading.Lock()
total = 0


def successor(number):
    return number + 1


def add():
    global total
    for _ in range(ROUNDS):
        total = successor(total)


def add_under_lock():
    global total
    for _ in range(ROUNDS):
        with lock:
            total = successor(total)


threads = [threading.Thread(target=add_under_lock if sys.argv[1:] else add) for _ in range(2)]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join()
sys.exit(total != 2 * ROUNDS)
