"""Fails if a file below a folder has a text, also in base64 or compressed. Usage: FOLDER TEXT"""
import base64
import re
import sys
import zlib
from pathlib import Path


def forms(data):
    yield data
    for part in re.findall(rb"[A-Za-z0-9+/_-]{24,}", data):
        for start in range(4):
            yield from unpacked(base64.urlsafe_b64decode(part[start:][:(len(part) - start) & ~3]))
    yield from unpacked(data)


def unpacked(data):
    yield data
    for window in (-15, 47):  # raw; gzip or zlib
        try:
            yield zlib.decompressobj(window).decompress(data)
        except zlib.error:
            pass


folder, text = sys.argv[1:]
files = [path for path in Path(folder).rglob("*") if path.is_file()]
found = [str(path) for path in files
         if any(text.encode() in form for form in forms(path.read_bytes()))]
if found or not files:
    sys.exit(f"{text} is in {found}")
