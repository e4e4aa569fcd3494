"""Writes a class's submissions of ids.py into the folder `class`. Usage: uploads.py KIND."""
import gzip
import io
import os
import sys
import tarfile
import zipfile
from pathlib import Path

GOOD = Path("ids.py").read_bytes()
FAULTY = GOOD.replace(b"{self.id}-", b"")


def zipped(files):
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
        for name, data in files.items():
            archive.writestr(name, data)
    return out.getvalue()


def tarred(files):
    """A value that is a string is the target of a link."""
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode="w:gz") as archive:
        for name, data in files.items():
            entry = tarfile.TarInfo(name)
            if isinstance(data, str):
                entry.type, entry.linkname, data = tarfile.SYMTYPE, data, b""
            entry.size = len(data)
            archive.addfile(entry, io.BytesIO(data))
    return out.getvalue()


def usual():
    return {
        ".DS_Store": b"",
        "submission_metadata.yml": b"",  # of an export from Gradescope
        "=1+1.py": GOOD,
        'Doe, "Jo" Ann/hw/src/node.py': b"\xef\xbb\xbf" + GOOD.replace(b"\n", b"\r\n"),
        'Doe, "Jo" Ann/README.md': b"",
        "edited/node.py": GOOD,
        "edited/ordain_lab.py": b"raise SystemExit",
        "edited/old/node.py": FAULTY,
        "faulty.tar.gz": tarred({"./node.py": FAULTY}),
        "mac.zip": zipped({"a/b/node.py": GOOD, "__MACOSX/node.py": b"\0", "a/._node.py": b"\0"}),
        "mac/upload.ZIP": zipped({"in.tgz": tarred({"Node (1).py": GOOD})}),
        "windows.zip": zipped({"hw\\node.py": "import parts.ids".encode("utf-16"),
                               "hw\\parts\\ids.py": GOOD}),
    }


def broken():
    for name in ("empty", "fifo", "link"):
        os.makedirs("class/" + name)
    os.mkfifo("class/fifo/node.py")
    os.symlink(os.path.abspath("ids.py"), "class/link/node.py")
    return {
        "bomb.zip": zipped({f"{number}.py": bytes(4 << 20) for number in range(20)}),
        "damaged.zip": zipped({"node.py": GOOD})[:60],
        "escape.zip": zipped({"node.py": GOOD, "../../escaped.py": b"", "node.py/x.py": b"",
                              os.path.abspath("escaped.py"): b"", "marks.json/x.py": b""}),
        "essay.pdf": b"%PDF",
        "syntax.py": b"def (",
        "tarlink.tgz": tarred({"node.py": os.path.abspath("ids.py")}),
        "two/a/node.py": GOOD,
        "two/b/node.py": FAULTY,
    }


def canvas():
    return {"submissions.zip": zipped({
        "__MACOSX/all/._a_1_2_node.py": b"\0",
        "all/de_élève_LATE_101_999_node.py": FAULTY,
        "all/de_élève_LATE_101_1000_node-1.py": b"import my_ids",
        "all/de_élève_LATE_101_1001_my_ids-2.py": GOOD,
        "all/de_élève_LATE_101_1002_report.pdf": b"%PDF",
        "all/link_102_link.html": b"",
        "all/team_1_103_1003_1_2_hw.zip": zipped({"hw/node.py": FAULTY}),
        "all/LATE_anon_a1B2c_text.html": b"",
    })}


def damaged():
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as out:
        for name, text in [("a/node.py", GOOD), ("a/" + "é" * 200 + ".txt", ""),
                           ("b/node.py", GOOD), ("b/util.py", "flipped bit"),
                           ("c.py", GOOD), ("./c.py", FAULTY),
                           ("d/x", ""), ("d/x/node.py", GOOD), ("e" * 300 + ".py", GOOD)]:
            out.writestr(name, text)
    return {"all.zip": archive.getvalue().replace(b"flipped bit", b"flipped bat")}


def moodle():
    return {
        "all/.._assignsubmission_onlinetext/onlinetext.html": b"",
        "all/Flat One_1_assignsubmission_file_node.py": b"import my_ids",
        "all/Flat One_1_assignsubmission_file_my_ids.py": GOOD,
        "all/Old Two_2_assignsubmission_file_/hw.zip": zipped({"node.py": GOOD}),
        "all/Team 3_3_assignsubmission_file/node.py": GOOD,
        "all/Team 3_3_assignsubmission_onlinetext/onlinetext.html": b"",
    }


def github():
    return {
        "classroom_roster.csv": b"identifier,github_username\ns1,a-b\ns2,b\n",
        "hw-submissions/hw-a-b/1-broadcast/node.py": FAULTY,
        "hw-submissions/hw-a-b/other/lab.json": b'{"name": "other"}',
        "hw-submissions/hw-a-b/other/node.py": FAULTY,
        "hw-submissions/hw-a-b/second/node.py": GOOD,
    }


def unearned():
    return {
        "all/crash.py": GOOD.replace(b"{self.id}-", b"{1 / 0}"),
        "all/cut.tar": gzip.decompress(tarred({"a.md": b"", "node.py": GOOD}))[:700],
        "all/data/mode.TXT": b"",
        "all/data/node.py": b"open(__file__[:-7] + 'mode.TXT')\n" + GOOD,
        "all/hw_1_2025_a.py": b"import absent_package",
        "all/hw_1_2025_b.zip": zipped({"node.py.txt": GOOD, ".node.py": GOOD}),
        "all/plain/lab1": zipped({"node.py": GOOD}),
        "all/third_party/node.go": b'package main\nimport _ "example.org/absent"\n',
    }


for path, contents in globals()[sys.argv[1]]().items():
    Path("class", path).parent.mkdir(parents=True, exist_ok=True)
    Path("class", path).write_bytes(contents)
