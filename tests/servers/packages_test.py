#!/usr/bin/env python3
"""Tests a cluster file's "packages" with a fake apt and conda. Usage: packages_test.py ORDAIN"""
import json
import os
import shutil
import sys
import tempfile
import unittest
from pathlib import Path

import running

ORDAIN = str(Path(sys.argv.pop(1)).resolve())
# `init` fails on purpose, so that Ordain prints its output and starts no run.
PROGRAM = r"""printf '#!/bin/sh\necho "ran %s $*"; exit 1\n' "$v" >"$b/mydb"; chmod +x "$b/mydb" """
FAKES = {
    "conda": 'b=$4/bin v=$8; mkdir -p "$b"; [ -z "$BROKEN" ] || exit 1\n'
             'mkdir "$4/conda-meta"; echo "$4" >"$4/conda-meta/mydb-1.0.7-h0.json"\n'
             'case $9 in lib) : >"$4/conda-meta/lib-2.1-h0.json" ;; rival) exit 1 ;; esac\n'
             '[ -z "$EMBED" ] || echo "$4" >"$4/prefix"\n' + PROGRAM,
    "dpkg-query": 'for p; do [ "$p" != present ] || echo "installed ${SYSTEM:-present=1}"; done',
    "dpkg-deb": '[ "$1" = -W ] && echo mydb=3 || echo "Depends: libdb (= 2), present (>= 1)"',
    "grep": 'case $* in *os-release) [ "$2" = "ID=${ID:-debian}" ]; exit ;; esac\n'
            f'exec {shutil.which("grep")} "$@"',
    "ldconfig": '[ "$1" = -n ] && [ -d "$2" ] && echo linked >"$2/libdb.so.1"',
    "apt-cache": 'echo "Depends: libdb (= 2), a (= 1) | b, present (>= 1)"',
    "apt-get": """case "$*" in
        *indextargets*) echo file:/mirror ;;
        *update) cat apt/suite/suite.list >>"$HOME/log" 2>&1 || true ;;
        *--simulate*) [ -z "$BROKEN" ] || [ -d apt ] || exit 100
          printf 'Inst %s\n' 'libc6 [1] (2 x)' 'libdb [1] (2 x)' 'mydb (1:3 x)' ;;
        *keyring) : >debian-archive-keyring_1.deb ;;
        *--print-uris*) echo "uri mydb_3.deb 4 SHA256:$(echo deb | sha256sum | sed 's/ .*//')" ;;
        *download*) [ -e mydb_3.deb ] || { echo deb >mydb_3.deb; echo transfer >>"$HOME/log"; } ;;
        esac""",
    "dpkg": """b=$3/usr/sbin v=debian; mkdir -p "$b" "$3/usr/lib/python3/dist-packages"
        ln -s /usr/sbin/mydb "$b/absolute"; ln -s ../../bin/sh "$b/relative"
        m=/usr/lib/python3/dist-packages/mydb; mkdir "$3$m"; echo 'x = 1' >"$3$m/a.py"
        printf '#!/bin/sh\\ntest -e %s && mydb found\\n' $m >"$b/finder"; chmod +x "$b/finder"
        if [ -n "$LIBC" ]; then
          l=$3/usr/lib/x-linux-gnu; mkdir "$l"; ln -s ../../sbin/mydb "$l/ld-linux.so.2"
        fi\n""" + PROGRAM,
}
# A conda in which `oldlib` lowers mydb from 10 to 9. The modules `plugin` and `pymod` need mydb and
# Python.
SOLVER = """#!/bin/sh
b=$4/bin m=$4/conda-meta v=10; mkdir -p "$b" "$m"; shift 7
case $* in *oldlib*) v=9 ;; esac
for p; do
  case $p in plugin) d=mydb ;; pymod) d=python ;; mydb) d=oldlib ;; *) d=libc ;; esac
  [ $p = mydb ] && f=bin/mydb || f=lib/$p
  printf '{"depends": ["%s >=1"], "files": ["%s"]}' $d $f >"$m/$p-$v-h0.json"
done
[ $1 = mydb ] || exit 0
""" + PROGRAM


class Packages(unittest.TestCase):
    def setUp(self):
        self.home = Path(tempfile.mkdtemp(prefix="with space "))
        self.addCleanup(shutil.rmtree, self.home)
        self.bin = self.home / "bin"
        self.bin.mkdir()
        for name in ("sh cat sed mkdir chmod ln rm find readlink realpath sort uname touch "
                     "sha256sum").split():
            (self.bin / name).symlink_to(shutil.which(name))
        for name, text in FAKES.items():
            (self.bin / name).write_text(f'#!/bin/sh\necho "{name} $*" >>"$HOME/log"\n{text}\n')
            (self.bin / name).chmod(0o755)

    def run_with(self, packages, command=("mydb",), flags=(), verb=("test", "--cluster"), **env):
        """Returns Ordain's output, and the calls of the fakes."""
        role = {"command": ["sh"], "init": command, "env": {"PYTHONPATH": "/own"}}
        (self.home / "c.json").write_text(json.dumps({
            "packages": packages, "variables": {"version": "1.0"}, "servers": {"db": role},
            "clients": {"command": ["sh"]}}))
        (self.home / "log").write_text("")
        run = running.ordain(ORDAIN, *verb, "c.json", *flags, skip=self.skipTest, cwd=self.home,
                             statuses=[0 if verb == ["validate"] else 2],
                             env=dict(env, PATH=self.bin, HOME=self.home))
        return " ".join(run.stderr.split()), (self.home / "log").read_text()

    def test_a_variable_selects_the_version_and_each_is_fetched_once(self):
        for version, calls in (("1.0", 1), ("2.0", 1), ("1.0", 0)):
            output, log = self.run_with(["conda-forge:mydb={{version}}"],
                                        flags=["--var", f"version={version}"])
            self.assertIn(f"ran mydb={version}", output)
            self.assertEqual(log.count("--override-channels --channel conda-forge mydb="), calls)

    def test_an_alias_names_a_second_version(self):
        output, _ = self.run_with(["conda-forge:mydb=1", "conda-forge:mydb=2 as new"],
                                  ["sh", "-c", "mydb; '{{package.new}}/bin/mydb'"])
        self.assertRegex(output, "ran mydb=1.*ran mydb=2")

    def test_conda_packages_share_an_environment_unless_they_conflict(self):
        command = ["sh", "-c", "mydb $(cd '{{package.lib}}' && echo conda-meta/*)"]
        output, log = self.run_with(["conda-forge:mydb=1", "conda-forge:lib"], command)
        self.assertIn("ran mydb=1 conda-meta/lib-2.1-h0.json conda-meta/mydb", output)
        self.assertEqual(log.count("conda create"), 1)
        output, _ = self.run_with(["conda-forge:mydb=1", "conda-forge:rival"])
        self.assertRegex(output, "each has its own environment.*ran mydb=1")

    def test_sharing_lowers_a_version_only_for_a_module(self):
        (self.bin / "conda").write_text(SOLVER)
        for others, version, warns in (("lib", 10, False), ("oldlib", 10, False),
                                       ("oldlib plugin", 9, False), ("oldlib pymod", 9, True)):
            output, _ = self.run_with(["conda-forge:" + p for p in ["mydb", *others.split()]])
            self.assertIn(f"ran {version}", output, others)
            self.assertEqual("lower mydb from 10 to 9" in output, warns, output)

    def test_a_repro_keeps_its_conda_environments(self):
        def replay(packages, **repro):
            (self.home / "r.json").write_text(json.dumps({"repro": repro}))
            return self.run_with(packages, verb=("replay", "r.json", "--cluster"))[0]

        (self.bin / "conda").write_text(SOLVER)
        packages = ["conda-forge:mydb", "conda-forge:oldlib"]
        self.run_with(packages)
        own, shared = sorted(self.home.glob(".cache/*/*/*/*/bin/mydb"), key=Path.read_text)
        self.assertIn("ran 9", replay(packages, files={str(shared): ""}))
        self.assertIn("ran 9", replay(packages, versions={"mydb": "9", "oldlib": "9"}))
        self.assertIn("ran 10", replay(packages + ["conda-forge:plugin"], files={str(own): ""}))

    def test_another_list_reuses_a_download_unless_it_is_damaged(self):
        self.assertIn("transfer", self.run_with(["debian:mydb"])[1])
        output, log = self.run_with(["debian:mydb", "debian:present"])
        self.assertRegex(output, "fetching.*ran debian")
        self.assertNotIn("transfer", log)
        next(self.home.glob(".cache/ordain/downloads/*.deb")).write_text("bad\n")
        self.assertIn("transfer", self.run_with(["debian:present", "debian:mydb"])[1])

    def test_python_modules_have_bytecode_and_scripts_find_them(self):
        self.assertIn("ran debian found", self.run_with(["debian:mydb"], ["finder"])[0])
        if os.path.exists("/usr/bin/python3"):
            [bytecode] = self.home.glob(".cache/**/mydb/__pycache__/a.*.pyc")
            self.assertNotIn(bytes(self.home), bytecode.read_bytes())

    def test_a_failed_fetch_is_repeated(self):
        self.assertIn("conda-forge failed", self.run_with(["conda-forge:mydb"], BROKEN="1")[0])
        self.assertIn("ran mydb", self.run_with(["conda-forge:mydb"])[0])

    def test_names_the_missing_tool(self):
        (self.bin / "conda").unlink()
        self.assertIn("micromamba, mamba or conda", self.run_with(["conda-forge:mydb"])[0])

    def test_unpacks_dependencies_and_repairs_links(self):
        output, log = self.run_with(["debian:mydb", "debian:present"],
                                    ["relative", "-c", "absolute {{package.present}} $PYTHONPATH"])
        self.assertRegex(output, "ran debian /usr /own:/.*dist-packages")
        self.assertIn("download libdb=2 mydb=1:3\n", log)
        self.assertNotRegex(log, "update|install (?!--simulate)")

    def test_uses_its_own_lists_if_those_of_the_system_fail(self):
        output, log = self.run_with(["debian:mydb"], BROKEN="1")
        self.assertIn("ran debian", output)
        self.assertRegex(log, "Dir::State::lists=.* update")

    def test_ubuntu_needs_a_mirror_and_takes_the_keys_of_debian(self):
        self.assertIn("ORDAIN_DEBIAN_MIRROR", self.run_with(["debian/sid:mydb"], ID="ubuntu")[0])
        output, log = self.run_with(["debian/sid:mydb"], ID="ubuntu",
                                    ORDAIN_DEBIAN_MIRROR="file:/other")
        self.assertIn("ran debian", output)
        self.assertRegex(log, r"trustedparts=.*keyrings .* update\ndeb file:/other sid main")

    def test_takes_another_suite_from_the_mirror_of_the_system(self):
        output, log = self.run_with(["debian/sid:mydb"])
        self.assertIn("ran debian", output)
        self.assertIn("deb file:/mirror sid main", log)

    def test_only_the_launcher_uses_the_c_library_of_another_suite(self):
        output, _ = self.run_with(["debian/sid:mydb"],
                                  ["sh", "-c", 'with-sid mydb "[$LD_LIBRARY_PATH]"'], LIBC="1")
        self.assertRegex(output, r"ran debian --library-path \S+x-linux-gnu:\S+ /\S+/mydb \[\]")

    def test_a_library_gets_the_link_that_its_package_leaves_to_ldconfig(self):
        command = ["sh", "-c", "mydb $(cat '{{package.mydb}}'/lib/*/libdb.so.1)"]
        self.assertIn("ran debian linked", self.run_with(["debian/sid:mydb"], command, LIBC="1")[0])

    def test_downloads_nothing_unless_it_must_and_may(self):
        for entry, options in (("mydb", {}), ("debian:present", {}),
                               ("debian:mydb", {"ORDAIN_NO_INSTALL": "1"}),
                               ("conda-forge:mydb", {"ORDAIN_NO_INSTALL": "1"}),
                               ("conda-forge:mydb", {"verb": ["validate"]})):
            self.assertNotRegex(self.run_with([entry], **options)[1], "apt-get|conda")

    def test_a_moved_cache_is_fetched_again_only_if_it_contains_its_path(self):
        for number, (entry, program, embeds) in enumerate((
                ("debian:mydb", "absolute", ""), ("conda-forge:mydb", "mydb", ""),
                ("conda-forge:mydb", "mydb", "1"))):
            self.run_with([entry], EMBED=embeds)
            moved = (self.home / ".cache").rename(self.home / f"moved{number}")
            output, _ = self.run_with([entry], [program], XDG_CACHE_HOME=moved)
            self.assertRegex(output, "ran (debian|mydb)")
            self.assertEqual("fetching" in output, bool(embeds), output)

    def test_an_entry_is_checked_before_use(self):
        self.run_with(["debian:mydb"])
        for name, text, reason in (("root/usr/sbin/mydb", "", "mydb is missing or has changed"),
                                   ("machine", "x" * len(os.uname().machine) + "\n", "processor")):
            next(self.home.glob(".cache/ordain/packages/*/" + name)).write_text(text)
            self.assertRegex(self.run_with(["debian:mydb"])[0], reason + ".*ran debian")
        output, _ = self.run_with(["debian:mydb"], SYSTEM="other=1", ORDAIN_NO_INSTALL="1")
        self.assertRegex(output, "present is no longer installed.*forbids")
        self.assertNotIn("fetching", self.run_with(["debian:mydb"])[0])

    def test_a_pinned_package_never_falls_back_to_the_system(self):
        self.assertNotIn("failed", self.run_with(["debian:present=1"])[0])
        self.assertIn("debian failed", self.run_with(["debian:present=1"], SYSTEM="present=2")[0])
        self.assertIn("not from the package sh=1", self.run_with(["conda-forge:sh=1"])[0])
        (self.bin / "apt-get").unlink()
        self.assertIn("needs Debian's apt-get", self.run_with(["debian:mydb=1"])[0])

    def test_pins_exact_dependencies(self):
        self.assertIn("recommends mydb=1:3 libdb=2\n", self.run_with(["debian:mydb=1:3"])[1])

    def test_prunes_packages_only_on_request(self):
        self.run_with(["conda-forge:mydb=1"])
        os.utime(next(self.home.glob(".cache/ordain/packages/*.used")), (0, 0))
        for days, left in ("", 2), ("90", 1):
            self.run_with(["conda-forge:mydb=2"], ORDAIN_CACHE_DAYS=days)
            self.assertEqual(len(list(self.home.glob(".cache/ordain/packages/*/root"))), left)

    def test_reports_resolved_versions_and_warns_of_a_shim(self):
        packages = ["conda-forge:mydb=1.0", "debian:mydb as old", "debian:present"]
        self.run_with(packages)
        (self.home / "c.json").write_text(json.dumps({
            "packages": packages, "servers": {"db": {"command": ["mydb"]}},
            "clients": {"command": ["sh"]}}))
        run = running.ordain(ORDAIN, *"test --cluster c.json --no-shrink --format json".split(),
                             env={"PATH": self.bin.rename(self.home / "shims"), "HOME": self.home},
                             cwd=self.home)
        self.assertRegex(run.stderr, r"shims/sh\s+is\s+a\s+version")
        report = run.report
        self.assertEqual([each["version"] for each in report["packages"]], ["1.0.7", "1:3", "1"])
        self.assertEqual(report["server_programs"], [{
            "name": "db", "path": report["packages"][0]["path"] + "/bin/mydb", "version": "1.0.7"}])

    def test_reports_the_server_and_not_its_launcher(self):
        (self.home / "c.json").write_text(json.dumps({
            "packages": ["debian/sid:mydb"], "servers": {"db": {"command": ["with-sid", "mydb"]}},
            "clients": {"command": ["sh"]}}))
        run = running.ordain(ORDAIN, *"test --cluster c.json --no-shrink --format json".split(),
                             env={"PATH": self.bin, "HOME": self.home, "LIBC": "1"},
                             skip=self.skipTest, cwd=self.home)
        [server] = run.report["server_programs"]
        self.assertEqual((Path(server["path"]).name, server["version"]), ("mydb", "3"))

    def test_the_turso_example_stays_offline_if_downloads_are_forbidden(self):
        for name in ("npm", "node"):
            (self.bin / name).write_text('#!/bin/sh\necho "$*" >"$HOME/log"; exit 1\n')
            (self.bin / name).chmod(0o755)
        example = Path(__file__).resolve().parents[2] / "tools/examples/turso"
        for value, flag in (("", "--prefer-offline"), ("1", "--offline")):
            env = {"PATH": self.bin, "HOME": self.home, "ORDAIN_NO_INSTALL": value}
            running.ordain(ORDAIN, "test", "--cluster", example, skip=self.skipTest, cwd=self.home,
                           env=env)
            self.assertIn(flag, (self.home / "log").read_text().split())

    def test_refuses_bad_entries_before_any_fetch(self):
        for entry in ("conda:x", "conda-forge:other::x", "conda-forge:--help", "debian:", "", "x=1",
                      "debian:a b", "debian/:x", "conda-forge:x=", "debian:mydb", "debian:{{v}}"):
            output, log = self.run_with(["conda-forge:mydb", entry])
            self.assertIn("/packages/1", output, entry)
            self.assertEqual(log, "")


if __name__ == "__main__":
    result = unittest.main(exit=False).result
    sys.exit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)
