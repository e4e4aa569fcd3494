"""Serves every workload from a log of requests. Usage: module_server.py BEHAVIOUR INDEX"""
import collections
import json
import select
import socket
import sys
import time

MODE, INDEX = sys.argv[1:]
registers, numbers, balances, lists = {}, [], [100] * 3, collections.defaultdict(list)


def apply(f, a=None, b=None, c=None):
    if f == "write":
        registers[a] = b
    elif f == "cas":
        if registers.get(a) != b and MODE != "unconditional":
            return False
        registers[a] = c
    elif f == "add":
        numbers.append(a)
    elif f == "take":
        return numbers.pop(-1 if MODE == "stack" else 0) if numbers else None
    elif f == "transfer":
        if balances[a] < c:
            return False
        balances[a] -= c
        balances[b] += 0 if MODE == "no_credit" else c
    elif f == "txn":
        return [list(lists[key]) if g == "r" else lists[key].append(value) for g, key, value in a]
    else:
        return {"get": registers.get(a), "numbers": numbers, "balances": balances}[f]
    return True


def respond(line, count):
    request = json.loads(line)
    if MODE == "last_leads" and INDEX != "3" or MODE == "no_reads" and request == ["numbers"]:
        return "refused"
    if MODE == "last_writes" and INDEX != "3" and request[0] == "add":
        return "refused"
    if MODE == "ignores" and request[0] in ("write", "cas", "add", "transfer"):
        return True
    if MODE == "ignores":
        lists.clear()
    if MODE != "forgets":
        log.write(line)
    if MODE == "late" and count % 20 == 10:
        time.sleep(1.2)  # the client has given up, but the request takes effect
    result = apply(*request)
    return "refused" if MODE == "false_refusal" and count == 10 else result


log = open("log", "ab+", buffering=0)
log.seek(0)
for entry in log.read().splitlines():
    apply(*json.loads(entry))
sockets, served = [socket.create_server(("0.0.0.0", 7000))], 0
if MODE == "hangs_at_restart" and log.tell() > 0:
    time.sleep(1000)
while True:
    for ready in select.select(sockets, [], [])[0]:
        if ready is sockets[0]:
            sockets.append(ready.accept()[0])
            continue
        try:
            received = ready.makefile("rb").readline()
            if not received.endswith(b"\n"):
                raise ConnectionError
            served += 1
            ready.sendall(json.dumps(respond(received, served)).encode() + b"\n")
        except OSError:
            sockets.remove(ready)
            ready.close()
