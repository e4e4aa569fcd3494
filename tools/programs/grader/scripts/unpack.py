"""Copies the source files of the zip or tar archive on standard input to standard output.

Usage: unpack.py EXTENSIONS ARCHIVE_EXTENSIONS IGNORED_FOLDERS MOST_FILE_BYTES MOST_BYTES [extract]

Each record is a path, a size and a reason for skipping the file, each ended by a zero byte, and
then the contents. Files of other kinds have no contents. No path or link in an archive has any
effect. With `extract`, the script instead creates all files, and no links, in the current folder.
Its records are then the path of each unusable file and the reason.
"""
from __future__ import annotations

import contextlib
import errno
import io
import os
import stat
import sys
import tarfile
import zipfile
import zlib
from pathlib import Path
from typing import IO, Callable, Iterator

MOST_ENTRIES = 200_000
MOST_SCANNED_BYTES = 2 << 30  # even the skipped files of a tar archive are decompressed
MOST_EXTRACTED_BYTES = 250 << 20  # of one file
MOST_DEPTH = 3
DAMAGED = "it is damaged, encrypted, or neither a zip nor a tar archive"
EXTENSIONS, ARCHIVES, IGNORED = (tuple(word.split()) for word in sys.argv[1:4])
MOST_FILE_BYTES, MOST_BYTES = map(int, sys.argv[4:6])


def parts_of(name: str) -> list[str]:
    return [part for part in name.replace("\\", "/").split("/") if part not in ("", ".", "..")]


def fitting_name(name: str) -> str:
    """Shortens the middle of a name that is too long for a file system."""
    raw = os.fsencode(name)
    if len(raw) <= 255:
        return name
    return (raw[:160] + b"~x%08x~" % zlib.crc32(raw) + raw[-60:]).decode(errors="ignore")


def is_wanted(name: str) -> bool:
    return bool(parts_of(name)) and "\0" not in name and not any(
        part.startswith(("._", ".git")) or part in IGNORED for part in parts_of(name))


def zip_name(entry: zipfile.ZipInfo) -> str:
    """Many programs write UTF-8 names without the flag that says so."""
    with contextlib.suppress(UnicodeError):
        if not entry.flag_bits & 0x800:
            return entry.filename.encode("cp437").decode()
    return entry.filename


class WholeTarInfo(tarfile.TarInfo):
    """Refuses a cut or damaged header, which tarfile would take for the archive's end."""

    @classmethod
    def fromtarfile(cls, archive: tarfile.TarFile) -> WholeTarInfo:
        try:
            return super().fromtarfile(archive)
        except tarfile.HeaderError as error:
            if type(error).__name__ != "EOFHeaderError":
                raise tarfile.ReadError(DAMAGED) from error
            raise


class Unpacker:
    def __init__(self) -> None:
        self.entries = self.scanned = self.extracted = 0
        self.records = bytearray()

    def count(self, size: int) -> None:
        self.entries += 1
        self.scanned += max(size, 0)
        if (self.entries > MOST_ENTRIES or self.scanned > MOST_SCANNED_BYTES
                or len(self.records) > MOST_BYTES):
            sys.exit("it is too large when unpacked")

    def members(self, file: IO[bytes]) -> Iterator[tuple[str, Callable[[], IO[bytes] | None]]]:
        """Yields the wanted names, each with a function that opens it if it is a regular file.

        That function works only until the next name. Folders end with "/".
        """
        is_zip = file.read(4) in (b"PK\3\4", b"PK\5\6")
        file.seek(0)
        if is_zip:
            archive = zipfile.ZipFile(file)
            for entry in archive.infolist():
                self.count(0)
                if is_wanted(entry.filename):
                    is_link = stat.S_ISLNK(entry.external_attr >> 16)
                    name = zip_name(entry).replace("\\", "/")
                    yield name, lambda: None if is_link else archive.open(entry)
            return
        tar = tarfile.open(fileobj=file, tarinfo=WholeTarInfo)
        for member in tar:
            self.count(member.size)
            if is_wanted(member.name):
                name = member.name + ("/" if member.isdir() else "")
                yield name, lambda: tar.extractfile(member) if member.isfile() else None

    def add(self, path: str, contents: bytes = b"", why: str = "") -> None:
        self.records += f"{path}\0{len(contents)}\0{why}\0".encode(errors="replace") + contents

    def unpack(self, file: IO[bytes], folder: str, depth: int) -> None:
        start = len(self.records)
        try:
            for name, open_it in self.members(file):
                if not name.endswith("/"):
                    self.take("/".join([folder, *parts_of(name)]), open_it(), depth)
        except Exception:  # each decompressor has its own kinds
            del self.records[start:]
            self.add(folder, why=DAMAGED)

    def take(self, path: str, member: IO[bytes] | None, depth: int) -> None:
        if "/." in path or not path.lower().endswith(EXTENSIONS + ARCHIVES):
            self.add(path)
            return
        is_archive = path.lower().endswith(ARCHIVES)
        most = MOST_BYTES if is_archive else MOST_FILE_BYTES
        contents = member.read(most + 1) if member else b""
        self.count(len(contents))
        if not member:
            self.add(path, why="it is not a regular file")
        elif len(contents) > most:
            self.add(path, why="it is too large")
        elif not is_archive:
            self.add(path, contents)
        elif depth < MOST_DEPTH:
            self.unpack(io.BytesIO(contents), path, depth + 1)
        else:
            self.add(path, why="it is inside too many archives")

    def create(self, path: Path, open_it: Callable[[], IO[bytes] | None]) -> str:
        """A link becomes a pipe and a huge file a sparse one, which the grader then reports.

        Returns why the file is unusable, or "".
        """
        try:
            member = open_it()
            contents = member.read(MOST_EXTRACTED_BYTES + 1) if member else b""
        except Exception:  # each decompressor has its own kinds
            path.touch()
            return "it is damaged or encrypted; download it again"
        self.count(len(contents))
        self.extracted += 1
        if path.exists():
            is_same = path.is_file() and path.read_bytes() == contents
            return "" if is_same else "the archive has two entries of this name"
        if member:
            path.write_bytes(contents if len(contents) <= MOST_EXTRACTED_BYTES else b"")
            os.truncate(path, len(contents))
        else:
            os.mkfifo(path)
        return ""

    def extract(self, file: IO[bytes]) -> None:
        for name, open_it in self.members(file):
            path = Path()
            try:
                for part in parts_of(name):
                    path.mkdir(exist_ok=True)
                    path /= fitting_name(part)
                if name.endswith("/"):
                    path.mkdir(exist_ok=True)
                    continue
                why = self.create(path, open_it)
            except OSError as error:
                if error.errno not in (errno.ENAMETOOLONG, errno.EEXIST):
                    raise
                why = os.strerror(error.errno)
            if why:
                self.records += os.fsencode(f"{path}\0{why}\0")
        if self.records and not self.extracted:
            sys.exit(DAMAGED)


unpacker = Unpacker()
if sys.argv[6:]:
    try:
        unpacker.extract(sys.stdin.buffer)
    except Exception as failure:  # each decompressor has its own kinds
        is_ours = isinstance(failure, OSError) and failure.errno
        sys.exit(f"it cannot be unpacked: {failure}" if is_ours else DAMAGED)
else:
    unpacker.unpack(sys.stdin.buffer, "", 1)
sys.stdout.buffer.write(unpacker.records)
