#!/usr/bin/env python3
"""Runs the linters on every file that exempt.txt does not list, and the type checkers on those
that are not tests. Exits with 1 if any of them has a finding."""
import argparse
import functools
import hashlib
import json
import os
import platform
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ignored_failures import ignored_failures
from web_imports import misplaced_imports

HERE = Path(__file__).resolve().parent
WEB = "tools/explorer/web/"
# This part of the runner needs the system headers of another processor.
OTHER_PROCESSOR = "/processor/x86_64/" if platform.machine() == "aarch64" else "/processor/arm64/"
INCLUDE_FOLDERS = [".", "tools/library", "tools/labs/common/cpp"]
CXX_FLAGS = ["-x", "c++", "-std=c++20", *("-I" + folder for folder in INCLUDE_FOLDERS),
             "-Wno-pragma-once-outside-header"]
LANGUAGES = {
    ".h": "c++", ".cc": "c++", ".cpp": "c++", ".hpp": "c++", ".py": "python", ".sh": "shell",
    ".bash": "shell", ".js": "web", ".mjs": "web", ".cjs": "web", ".ts": "web", ".svelte": "web",
    ".go": "go",
}

# CMake defines this macro. The file cannot, because tests/compat keeps it as it was released.
FLAGS_OF_FILE = {"tests/consumer/programs_test.cc": ['-DVISITS_PROGRAM="build/visits"']}
# These take most of clang-tidy's time, and run only with --deep.
DEEP_CHECKS = ["clang-analyzer-*", "bugprone-reserved-identifier", "bugprone-stringview-nullptr"]

# A check takes files and returns its findings, or "" if it has none.
Check = Callable[[list[str]], str]


def run(command: list[str], folder: str = ".") -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, cwd=folder, text=True, errors="replace", check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


def findings_of(command: list[str]) -> str:
    done = run(command)
    return "" if done.returncode == 0 else done.stdout or f"{command[0]} failed"


def language_of(path: Path) -> str | None:
    if path.suffix:
        return LANGUAGES.get(path.suffix)
    with path.open("rb") as file:
        interpreter = re.match(rb"#!.*\b(python3|bash|sh)\b", file.readline(200))
    if interpreter is None:
        return None
    return "python" if interpreter[1] == b"python3" else "shell"


def new_files() -> dict[str, list[str]]:
    """Returns the files below the working folder that are not exempt, by language."""
    exempt = set(Path("tools/setup/lint/exempt.txt").read_text(encoding="utf-8").splitlines())
    files: dict[str, list[str]] = {language: [] for language in LANGUAGES.values()}
    for folder, subfolders, names in os.walk("."):
        skipped = {"node_modules"} | ({"build", ".git", ".cache"} if folder == "." else set())
        if folder == "./tests":
            skipped.add("released")  # never edited
        subfolders[:] = sorted(set(subfolders) - skipped)
        for path in (Path(folder, name) for name in sorted(names)):
            is_new = str(path) not in exempt and path.is_file() and not path.is_symlink()
            if is_new and (language := language_of(path)):
                files[language].append(str(path))
    return files


def is_test(path: str) -> bool:
    return "tests" in Path(path).parts or ".test." in path


def has_coroutines(file: str) -> bool:
    return not is_test(file) and b"co_await " in Path(file).read_bytes()


def concatenated(files: list[str]) -> list[tuple[str, str]]:
    """Returns the lines of one translation unit of these files, each with its file. Tests get a
    namespace each, as in the build, and fuzz targets an entry point each."""
    parts: list[tuple[str, str]] = []
    included: set[str] = set()
    for number, file in enumerate(files):
        text = Path(file).read_text("utf-8") if file.endswith(".cc") else f'#include "{file}"\n'
        if file.endswith("_test.cc"):
            text = re.sub(r"(?m)^namespace ordain[\w:]* {$", rf"\g<0> namespace f{number} {{", text)
            text = text.replace("\n}  // namespace ordain", "\n}}  // namespace ordain")
        text = text.replace("LLVMFuzzerTestOneInput", f"LLVMFuzzerTestOneInput{number}")
        relative = r'(?m)^#include "(\.\./.+|[\w.]+)"'
        text = re.sub(relative, rf'#include "{Path(file).parent}/\1"', text)
        lines = text.splitlines(keepends=True)
        parts += [(line, file) for line in lines if line not in included]
        unconditional = re.sub(r"(?ms)^#ifdef .*?^#e", "", text)  # CXX_FLAGS defines no macro
        included.update(re.findall(r"(?m)^#include .*\n", unconditional))
    return parts


def batch_of(file: str) -> tuple[str, ...]:
    """Names the files that are checked as one unit, since each unit pays for the same headers."""
    # These define the same functions as the files that they replace.
    replacements = ("api/without_explain.h", "code/without_libdw.cc", "simulator/entry.cc")
    if file.endswith(replacements) or has_coroutines(file):
        return (file,)
    parts = Path(file).parent.parts
    if re.match("tools/(library/new/template|setup|labs|examples)/|tests/consumer/ballots/", file):
        return parts[:3]
    is_small_suite = file.endswith(".cc") and not file.startswith(("tests/unit/", "tests/fuzz/"))
    return parts[:2] if is_test(file) and not is_small_suite else parts[:1]


@functools.cache
def includes_of(file: str) -> list[str]:
    """Returns the project's files that this one includes directly, under any condition."""
    names = re.findall(r'(?m)^#\s*include ["<](.+?)[">]', Path(file).read_text("utf-8"))
    paths = (os.path.normpath(os.path.join(folder, name))
             for name in names for folder in (os.path.dirname(file), *INCLUDE_FOLDERS))
    return list(filter(os.path.isfile, paths))


def with_includes(file: str) -> list[str]:
    found = [file]
    for each in found:
        found += sorted(set(includes_of(each)) - set(found))
    return found


def clang_tidy(files: list[str], deep: bool) -> str:
    """Checks each file, and a header together with the source file of its name if that is new.
    A file that has passed is not checked again until it, a header or the configuration changes."""
    headers = "|".join(re.escape(file) for file in files if file.endswith((".h", ".hpp")))
    # Version 22 skips system headers, which halves the time. The analyzer is that of the compiler.
    program = "clang-tidy-22" if shutil.which("clang-tidy-22") and not deep else "clang-tidy"
    command = [program, "--quiet", "--config-file=.clang-tidy",
               f"--header-filter=(^|/)({headers})$" if headers else "--header-filter=^$"]
    setup = run([program, "--version"]).stdout + Path(".clang-tidy").read_text("utf-8")
    if not deep:
        command.append("--checks=" + ",".join("-" + check for check in DEEP_CHECKS))
        setup += command[-1]
    cache = Path(os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache"), "ordain", "clang-tidy")
    cache.mkdir(parents=True, exist_ok=True)

    def flags(file: str) -> list[str]:
        # In tests the analyzer does not follow calls: GoogleTest's macros have too many paths.
        # Nor does it in files with coroutines, whose promise objects it takes as uninitialised.
        # Elsewhere its limit for each function is that of Clang's shallow mode.
        limit = "ipa=none" if is_test(file) or has_coroutines(file) else "max-nodes=75000"
        own = FLAGS_OF_FILE.get(file, [])
        return [*CXX_FLAGS, *own, "-Xclang", "-analyzer-config", "-Xclang", limit]

    def stamp(file: str) -> Path:
        key = hashlib.sha256((setup + " ".join(flags(file))).encode())
        for path in with_includes(file):
            key.update(f"{path} {path in files}".encode() + Path(path).read_bytes())
        return cache / key.hexdigest()

    def suspects_of(batch: list[str]) -> set[str]:
        """Checks the files as one unit, and returns those that may have findings of their own."""
        if len(batch) < 2:
            return set(batch)
        lines = concatenated(batch)
        with tempfile.NamedTemporaryFile("w", suffix=".cc", encoding="utf-8") as unit:
            unit.write("".join(line for line, _ in lines))
            unit.flush()
            report = findings_of([*command, unit.name, "--", *flags(batch[0])])
        suspects: set[str] = set()
        for path, line in re.findall(r"(?m)^(\S+):(\d+):\d+: (?:error|warning):", report):
            file = lines[int(line) - 1][1] if path == unit.name else os.path.relpath(path)
            suspects |= {file, file.removesuffix("h") + "cc"} & set(batch) or set(batch)
        if report and not suspects:
            return set(batch)
        if "clang-diagnostic-error" in report:  # it has kept the analyzer from running
            suspects |= suspects_of([file for file in batch if file not in suspects])
        return suspects

    def check(batch: list[str]) -> str:
        """Most of a file's time goes into the headers, so a batch's files are tried as one."""
        stamps = {file: passed for file in batch if not (passed := stamp(file)).exists()}
        suspects = suspects_of(list(stamps))
        findings = ""
        for file, passed in stamps.items():
            own = findings_of([*command, file, "--", *flags(file)]) if file in suspects else ""
            if not own:
                passed.touch()
            findings += own
        return findings

    batches: dict[tuple[str, ...], list[str]] = {}
    for file in files:
        if OTHER_PROCESSOR in file:
            continue
        if not (file.endswith(".h") and file.removesuffix("h") + "cc" in files):
            batches.setdefault(batch_of(file), []).append(file)
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        return "".join(pool.map(check, sorted(batches.values(), key=len, reverse=True)))


def svelte_check(files: list[str]) -> str:
    """Checks the explorer's whole project, and keeps the findings in `files`."""
    findings = [f"{file}: no tsconfig.json covers it\n" for file in files
                if not file.startswith(WEB)]
    report = run(["node_modules/.bin/svelte-check", "--output", "machine"], WEB).stdout
    if " COMPLETED " not in report:
        return report
    for line in report.splitlines():
        found = re.match(r'\d+ (?:ERROR|WARNING) (".*?") (.*)', line)
        if found and WEB + json.loads(found[1]) in files:
            findings.append(f"{WEB}{json.loads(found[1])}:{found[2]}\n")
    return "".join(findings)


def gofmt(files: list[str]) -> str:
    """gofmt lists the unformatted files, but exits with 0."""
    report = run(["gofmt", "-l", *files]).stdout
    return "".join(f"{line}: not as gofmt formats it\n" for line in report.splitlines())


def lab_of(file: str) -> str:
    """Returns the lab to whose skeleton, driver or solution the file belongs, or ""."""
    match = re.match(r"(?:tools|tests)/labs/(?!common/)([^/]+)/(?:go/|python/|\w+\.py$)", file)
    return match[1] if match else ""


def mypy(files: list[str]) -> str:
    """Checks the labs one by one, since their modules have the same names."""
    command = ["mypy", "--strict", "--scripts-are-modules", "--follow-imports=silent",
               "--cache-dir=build/mypy"]
    libraries = {"tools/labs/common/python/ordain_lab.py", "tools/labs/common/ordain_driver.py"}
    findings = ""
    for lab in sorted(set(map(lab_of, files))):
        own = {file for file in files if lab_of(file) == lab}
        findings += findings_of([*command, *sorted(own | libraries)])
    return findings


def vet_package(folder: str, unit: str) -> subprocess.CompletedProcess[str]:
    """A lab's files are a package only together with the helper library and the skeleton."""
    lab = lab_of(folder + "/")
    if not lab:
        return run(["go", "vet", unit], folder)
    with tempfile.TemporaryDirectory() as whole:
        for part in ("tools/labs/common/go", f"tools/labs/{lab}/go", folder):
            shutil.copytree(part, whole, dirs_exist_ok=True)
        return run(["go", "vet", "."], whole)


def go_vet(files: list[str]) -> str:
    """Checks the package of each file that is in a module, and any other file alone."""
    units: set[tuple[str, str]] = set()
    for path in map(Path, files):
        in_module = any((folder / "go.mod").exists() for folder in path.parents)
        units.add((str(path.parent), "." if in_module or lab_of(str(path)) else path.name))
    findings = ""
    for folder, unit in sorted(units):
        done = vet_package(folder, unit)
        if done.returncode != 0:
            findings += f"{folder}: " + done.stdout.replace("./", f"{folder}/")
    return findings


def tool(*command: str) -> Check:
    return lambda files: findings_of([*command, *files])


def sample(files: list[str], part: int) -> list[str]:
    """Returns one file in `part`. Each release gets other files."""
    command = [str(HERE.parents[2] / "tests/acceptance/rotation.py"), str(part)]
    return subprocess.check_output(command, input="\n".join(files), text=True).splitlines()


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("root", nargs="?", type=Path, default=HERE.parents[2])
    parser.add_argument("--deep", action="store_true", help="add Clang's static analyzer")
    parser.add_argument("--part", type=int, default=1, help="check one C++ file in so many")
    options = parser.parse_args()
    os.chdir(options.root)
    files = new_files()
    eslint = tool(str(HERE / "node_modules/.bin/eslint"), "--max-warnings=0",
                  "--config", str(HERE / "eslint.config.mjs"))
    pages = "tools/report/pages"
    checks: list[tuple[str, Check, list[str]]] = [
        ("ShellCheck", tool("shellcheck", "--external-sources"), files["shell"]),
        ("checks that cannot fail", ignored_failures,
         [f for f in files["shell"] if f.startswith("tests/cases/")]),
        ("flake8", tool("flake8", "--max-line-length=100"), files["python"]),
        ("mypy", mypy, [f for f in files["python"] if not is_test(f)]),
        ("ESLint", eslint, files["web"]),
        ("the explorer's imports", misplaced_imports, files["web"]),
        ("svelte-check", svelte_check,
         [f for f in files["web"] if f.endswith((".ts", ".svelte")) and not is_test(f)]),
        ("tsc", lambda _: findings_of([str(HERE / "node_modules/.bin/tsc"), "--project", pages]),
         [f for f in files["web"] if f.startswith(pages)]),
        ("gofmt", gofmt, files["go"]),
        ("go vet", go_vet, files["go"]),
        ("clang-tidy", functools.partial(clang_tidy, deep=options.deep),
         sample(files["c++"], options.part)),
    ]
    failed = False
    for name, check, some in checks:
        findings = check(some) if some else ""
        failed |= bool(findings)
        print(f"{findings}{'FAILED' if findings else 'ok':7} {name}, new files: {len(some)}",
              flush=True)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
