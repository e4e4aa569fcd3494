"""Calls whose results are those of ext4 on a loop device, mounted with dioread_lock. (Without it,
reading a lost page can fail.) Each generator takes a function that begins the fault."""
import errno
import mmap
import os

PAGE = 4096


def attempt(call, *arguments):
    try:
        return call(*arguments)
    except OSError as error:
        return errno.errorcode[error.errno]


def create(name, flags=0):
    return os.open(name, os.O_RDWR | os.O_CREAT | flags)


def prepare_space():
    os.ftruncate(create("sparse"), 256 * PAGE)
    os.pwrite(create("sparse"), b"x", PAGE)
    os.posix_fallocate(create("sparse"), 8 * PAGE, PAGE)
    os.write(create("zeros"), bytes(2 * PAGE))
    os.sync()


def space(fill_disk):
    sparse, removed = create("sparse"), create("removed")
    direct = create("direct", os.O_DIRECT)
    os.write(removed, bytes(16 * PAGE + 1000))
    fill_disk()
    yield attempt(os.pwrite, sparse, b"x", 4 * PAGE)
    yield attempt(os.posix_fallocate, sparse, 0, 64 * PAGE)
    yield attempt(os.pwrite, sparse, b"x", PAGE + 2000)
    yield attempt(os.pwrite, sparse, bytes(PAGE), 8 * PAGE)
    yield attempt(os.write, create("zeros"), b"x" * 2 * PAGE)
    os.unlink("removed")
    yield attempt(os.pwrite, sparse, b"x", 4 * PAGE)
    os.close(removed)
    os.sync()
    yield attempt(os.pwrite, sparse, b"x", 4 * PAGE)
    written = attempt(os.write, direct, mmap.mmap(-1, 64 * PAGE))
    yield written == "ENOSPC" or written % PAGE == 0


def first_bytes(file):
    pages = mmap.mmap(-1, 5 * PAGE)
    return pages[:os.preadv(file, [pages], 0):PAGE].replace(b"\0", b"0").decode()


def eviction(break_disk):
    file, other = create("file"), create("other")
    direct = create("other", os.O_DIRECT)
    os.write(file, b"a" * PAGE)
    os.sync()
    break_disk()
    os.write(file, b"b" * 3 * PAGE)
    os.write(other, b"b" * PAGE)
    assert attempt(os.fdatasync, file) and attempt(os.fdatasync, other)
    yield first_bytes(file)
    os.posix_fadvise(file, 0, PAGE + 1, os.POSIX_FADV_DONTNEED)
    yield first_bytes(file)
    os.posix_fadvise(file, 0, 0, os.POSIX_FADV_DONTNEED)
    yield first_bytes(file)
    attempt(first_bytes, direct)  # Linux may first report the error again
    yield first_bytes(direct)
