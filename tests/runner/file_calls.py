"""Makes random calls on files, and prints their results and then the folder. It must print the same
natively and under the runner. Arguments: a seed, the number of calls, and optionally "native"."""
import ctypes
import errno
import mmap
import os
import stat
import sys
import zlib
from random import Random

KEEP_SIZE, PUNCH_HOLE, ZERO_RANGE = 1, 2, 16
libc = ctypes.CDLL(None, use_errno=True)
random = Random(int(sys.argv[1]))
files = []


def check(result):
    if result < 0:
        raise OSError(ctypes.get_errno(), '')


def path():
    return random.choice(['', '', '', 'd/', 'd/', 'e/', 'd/e/']) + random.choice('aabbcde')


def file():
    return random.choice(files or [999])


def offset():
    return random.choice([0, 512, 4096, random.randrange(100), random.randrange(200_000)])


def data():
    size = random.choice([0, 1, 100, 4096, 9000])
    return random.choice([random.randbytes(size), random.randbytes(size), bytes(size)])


def open_file():
    flags = random.choice([os.O_RDWR, os.O_RDWR, os.O_RDWR, os.O_WRONLY, os.O_RDONLY]) | os.O_CREAT
    flags |= random.choice([0, 0, 0, 0, os.O_APPEND, os.O_TRUNC, os.O_EXCL, os.O_DSYNC])
    files.append(os.open(path(), flags, random.choice([0o600, 0o666])))
    if len(files) > 5:
        os.close(files.pop(random.randrange(5)))


def allocate():
    mode = random.choice([0, KEEP_SIZE, PUNCH_HOLE, PUNCH_HOLE | KEEP_SIZE, ZERO_RANGE,
                          ZERO_RANGE | KEEP_SIZE])
    number, begin, size = file(), offset(), offset() + 1
    result = libc.fallocate(number, mode, ctypes.c_long(begin), ctypes.c_long(size))
    if result < 0 and ctypes.get_errno() == errno.EOPNOTSUPP and mode & ZERO_RANGE:
        if 'native' in sys.argv:  # tmpfs has no ZERO_RANGE
            for part in PUNCH_HOLE | KEEP_SIZE, mode & KEEP_SIZE:
                result = libc.fallocate(number, part, ctypes.c_long(begin), ctypes.c_long(size))
    check(result)


def store():
    number, text = file(), data()
    size = os.fstat(number).st_size
    if size > len(text):
        with mmap.mmap(number, size) as memory:
            begin = random.randrange(size - len(text))
            memory[begin:begin + len(text)] = text
            if random.random() < 0.3:
                memory.flush()


def copy():
    source, target = file(), file()
    if os.fstat(source).st_ino == os.fstat(target).st_ino:
        return None
    if random.random() < 0.5:
        return os.sendfile(target, source, offset(), 9000)
    return os.copy_file_range(source, target, 9000, offset(), random.choice([None, offset()]))


def rename():
    flags = random.choice([0, 0, 1, 2])  # RENAME_NOREPLACE, RENAME_EXCHANGE
    check(libc.renameat2(-100, path().encode(), -100, path().encode(), flags))


CALLS = [
    open_file, open_file, open_file, allocate, store, store, copy, rename, rename,
    lambda: os.write(file(), data()),
    lambda: os.writev(file(), [data(), data()]),
    lambda: os.pwrite(file(), data(), offset()),
    lambda: os.pwritev(file(), [data(), data()], random.choice([-1, offset()]),
                       random.choice([0, os.RWF_APPEND, os.RWF_DSYNC])),
    lambda: os.lseek(file(), offset(), os.SEEK_SET),
    lambda: zlib.crc32(os.pread(file(), 9000, offset())),
    lambda: os.ftruncate(file(), offset()),
    lambda: os.truncate(path(), offset()),
    lambda: os.fdatasync(file()),
    lambda: os.mkdir(random.choice(['d', 'e', 'd/e', path()]), 0o750),
    lambda: os.rmdir(path()),
    lambda: os.unlink(path()),
    lambda: os.unlink(path()),
    lambda: os.link(path(), path(), follow_symlinks=False),
    lambda: os.symlink(path(), path()),
    lambda: os.chmod(path(), random.choice([0o700, 0o755])),
]


def show(folder):
    for name in sorted(os.listdir(folder)):
        entry = folder + '/' + name
        status = os.lstat(entry)
        print(entry, oct(status.st_mode), end=' ')
        if stat.S_ISDIR(status.st_mode):
            print()
            show(entry)
        elif stat.S_ISLNK(status.st_mode):
            print(status.st_nlink, os.readlink(entry))
        else:
            with open(entry, 'rb') as contents:
                print(status.st_nlink, status.st_size, zlib.crc32(contents.read()))


os.umask(0o22)
for step in range(int(sys.argv[2])):
    index = random.randrange(len(CALLS))
    try:
        print(step, index, CALLS[index]())
    except OSError as error:
        print(step, index, errno.errorcode[error.errno])
print('folder:')
show('.')
