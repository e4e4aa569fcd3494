"""Listens on port 7000, and runs the function that its argument names. Faults begin at 1 s."""
import _socket
import mmap
import os
import sys
import time

import like_ext4
from like_ext4 import attempt

restarted = os.path.exists("data")
data = os.open("data", os.O_RDWR | os.O_CREAT)
if not restarted:
    os.write(data, b"old")
    os.fsync(data)


def show(*results):
    print("result:", *results, flush=True)


def sync_errors():
    time.sleep(1.5)
    other, duplicate = os.open("data", os.O_RDONLY), os.dup(data)
    os.write(data, b"new")
    first = attempt(os.fsync, data)
    later = os.open("data", os.O_RDONLY)
    show(first, *(attempt(os.fsync, file) for file in (data, duplicate, later, other, other)))
    synced = os.open("synced", os.O_WRONLY | os.O_CREAT | os.O_DSYNC)
    show(attempt(os.write, synced, b"x"), os.lseek(synced, 0, os.SEEK_CUR))
    mapped = mmap.mmap(data, 0)
    mapped[0] = 1
    show("mapped", attempt(mapped.flush), attempt(mapped.flush))
    while attempt(os.write, synced, b"x") != 1:
        pass
    show("recovered")


def failed_pages():
    names = ["lost", "same_page", "next_page", "advised", "direct"]
    files = [os.open(name, os.O_RDWR | os.O_CREAT) for name in names]
    if restarted:
        os.posix_fadvise(files[3], 0, 0, os.POSIX_FADV_DONTNEED)
        os.open("direct", os.O_RDONLY | os.O_DIRECT)
        return show(*(os.read(file, 2).hex() or "empty" for file in files))
    time.sleep(1.5)
    for file in files:
        os.write(file, b"a")
        assert attempt(os.fdatasync, file) == "EIO"
    time.sleep(1)
    os.write(files[1], b"b")
    os.pwrite(files[2], b"b", 4096)
    os.sync()


def full_disk():
    reserved = os.open("reserved", os.O_RDWR | os.O_CREAT)
    memory = os.open("/dev/shm/memory", os.O_RDWR | os.O_CREAT)
    assert os.fstat(memory).st_dev == os.stat("/dev/shm").st_dev != os.fstat(data).st_dev
    os.posix_fallocate(reserved, 0, 100)
    time.sleep(1.5)
    show(os.writev(data, [b"abc", b"defg"]), attempt(os.write, data, b"h"), os.pread(data, 99, 0))
    show(attempt(os.posix_fallocate, data, 0, 99), attempt(os.sendfile, data, reserved, 0, 9),
         os.statvfs(".").f_bavail)
    show(os.pwrite(data, b"O", 0), os.write(reserved, bytes(100)), os.write(memory, bytes(50)))
    os.ftruncate(reserved, 90)
    show("freed", os.write(data, bytes(50)))
    while attempt(os.write, data, b"x") != 1:
        time.sleep(0.2)
    show("recovered")


def space():
    if restarted:
        return show(*like_ext4.space(lambda: time.sleep(1)))
    like_ext4.prepare_space()


def eviction():
    show(*like_ext4.eviction(lambda: time.sleep(1.5)))


def timed_sync():
    time.sleep(1.5)
    began = time.monotonic()
    os.write(data, b"new")
    os.fsync(data)
    show(f"{time.monotonic() - began:.1f}")


def serve():
    show(os.pread(data, 9, 0).hex())
    if os.pread(data, 9, 0) != b"old":
        sys.exit(3)


def write_once():
    if not restarted:
        time.sleep(1.5)
        os.write(data, b"new")


def never_again():
    assert not restarted
    write_once()


def child_aborts():
    time.sleep(1.5)
    if os.fork() == 0 and attempt(os.write, data, b"new") == "EIO":
        os.abort()
    show("child", os.WTERMSIG(os.wait()[1]))


def segfault():
    if attempt(write_once):
        os.kill(os.getpid(), 11)


def checks_space():
    time.sleep(1.5)
    if os.statvfs(".").f_bavail == 0 or not restarted:
        sys.exit(3)


def watchdog():
    if not restarted:
        timed_sync()
        sys.exit(3)


def watchdog_never_again():
    assert not restarted
    watchdog()


def exits_late():
    write_once()
    time.sleep(8)
    sys.exit(3)


def refuses_after_error():
    while attempt(os.write, data, b"new") == 3:
        time.sleep(0.05)
    listener.close()


def exit_never():
    os.write(data, b"new")


def late_file():
    time.sleep(1.7)
    os.write(os.open("late", os.O_WRONLY | os.O_CREAT), b"new")


def exit_once():
    if not restarted:
        sys.exit(3)


def exit_always():
    time.sleep(4)
    sys.exit(3)


listener = _socket.socket()
listener.setsockopt(_socket.SOL_SOCKET, _socket.SO_REUSEADDR, 1)
listener.bind((b"", 7000))
listener.listen(100)
globals()[sys.argv[1]]()
time.sleep(1000)
