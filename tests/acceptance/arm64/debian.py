"""Unpacks Debian's arm64 packages, with a private apt state and without root."""
import lzma
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[3]
BUILD = SOURCE / "build/arm64"
ROOT = BUILD / "root"
PACKAGES = ("base-passwd bash busybox-static coreutils dash diffutils findutils grep libc-bin "
            "libgtest-dev libstdc++6 nodejs procps python3 sed util-linux").split()
# Without their dependencies, whose headers would hide those of the cross compiler.
STATIC_LIBRARIES = ["libarchive-dev", "nettle-dev", "zlib1g-dev"]
MODULES = ["virtio_mmio", "9pnet_virtio", "9p"]


def apt(tool, *words, cwd=None):
    state = BUILD / "apt"
    for folder in "lists/partial", "archives/partial":
        (state / folder).mkdir(parents=True, exist_ok=True)
    options = ["APT::Architecture=arm64", "APT::Architectures=arm64", f"Dir::State={state}",
               "Dir::State::status=/dev/null", f"Dir::Cache={state}"]
    done = subprocess.run([tool, *(f"-o{each}" for each in options), *words], cwd=cwd,
                          capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise SystemExit(f"{tool} {words[0]} failed for arm64:\n{done.stderr}")
    return done.stdout


def with_dependencies(packages):
    apt("apt-get", "update")
    plan = apt("apt-get", "install", "--simulate", "--no-install-recommends", *packages)
    return re.findall(r"^Inst (\S+)", plan, re.MULTILINE)


def unpack(packages, folder):
    for name in "bin", "sbin", "lib":
        (folder / "usr" / name).mkdir(parents=True, exist_ok=True)
        if not (folder / name).exists():
            (folder / name).symlink_to(f"usr/{name}")
    extract = 'set -o pipefail; dpkg-deb --fsys-tarfile "$0" | tar x --keep-directory-symlink'
    with tempfile.TemporaryDirectory(dir=BUILD) as downloads:
        apt("apt-get", "download", *packages, cwd=downloads)
        for package in Path(downloads).iterdir():
            subprocess.run(["bash", "-c", extract, package], cwd=folder, check=True)


def prepare_root():
    """Fills ROOT with the guest's programs, unless it has them."""
    stamp = ROOT / "packages.txt"
    if stamp.exists() and stamp.read_text().split() == PACKAGES + STATIC_LIBRARIES:
        return
    unpack(with_dependencies(PACKAGES) + STATIC_LIBRARIES, ROOT)
    for name in "passwd", "group":
        shutil.copy(ROOT / f"usr/share/base-passwd/{name}.master", ROOT / "etc" / name)
    # The host's Python has the guest's version, and bytecode is portable.
    subprocess.run(["/usr/bin/python3", "-m", "compileall", "-q", "-s", ROOT, "-p", "/", "-e", ROOT,
                    *ROOT.glob("usr/lib/python3.*")], check=True)
    stamp.write_text(" ".join(PACKAGES + STATIC_LIBRARIES))


def add_module(name, tree, modules):
    """Adds a module after its dependencies. A module that is built in has no file."""
    for file in tree.glob(f"usr/lib/modules/**/{name}.ko*"):
        code = lzma.decompress(file.read_bytes()) if file.suffix == ".xz" else file.read_bytes()
        for other in re.findall(r"[^,]+", re.search(rb"depends=([^\0]*)", code)[1].decode()):
            add_module(other, tree, modules)
        modules.setdefault(name, code)


def kernel(meta_package):
    """Returns a folder with `vmlinuz`, and with `modules` that sort in the order of loading."""
    folder = BUILD / meta_package
    if (folder / "vmlinuz").exists():
        return folder
    with tempfile.TemporaryDirectory(dir=BUILD) as scratch:
        tree, modules = Path(scratch), {}
        unpack([each for each in with_dependencies([meta_package]) if each.startswith("linux-")],
               tree)
        for name in MODULES:
            add_module(name, tree, modules)
        (folder / "modules").mkdir(parents=True, exist_ok=True)
        for number, (name, code) in enumerate(modules.items()):
            (folder / f"modules/{number:02}-{name}.ko").write_bytes(code)
        next(tree.glob("boot/vmlinuz-*")).rename(folder / "vmlinuz")
    return folder
