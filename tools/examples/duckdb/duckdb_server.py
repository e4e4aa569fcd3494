"""Runs each line as SQL, and responds with the first value. Usage: duckdb_server.py LIBRARY"""
import socketserver
import sys
from ctypes import CDLL, byref, c_char_p, c_uint64, c_void_p

library = CDLL(sys.argv[1])  # it starts much faster than DuckDB's Python module
library.duckdb_result_error.restype = library.duckdb_value_varchar.restype = c_char_p
database, connection, error = c_void_p(), c_void_p(), c_char_p()


def execute(sql: bytes) -> bytes:
    result = (c_uint64 * 6)()  # a duckdb_result
    try:
        if library.duckdb_query(connection, sql, result):
            raise RuntimeError(library.duckdb_result_error(result).decode())
        return library.duckdb_value_varchar(result, c_uint64(0), c_uint64(0)) or b""
    finally:
        library.duckdb_destroy_result(result)


class Handler(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        for line in self.rfile:
            self.wfile.write(execute(line) + b"\n")


if library.duckdb_open_ext(b"set.db", byref(database), None, byref(error)):
    sys.exit((error.value or b"").decode())
library.duckdb_connect(database, byref(connection))
execute(b"create table if not exists numbers (value int)")
socketserver.TCPServer.allow_reuse_address = True
socketserver.TCPServer(("0.0.0.0", 7000), Handler).serve_forever()
