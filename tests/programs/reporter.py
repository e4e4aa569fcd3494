#!/usr/bin/env python3
"""An echo node that reports the facts of a Raft server, with n0 as the leader.

With the argument "two", n1 claims the same term at its third entry.
"""
import json
import sys


def report(fact, **fields):
    print("ordain-fact", json.dumps({"fact": fact, **fields}), file=sys.stderr, flush=True)


def send(src, dest, **body):
    print(json.dumps({"src": src, "dest": dest, "body": body}), flush=True)


def main():
    peers, index = [], 0
    for line in sys.stdin:
        message = json.loads(line)
        me, body = message["dest"], message["body"]
        if body["type"] == "init":
            peers = [name for name in body["node_ids"] if name != me]
            report("term", term=1)
            if me == "n0":
                report("elected", term=1)
            send(me, message["src"], type="init_ok", in_reply_to=body["msg_id"])
        elif body["type"] == "echo":
            send(me, message["src"], type="echo_ok", in_reply_to=body["msg_id"], echo=body["echo"])
            if me == "n0":
                index += 1
                report("appended", index=index, term=1, entry=body["echo"])
                for peer in peers:
                    send(me, peer, type="append_entries", index=index, entry=body["echo"])
        elif body["type"] == "append_entries":
            report("appended", index=body["index"], term=1, entry=body["entry"])
            if sys.argv[1:] == ["two"] and me == "n1" and body["index"] == 3:
                report("elected", term=1)
            send(me, "n0", type="append_entries_ok", index=body["index"])
        elif body["type"] == "append_entries_ok" and body["index"] == index:
            report("committed", index=index)


main()
