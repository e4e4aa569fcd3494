"""Writes a UTF-8 file into the folder `forms`, in each form that Ordain reads as the same text."""
import gzip
import sys
from pathlib import Path

text = Path(sys.argv[1]).read_text(encoding="utf-8")
plain = text.encode()
windows = "\ufeff" + text.replace("\n", "\r\n")
forms = {
    "windows": windows.encode(),
    "cr": text.replace("\n", "\r").encode(),
    "no_final_newline": plain.rstrip(b"\n"),
    "utf32le_bom": windows.encode("utf-32-le"),
    "utf16be_bom": windows.encode("utf-16-be"),
    "utf16le_bom.gz": gzip.compress(windows.encode("utf-16-le")),
    "members.gz": gzip.compress(plain[:9], 0) + gzip.compress(b"") + gzip.compress(plain[9:]),
}
Path("forms").mkdir()
for name, contents in forms.items():
    Path("forms", name).write_bytes(contents)
