"""A correct echo node. It first calls the function that its argument names."""
import json
import os
import sys


def plain():
    pass


def thread_pool():
    from multiprocessing.pool import ThreadPool
    assert ThreadPool(2).map(abs, [-1]) == [1]


def large_write():
    from subprocess import PIPE, Popen
    child = Popen(["wc", "-c"], stdin=PIPE, stdout=PIPE, bufsize=0)
    child.stdin.write(bytes(200_000))
    child.stdin.close()
    assert int(child.stdout.read()) == 200_000


def fresh_state():
    path = "/tmp/" + os.environ["STATE"]
    if os.path.exists(path):
        os.remove(path)


globals()[sys.argv[1]]()
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if "echo" in body:
        reply["echo"] = body["echo"]
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
