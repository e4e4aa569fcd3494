"""Serves a replicated set. Usage: pysyncobj_server.py ENTRIES_PER_DUMP HOST:PORT PEER:PORT..."""
import importlib
import socketserver
import sys

pysyncobj = importlib.import_module("pysyncobj")  # it has no type hints
numbers = importlib.import_module("pysyncobj.batteries").ReplSet()
settings = pysyncobj.SyncObjConf(journalFile="journal", fullDumpFile="dump",
                                 logCompactionMinEntries=int(sys.argv[1]), connectionRetryTime=0.5)
node = pysyncobj.SyncObj(sys.argv[2], sys.argv[3:], settings, consumers=[numbers])


class Handler(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        """Adds each line's number, and responds with the set once the addition is committed."""
        for line in self.rfile:
            try:
                numbers.add(int(line), sync=True, timeout=1)
            except pysyncobj.SyncObjException:
                return
            self.wfile.write(" ".join(map(str, numbers.rawData().copy())).encode() + b"\n")


socketserver.ThreadingTCPServer.allow_reuse_address = True
socketserver.ThreadingTCPServer(("", 7000), Handler).serve_forever()
