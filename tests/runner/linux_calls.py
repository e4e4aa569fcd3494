"""Checks that hold on Linux and under the runner. The arguments name some; by default, all run."""
import ctypes
import errno
import fcntl
import mmap
import os
import select
import signal
import socket
import struct
import subprocess
import sys
import threading
import time

libc = ctypes.CDLL(None)
CHECKS = {}


def check(function):
    CHECKS[function.__name__] = function


def error_of(action, *arguments):
    try:
        action(*arguments)
    except OSError as error:
        return errno.errorcode[error.errno]


def later(action, *arguments):
    timer = threading.Timer(0.02, action, arguments)
    timer.start()
    return timer


def write(path, text="x"):
    with open(path, "w") as file:
        file.write(text)


@check
def blocking_writes():
    data = bytes(range(251)) * 2000
    for reader, writer in os.pipe(), [end.detach() for end in socket.socketpair()]:
        received = []
        thread = later(lambda: received.append(open(reader, "rb").read()))
        assert os.writev(writer, [data[:7], data[7:]]) == len(data) == os.write(writer, data)
        os.close(writer), thread.join()
        assert received == [data * 2]


@check
def socket_pairs():
    near, far = socket.socketpair()
    peer = near.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12)
    assert struct.unpack("3i", peer)[0] == os.getpid()
    near.send(b"ab"), later(near.send, b"cd")
    assert far.recv(4, socket.MSG_WAITALL) == b"abcd"
    far.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("ll", 0, 10000))
    assert error_of(far.recv, 1) == "EAGAIN"


@check
def named_sockets():
    for kind, name in (socket.SOCK_STREAM, "stream"), (socket.SOCK_SEQPACKET, "packets"):
        listener, near = socket.socket(socket.AF_UNIX, kind), socket.socket(socket.AF_UNIX, kind)
        listener.bind(name), listener.listen()
        assert error_of(near.bind, name) == "EADDRINUSE"
        thread = later(near.connect, name)
        far = listener.accept()[0]
        thread.join()
        assert near.getpeername() == listener.getsockname() == name
        credentials = far.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12)
        assert struct.unpack("3i", credentials) == (os.getpid(), os.getuid(), os.getgid())
        reader, writer = os.pipe()
        socket.send_fds(near, [b"x"], [writer])
        os.write(socket.recv_fds(far, 1, 1)[1][0], b"passed")
        assert os.read(reader, 9) == b"passed"
        listener.close()
        assert error_of(socket.socket(socket.AF_UNIX, kind).connect, name) == "ECONNREFUSED"
    near, far, third = (socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) for _ in range(3))
    near.bind(""), far.bind("datagrams"), near.sendto(b"x", "datagrams")
    name = near.getsockname()
    assert far.recvfrom(9) == (b"x", name) and error_of(third.bind, name) == "EADDRINUSE"
    near.close(), third.bind(name)


@check
def fifos():
    os.mkfifo("fifo")
    assert error_of(os.open, "fifo", os.O_WRONLY | os.O_NONBLOCK) == "ENXIO"
    for text in "text", "":
        later(write, "fifo", text)
        assert open("fifo").read() == text
    received = []
    thread = later(lambda: received.append(open("fifo").read()))
    write("fifo"), thread.join()
    assert received == ["x"]


@check
def inotify():
    watcher = libc.inotify_init1(0)
    assert libc.inotify_add_watch(watcher, b".", 0x3CE) == 1
    write("a"), os.rename("a", "b"), os.unlink("b"), os.mkdir("c")
    events = list(struct.iter_unpack("4xII4xc15x", os.read(watcher, 4096)))
    cookie = events[3][1]
    assert cookie and events == [(256, 0, b"a"), (2, 0, b"a"), (8, 0, b"a"), (64, cookie, b"a"),
                                 (128, cookie, b"b"), (512, 0, b"b"), (0x40000100, 0, b"c")], events
    later(os.rmdir, "c")
    assert len(os.read(watcher, 4096)) == 32


@check
def processes_in_proc():
    child = subprocess.Popen(["sleep", "9"])
    time.sleep(0.02)
    path = f"/proc/{child.pid}"
    assert str(child.pid) in os.listdir("/proc") and os.readlink("/proc/self") == str(os.getpid())
    fields = open(os.open("stat", 0, dir_fd=os.open(path, 0))).read().split()
    assert (fields[1], fields[3]) == ("(sleep)", str(os.getpid()))
    assert open(path + "/cmdline").read().split("\0") == ["sleep", "9", ""]
    assert os.listdir(path + "/task") == [str(child.pid)] and "2" in os.listdir(path + "/fd")
    child.kill(), os.waitid(os.P_PID, child.pid, os.WEXITED | os.WNOWAIT)
    assert "State:\tZ" in open(path + "/status").read()
    child.wait()
    assert not os.path.exists(path)


@check
def process_handles():
    handle = os.pidfd_open(os.posix_spawn("/bin/sleep", ["sleep", "9"], {}))
    assert not select.select([handle], [], [], 0)[0]
    later(signal.pidfd_send_signal, handle, signal.SIGTERM)
    assert select.select([handle], [], [])[0]
    assert os.waitid(os.P_PIDFD, handle, os.WEXITED).si_status == signal.SIGTERM
    assert error_of(signal.pidfd_send_signal, handle, 0) == "ESRCH"


@check
def semaphore_in_two_mappings():
    import mmap
    write("semaphore", "\0" * 64)
    first, second = (ctypes.byref(ctypes.c_char.from_buffer(
        mmap.mmap(os.open("semaphore", os.O_RDWR), 64))) for _ in range(2))
    libc.sem_init(first, 1, 0), later(libc.sem_post, second)
    assert libc.sem_wait(first) == 0


@check
def signal_for_any_thread():
    while len(os.listdir("/proc/self/task")) > 1:  # a joined thread could still take the signal
        time.sleep(0.001)
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
    os.kill(os.getpid(), signal.SIGUSR1)
    later(signal.sigwait, [signal.SIGUSR1]).join()
    assert not signal.sigpending()


@check
def ignored_children():
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    os.posix_spawn("/bin/true", ["true"], {})
    assert error_of(os.wait) == "ECHILD"
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)


@check
def cpu_clocks():
    start = time.process_time()
    time.sleep(0.2)
    assert time.process_time() < start + 0.1
    while time.process_time() < start + 0.002:
        pass


@check
def polling_loops():
    later(write, "flag", "")
    while not os.path.exists("flag"):
        pass
    file = os.open("flag", os.O_RDONLY)
    later(write, "flag")
    while not os.read(file, 1):
        pass


@check
def calibration_without_calls():
    for rounds in range(16):
        start = time.monotonic_ns()
        sum(range(2 ** rounds))
        if time.monotonic_ns() - start > 1000:
            return
    raise AssertionError("no round took a microsecond")


@check
def final_slashes():
    write("plain")
    assert error_of(write, "missing/") == "EISDIR"
    assert error_of(os.rename, "plain", "missing/") == "ENOTDIR"


@check
def own_script():
    write("script", '#!/bin/sh -e\necho "$0" "$@"'), os.chmod("script", 0o755)
    assert subprocess.check_output(["./script", "a", "b"]) == b"./script a b\n"


@check
def lock_on_own_source():
    first, second = open(__file__), open(__file__)
    fcntl.flock(first, fcntl.LOCK_EX)
    assert error_of(fcntl.flock, second, fcntl.LOCK_SH | fcntl.LOCK_NB) == "EAGAIN"
    later(first.close)
    fcntl.flock(second, fcntl.LOCK_EX)


@check
def memory_files():
    first, second = os.memfd_create("x"), os.memfd_create("x", 0)
    assert (os.get_inheritable(first), os.get_inheritable(second)) == (False, True)
    os.ftruncate(first, 4096)
    with mmap.mmap(first, 0) as memory:
        memory[:2] = b"ab"
    assert (os.read(first, 2), os.read(second, 2), os.fstat(first).st_nlink) == (b"ab", b"", 0)


@check
def resident_pages():
    size = ctypes.c_size_t(mmap.PAGESIZE + 1)
    memory, found = mmap.mmap(-1, size.value), ctypes.create_string_buffer(3)
    memory.write(bytes(size.value))
    assert libc.mincore(ctypes.byref(ctypes.c_char.from_buffer(memory)), size, found) == 0
    assert (found.raw, libc.mincore(None, size, found)) == (b"\1\1\0", -1)


@check
def file_system_user():
    assert libc.setfsuid(os.getuid()) == os.geteuid() and libc.setfsgid(os.getgid()) == os.getegid()


@check
def temporary_files():
    def link(file, name):
        return error_of(lambda: os.link(f"/proc/self/fd/{file}", name, src_dir_fd=file))

    flags = os.O_TMPFILE | os.O_WRONLY
    if os.getcwd() != "/ordain-node" and error_of(os.open, ".", flags):
        return  # the host's file system lacks them
    kept, other, private = (os.open(".", flags | more) for more in (0, 0, os.O_EXCL))
    assert not any("ordain-unnamed" in name for name in os.listdir("/tmp"))
    os.write(kept, b"a")
    assert [link(kept, "kept"), link(other, "kept"), link(private, "no")] == [
        None, "EEXIST", "ENOENT"]
    os.write(kept, b"b")
    assert (open("kept").read(), os.fstat(kept).st_nlink) == ("ab", 1)
    assert [error_of(os.open, path, flags) for path in ("kept", "no")] == ["ENOTDIR", "ENOENT"]


for chosen in sys.argv[1:] or CHECKS:
    print(chosen, file=sys.stderr, flush=True)
    CHECKS[chosen]()
    for other in threading.enumerate()[1:]:
        other.join()
print("done")
