"""What the strict comparison sees of a command: its output and its files, byte for byte.

Only real times, temporary names, and the versions in which the two programs differ, are masked.
"""
import contextlib
import io
import os
import re
import shutil
import stat
import struct
import zipfile

MASK = b'#'
# Each pattern's group is masked. A simulated time never has one of these contexts.
REAL_TIMES = [re.compile(pattern, re.MULTILINE) for pattern in (
    rb'"(?:wall_ms|runs_per_second|states_per_second)": ?([\d.e+-]+)',
    rb'^(?:\x1b\[\d+m)?ran\b.* (?:events?|runs?) in ([\d.]+[a-z]+(?: \(\d+ runs/s\))?)',
    rb'^(?:\x1b\[\d+m)?speed\b.*[ m](\d+) states per second',
    rb'/(\d{8}T\d{6})\b',  # the name of a results folder
    # The grader's temporary folder, and Python's bytecode there, which holds its source's time.
    rb'/ordain-submission-(\w{6})/', rb'/ordain-submission-#/.*\.pyc": "(\w+)')]
# The clock of a live run is real, and its digest covers the times of its events.
LIVE_TIMES = [re.compile(pattern) for pattern in (
    rb'"digest":"(\w+)', rb'"virtual_time_ns":(\d+)', rb'([\d.]+)s of real time')]
VERSION = re.compile(r'ordain (?P<library>\S+), engine (?P<engine>[\d.]*\d)')
BEFORE_ENGINE = (rb'(?:engine|fault_semantics|[Oo]rdain|"catalogue":\{"version"'
                 rb'|replayed\s+by|that\s+key\s+to)(?:\W|value|content|quot){1,20}?')
SHARD_MARK = b'ordain shard'
RESUME_MARK = b'ordain campaign'


class Installation:
    """A copy of a program and its scenarios, which can appear at any path.

    Masking the paths of two source trees would not do: a longer path moves the ends of lines.
    """

    def __init__(self, program, folder):
        self.folder = folder
        (folder / 'bin').mkdir(parents=True)
        shutil.copy(program, folder / 'bin/ordain')
        for tree in program.parents:
            if (tree / 'scenarios/scenario.schema.json').exists():
                shutil.copytree(tree / 'scenarios', folder / 'scenarios')
                break
        # Only one of the trees may have built the explorer and unpacked Chart.js.
        (folder / 'share/ordain/page').mkdir(parents=True)
        for name in 'index.html', 'run.html':
            (folder / 'share/ordain/page' / name).write_text('<head></head>\n')
        (folder / 'share/ordain/chart.min.js').write_text('/* Chart.js v4.0 */\n')

    @contextlib.contextmanager
    def at(self, path):
        """Yields the program's path. Its links stay beside `path`, for the next command."""
        parked = path.with_name(f'{path.name}.{self.folder.name}')
        if not parked.exists():
            shutil.copytree(self.folder, parked, copy_function=os.link)
        parked.rename(path)
        try:
            yield path / 'bin/ordain'
        finally:
            path.rename(parked)


def version_masks(*versions):
    """Takes each program's match of VERSION."""
    libraries, engines = ({re.escape(each[part]).encode() for each in versions}
                          for part in ('library', 'engine'))
    out = [rb'^ordain \S+, engine [\d.]+((?:, built from .*)?)$',
           rb'the executable with the protocol\x10\0{7}(\w{16})',  # a campaign records its hash
           rb'^  "([0-9a-f]{16})": \{$']  # and so does the key of a class's saved marks
    if len(libraries) > 1:
        out.append(rb'\b(%s)\b' % b'|'.join(libraries))
    if len(engines) > 1:
        either = b'|'.join(engines)
        out += [BEFORE_ENGINE + rb'(%s)\b' % either,
                rb'(?:\x04\0{7}|\Aordain campaign .*\n.*\n.*\n)(%s)' % either,  # in records
                rb'\d-(h[0-9a-z]{7,})']  # a seed token encodes its engine
    return [re.compile(each, re.MULTILINE) for each in out]


def masked(data, masks):
    for pattern in masks:
        data = pattern.sub(lambda match: match.string[match.start():match.start(1)] + MASK
                           + match.string[match.end(1):match.end()], data)
    return data


def records_of(data):
    """Yields each record of a resume file or a shard report. Its hash would undo the masks."""
    at = 0
    while at < len(data):
        size, = struct.unpack_from('<Q', data, at)
        record = data[at + 8:at + 8 + size]
        if at > 0 and data[16:].startswith(SHARD_MARK):
            record = record[:16] + MASK + record[24:]  # a block's third number is its real time
        yield record
        at += size + 16


def parts_of(name, data, program):
    """Yields the name and the contents of a file, or those of each member of an archive."""
    if data.startswith(b'PK\3\4'):
        with zipfile.ZipFile(io.BytesIO(data)) as archive:
            for each in archive.infolist():
                yield from parts_of(f'{name}:{each.filename} (mode {each.external_attr >> 16:o})',
                                    archive.read(each), program)
    elif data[8:].startswith(RESUME_MARK) or data[16:].startswith(SHARD_MARK):
        yield from ((f'{name}:{i}', record) for i, record in enumerate(records_of(data)))
    elif data.startswith(b'\x7fELF') and data == program.read_bytes():
        yield name, b'the program itself'
    else:
        yield name, data


def saved_files(folder, program):
    for path in sorted(folder.rglob('*')):
        name, mode = f'file {path.relative_to(folder)}', path.lstat().st_mode
        yield f'{name} (mode)', stat.filemode(mode).encode()
        if stat.S_ISLNK(mode):
            yield name, os.fsencode(os.readlink(path))
        elif stat.S_ISREG(mode):
            yield from parts_of(name, path.read_bytes(), program)


def lines_of(parts, masks):
    """Yields the masked name and the masked lines of each part."""
    for name, data in parts:
        yield (os.fsdecode(masked(os.fsencode(name), masks)),
               masked(data, masks).splitlines(keepends=True))
