"""Uses sockets on the loopback interface, and prints what it observes.

The output must be the same under Linux and under the runner. Every socket is bound to port 0 of
127.0.0.1, and talks only to this program.
"""
import array
import ctypes
import errno
import fcntl
import os
import select
import signal
import socket as net
import struct
import tempfile
import termios
import threading
from socket import IPPROTO_TCP, MSG_DONTWAIT, MSG_PEEK, MSG_WAITALL, SOL_SOCKET

ANY_PORT = ("127.0.0.1", 0)
EVENTS = ("IN", "OUT", "ERR", "HUP", "RDHUP", "NVAL")
ALL = select.POLLIN | select.POLLOUT | select.POLLRDHUP


def attempt(action, *arguments):
    try:
        return action(*arguments)
    except OSError as error:
        return errno.errorcode[error.errno]


def names(mask):
    return "|".join(name for name in EVENTS if mask & getattr(select, "POLL" + name))


def poll(end, events=ALL, milliseconds=0):
    poller = select.poll()
    poller.register(end, events)
    return names(sum(mask for _, mask in poller.poll(milliseconds)))


def until(end, events):
    """Waits for one of the events, or for an error, and returns all events."""
    poll(end, events, 5000)
    return poll(end)


def bound(kind=net.SOCK_STREAM):
    end = net.socket(type=kind)
    end.bind(ANY_PORT)
    return end


def listening(backlog=5):
    end = bound()
    end.listen(backlog)
    return end


def pair():
    with listening() as listener:
        near = net.create_connection(listener.getsockname())
        return near, listener.accept()[0]


def pending_error(end):
    return errno.errorcode.get(end.getsockopt(SOL_SOCKET, net.SO_ERROR))


def later(action, *arguments):
    threading.Timer(0.01, action, arguments).start()


def unconnected():
    end = net.socket()
    yield poll(end), end.getsockname(), attempt(end.getpeername), attempt(end.recv, 1)
    yield attempt(end.send, b"x"), attempt(end.accept), attempt(end.shutdown, net.SHUT_RDWR)
    listener = listening()
    yield poll(listener), attempt(listener.recv, 1), attempt(listener.bind, ANY_PORT)
    yield attempt(end.bind, listener.getsockname())
    listener.setblocking(False)
    yield attempt(listener.accept), oct(os.fstat(end.fileno()).st_mode >> 12)


def connecting():
    listener, end = listening(), net.socket()
    end.setblocking(False)
    yield attempt(end.connect, listener.getsockname()), until(end, select.POLLOUT)
    yield [attempt(end.connect, listener.getsockname()) for _ in range(2)]
    yield until(listener, select.POLLIN), listener.accept()[1] == end.getsockname()
    yield end.getpeername() == listener.getsockname()


def refused():
    deaf, end = bound(), net.socket()
    yield [attempt(end.connect, deaf.getsockname()) for _ in range(2)]
    end = net.socket()
    end.setblocking(False)
    yield attempt(end.connect, deaf.getsockname()), until(end, select.POLLOUT)
    yield pending_error(end), pending_error(end), poll(end)
    yield attempt(end.connect, deaf.getsockname())


def backlog():
    listener = listening(1)
    ends = [net.create_connection(listener.getsockname()) for _ in range(2)]
    third = net.socket()
    third.setblocking(False)
    yield [attempt(third.connect, listener.getsockname()) for _ in range(2)], poll(third)
    yield attempt(third.send, b"x"), attempt(third.recv, 1)
    third.close()
    listener.close()
    yield until(ends[0], 0), attempt(ends[0].recv, 1)


def streams():
    near, far = pair()
    yield os.writev(near.fileno(), [b"ab", b"", b"cde"]), far.recv(3, MSG_PEEK)
    yield struct.unpack("i", fcntl.ioctl(far, termios.FIONREAD, bytes(4))), far.recvmsg(1)
    parts = [bytearray(1), bytearray(2)]
    yield os.readv(far.fileno(), parts), parts
    later(near.sendmsg, [b"f", b"g"])
    yield far.recv(3, MSG_WAITALL), attempt(far.recv, 1, MSG_DONTWAIT), os.read(far.fileno(), 0)
    far.setsockopt(SOL_SOCKET, net.SO_RCVTIMEO, struct.pack("ll", 0, 20000))
    yield attempt(far.recv, 1), near.send(b"h"), far.recv(2, MSG_WAITALL)


def half_close():
    near, far = pair()
    near.send(b"last")
    near.shutdown(net.SHUT_WR)
    yield until(far, select.POLLRDHUP), far.recv(9), far.recv(9), attempt(near.send, b"x")
    yield far.send(b"reply"), near.recv(9), poll(near)
    far.close()
    yield until(near, select.POLLRDHUP), near.recv(9)
    near, far = pair()
    later(near.shutdown, net.SHUT_RD)
    yield near.recv(1), poll(near)


def resets():
    near, far = pair()
    near.send(b"unread")
    until(far, select.POLLIN)
    far.close()
    yield until(near, 0), attempt(near.recv, 1), near.recv(1), attempt(near.send, b"x")
    near, far = pair()
    far.send(b"kept")
    far.setsockopt(SOL_SOCKET, net.SO_LINGER, struct.pack("ii", 1, 0))
    far.close()
    yield until(near, 0), near.recv(9), attempt(near.send, b"x"), attempt(near.getpeername)
    near, far = pair()
    far.close()
    yield near.recv(1), near.send(b"x"), until(near, 0), near.recv(1), pending_error(near)


def signals():
    near, far = pair()
    near.shutdown(net.SHUT_WR)
    seen = []
    signal.signal(signal.SIGPIPE, lambda *_: seen.append("SIGPIPE"))
    yield attempt(near.send, b"x", net.MSG_NOSIGNAL), len(seen)
    yield attempt(os.write, near.fileno(), b"x"), seen
    signal.signal(signal.SIGPIPE, signal.SIG_IGN)
    signal.signal(signal.SIGALRM, lambda *_: far.send(b"alarm"))
    signal.setitimer(signal.ITIMER_REAL, 0.01)
    yield near.recv(9)


def flow_control():
    near, far = pair()
    total = 0
    while (sent := attempt(near.send, bytes(65536), MSG_DONTWAIT)) != "EAGAIN":
        total += sent
    yield len(far.recv(total, MSG_WAITALL)) == total, until(near, select.POLLOUT)
    block = bytes(range(251)) * 20000
    later(near.send, block)
    yield far.recv(len(block), MSG_WAITALL) == block


def epoll():
    near, far = pair()
    poller, outer, (reader, writer) = select.epoll(), select.epoll(), os.pipe()

    def ready(seconds=0):
        return sorted(names(mask) for _, mask in poller.poll(seconds))

    poller.register(far, ALL | select.EPOLLET)
    yield ready(), ready(), attempt(poller.register, far), attempt(poller.modify, near, ALL)
    for _ in range(2):
        yield near.send(b"x"), ready(5), ready()
    poller.modify(far, select.EPOLLIN | select.EPOLLONESHOT)
    yield ready(), near.send(b"x"), ready()
    poller.modify(far, select.EPOLLIN)
    outer.register(poller, select.EPOLLIN)
    yield ready(), ready(), poll(poller), len(outer.poll(0))
    poller.register(reader, select.EPOLLIN)
    os.write(writer, b"x")
    yield ready(), len({poller.poll(0, 1)[0][0] for _ in range(2)})
    yield [len(found) for found in select.select([far, near, reader], [near], [far], 0)]
    poller.unregister(reader)
    copy = far.dup()
    far.close()
    yield ready(), copy.close(), ready()


def processes():
    near, far = pair()
    os.dup2(near.fileno(), 77)
    near.close()
    if (child := os.fork()) == 0:
        os.dup2(77, 1)
        os.execv("/bin/echo", ["echo", "child"])
    os.close(77)
    yield far.recv(99, MSG_WAITALL), os.waitpid(child, 0)[1]
    near, far = pair()
    left, right = net.socketpair()
    left.sendmsg([b"x"], [(SOL_SOCKET, net.SCM_RIGHTS, array.array("i", [near.fileno()]))])
    near.close()
    with net.socket(fileno=net.recv_fds(right, 1, 1)[1][0]) as passed:
        passed.send(b"passed")
    yield far.recv(99, MSG_WAITALL)


def files():
    near, far = pair()
    with tempfile.TemporaryFile() as file:
        os.pwrite(file.fileno(), b"0123456789", 0)
        yield [os.sendfile(near.fileno(), file.fileno(), at, 4) for at in (8, None, None)]
    yield far.recv(10, MSG_WAITALL)


def options():
    end = net.socket()
    for level, name in ((SOL_SOCKET, net.SO_KEEPALIVE), (SOL_SOCKET, net.SO_RCVBUF),
                        (IPPROTO_TCP, net.TCP_NODELAY), (IPPROTO_TCP, net.TCP_KEEPCNT)):
        yield attempt(end.setsockopt, level, name, 5000), end.getsockopt(level, name)
    yield [end.getsockopt(SOL_SOCKET, name) for name in (net.SO_TYPE, net.SO_PROTOCOL)]
    for option in (net.SO_KEEPALIVE, net.SO_REUSEADDR, net.SO_REUSEPORT):
        first, second = net.socket(), net.socket()
        for each in (first, second):
            each.setsockopt(SOL_SOCKET, option, 1)
        first.bind(ANY_PORT)
        first.listen()
        address, near = first.getsockname(), net.create_connection(first.getsockname())
        first.accept()[0].close()
        yield near.recv(1), near.close(), attempt(second.bind, address)
        first.close()
        yield attempt(second.bind, address)


def datagrams():
    near, far = bound(net.SOCK_DGRAM), bound(net.SOCK_DGRAM)
    far.setsockopt(net.IPPROTO_IP, 8, 1)  # IP_PKTINFO
    yield attempt(near.send, b"x"), attempt(near.sendto, bytes(65508), far.getsockname())
    for text in (b"first", b"", b"third"):
        near.sendto(text, far.getsockname())
    yield far.recvmsg(2, 99)[:3], far.recvfrom(9) == (b"", near.getsockname())
    yield far.recv(9, MSG_PEEK), far.recv(9), attempt(far.recv, 9, MSG_DONTWAIT)
    near.connect(far.getsockname())
    libc, text = ctypes.CDLL(None), ctypes.create_string_buffer(b"abc", 3)
    vector = ctypes.create_string_buffer(struct.pack("PN", ctypes.addressof(text), 3))
    headers = ctypes.create_string_buffer(struct.pack("16xPN32x", ctypes.addressof(vector), 1) * 3)
    yield libc.sendmmsg(near.fileno(), headers, 2, 0), until(far, select.POLLIN)
    yield libc.recvmmsg(far.fileno(), headers, 3, 0x10000, None), headers[56]  # MSG_WAITFORONE
    far.connect(far.getsockname())  # it keeps its port, and now refuses `near`
    yield near.send(b"x"), until(near, 0), attempt(near.recv, 1), poll(near)


def unix_names():
    with tempfile.TemporaryDirectory() as folder:
        path = folder + "/socket"
        listener, near = net.socket(net.AF_UNIX), net.socket(net.AF_UNIX)
        yield attempt(near.connect, path), listener.bind(path), attempt(near.connect, path)
        yield attempt(net.socket(net.AF_UNIX).bind, path), listener.listen(), near.connect(path)
        far, name = listener.accept()
        yield name, near.getpeername() == path, near.send(b"x"), far.recv(9)


def signal_file():
    for thread in threading.enumerate()[1:]:  # none may be left to receive the signal
        thread.join()
    libc = ctypes.CDLL(None)
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
    os.kill(os.getpid(), signal.SIGUSR1)
    file = libc.signalfd(-1, struct.pack("Q120x", 1 << signal.SIGUSR1 - 1), 0)
    yield os.read(file, 128)[0], poll(file, select.POLLIN)
    later(os.kill, os.getpid(), signal.SIGUSR1)
    yield poll(file, select.POLLIN, 5000), os.read(file, 128)[0]


def shared_semaphore():
    libc = ctypes.CDLL(None)
    libc.shmat.restype = ctypes.c_void_p
    segment = libc.shmget(0, 4096, 0o600)
    semaphore = ctypes.c_void_p(libc.shmat(segment, None, 0))
    yield libc.shmctl(segment, 0, None), libc.sem_init(semaphore, 1, 0)  # IPC_RMID
    if (child := os.fork()) == 0:
        select.select([], [], [], 0.01)
        os._exit(libc.sem_post(semaphore))
    yield libc.sem_wait(semaphore), os.waitpid(child, 0)[1]


for case in (unconnected, connecting, refused, backlog, streams, half_close, resets, signals,
             flow_control, epoll, processes, files, options, datagrams, unix_names, signal_file,
             shared_semaphore):
    for observed in case():
        print(case.__name__, observed)
print("done")
