#!/usr/bin/env python3
"""The set-up scripts, against a fake apt and fake cgroup files."""
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

SETUP = Path(__file__).resolve().parents[2] / "tools/setup"
# Every probe fails, and the fakes log what they are asked to change.
NEED = r"""
set -euo pipefail
root=$PWD; say() { echo "$*" >&2; }
. "$0"
available() { false; }
as_root() { echo "$*" >>log; }
dpkg() { echo "dpkg $*" >>"$root/log"; }
apt-cache() {
  if [ "$1" = pkgnames ]; then sed -n 's/^\(libboost1[^ ]*\) .*/\1/p' packages
  else awk -v name="$2" '$1 == name {print "  Candidate: " $2}' packages; fi
}
apt-get() {
  if [ "$1" = download ]; then touch "$3_1.deb"
  elif [[ $* == *"$CONFLICTS"* ]]; then echo 'Remv libcgal-dev [5.5]'; fi
}
if [[ $1 == */* ]]; then
  mkdir -p "$(dirname "$1")"
  need_example "$1"
else
  need "$@"
fi
"""
DEBIAN_12 = {"libboost-dev": "1.74.0.3", "libboost1.74-dev": "1.74.0", "libboost1.81-dev": "1.81.0",
             "cmake": "3.25.1-1", "clang": "1:14.0-55", "libc++-14-dev-wasm32": "1:14.0.6"}
DEBIAN_13 = {"libboost-dev": "1.83.0.2", "libboost1.83-dev": "1.83.0", "libboost1.88-dev": "1.88.0",
             "libc++-dev-wasm32": "1:19.0-63"}
UBUNTU_22 = {"libboost-dev": "1.74.0.3", "libboost1.74-dev": "1.74.0", "cmake": "3.22.1"}
TWO_JOBS = {"CMAKE_BUILD_PARALLEL_LEVEL": "2"}  # spares the scripts the search that Jobs tests


class Packages(unittest.TestCase):
    def need(self, names, packages, conflicts="nothing", **environment):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "packages").write_text("".join(f"{k} {v}\n" for k, v in packages.items()))
            Path(folder, "log").touch()
            done = subprocess.run(
                ["bash", "-c", NEED, SETUP / "packages.sh", *names], cwd=folder, text=True,
                env={"PATH": os.environ["PATH"], "CONFLICTS": conflicts, **environment},
                capture_output=True, check=False)
            return done.returncode, done.stderr, Path(folder, "log").read_text()

    def test_takes_the_names_that_the_system_has(self):
        for system, expected in ((DEBIAN_12, "libboost1.81-dev libc++-14-dev-wasm32"),
                                 (DEBIAN_13, "libboost1.83-dev libc++-dev-wasm32")):
            status, _, log = self.need(["boost", "libc++-dev-wasm32"], system)
            self.assertEqual(status, 0)
            self.assertIn(f"--no-remove --no-install-recommends {expected}\n", log)

    def test_unpacks_a_boost_that_conflicts(self):
        status, _, log = self.need(["cmake", "boost"], DEBIAN_12, conflicts="libboost")
        self.assertEqual(status, 0)
        self.assertIn("dpkg -x libboost1.81-dev", log)
        self.assertTrue(log.endswith("--no-install-recommends cmake\n"), log)

    def test_stops_at_any_other_conflict(self):
        status, message, log = self.need(["cmake"], DEBIAN_12, conflicts="cmake")
        self.assertEqual(status, 2)
        self.assertIn("would remove: libcgal-dev", message)
        self.assertNotIn("install", log)

    def test_points_to_conda_where_packages_are_too_old(self):
        for name in ("cmake", "boost"):
            status, message, log = self.need([name], UBUNTU_22)
            self.assertEqual(status, 2)
            self.assertIn("conda", message)
            self.assertIn("tarball", message)
            self.assertNotIn("install", log)

    def test_names_a_compiler_that_does_not_exist(self):
        status, message, log = self.need(["g++"], DEBIAN_12, CXX="/no/such/g++")
        self.assertEqual((status, log), (2, ""))
        self.assertIn("CXX", message)

    def test_installs_nothing_if_told_so(self):
        status, message, log = self.need(["cmake"], DEBIAN_12, ORDAIN_NO_INSTALL="1")
        self.assertEqual((status, log), (2, ""))
        self.assertIn("cmake", message)

    def test_installs_only_python_for_an_example(self):
        status, _, log = self.need(["tools/examples/etcd"], {"etcd-server": "3.4", "python3": "3"})
        self.assertEqual(status, 0)
        self.assertTrue(log.endswith("--no-install-recommends python3\n"), log)

    def test_installs_nothing_for_other_cluster_files(self):
        self.assertEqual(self.need(["mine/etcd/cluster.json"], {"etcd-server": "3.4"}), (0, "", ""))


class Jobs(unittest.TestCase):
    def jobs(self, files, *options, **environment):
        with tempfile.TemporaryDirectory() as folder:
            for name, text in {"bin/nproc": "#!/bin/sh\necho 16", **files}.items():
                Path(folder, name).parent.mkdir(parents=True, exist_ok=True)
                Path(folder, name).write_text(text + "\n")
            Path(folder, "bin/nproc").chmod(0o755)
            environment["PATH"] = f"{folder}/bin:{os.environ['PATH']}"
            return int(subprocess.check_output([SETUP / "jobs", *options, folder], env=environment))

    def test_takes_the_least_of_cores_quota_and_memory(self):
        two = {"proc/self/cgroup": "0::/a/b", "sys/fs/cgroup/a/b/cpu.max": "max 100000",
               "sys/fs/cgroup/a/b/memory.max": "max"}
        one = {"proc/self/cgroup": "4:memory:/\n3:cpu,cpuacct:/",
               "sys/fs/cgroup/memory/memory.limit_in_bytes": "9223372036854771712",
               "sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us": "-1",
               "sys/fs/cgroup/cpu,cpuacct/cpu.cfs_period_us": "100000"}
        for files, expected in (
                ({}, 16), (two, 16), (one, 16),
                ({"proc/meminfo": "MemAvailable:    8000000 kB"}, 6),
                ({"proc/meminfo": "MemAvailable:     500000 kB"}, 1),
                (two | {"sys/fs/cgroup/a/cpu.max": "450000 100000"}, 5),
                (two | {"sys/fs/cgroup/memory.max": "4294967296"}, 3),
                (one | {"sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us": "200000"}, 2)):
            self.assertEqual(self.jobs(files), expected, files)

    def test_honours_the_cmake_variable(self):
        self.assertEqual(self.jobs({}, CMAKE_BUILD_PARALLEL_LEVEL="40"), 40)

    def test_units_are_merged_only_if_each_job_gets_one_that_fits(self):
        for cores, gigabytes, chosen, expected in (
                (2, 24, "", 4), (4, 24, "", 4), (5, 24, "", 0), (2, 5, "", 2), (2, 4, "", 0),
                (1, 4, "", 1), (1, 2, "", 0), (16, 24, "2", 4), (2, 24, "8", 0), (2, 4, "2", 0)):
            files = {"bin/nproc": f"#!/bin/sh\necho {cores}",
                     "proc/meminfo": f"MemAvailable: {gigabytes << 20} kB"}
            self.assertEqual(self.jobs(files, "--merged", CMAKE_BUILD_PARALLEL_LEVEL=chosen),
                             expected, (cores, gigabytes, chosen))


class Builds(unittest.TestCase):
    """Runs ./dev in a copy, with a cmake that only keeps its options and a ninja that only logs."""
    FAKES = {
        "cmake": 'cd "build/$2"; shift 2; touch build.ninja; echo "configure ${PWD##*/}" >>$LOG\n'
                 'printf "net tests_net\\ncli tests_cli\\ncli ordain\\n" >areas.txt\n'
                 'echo "consumer visits" >>areas.txt; echo "simulator tests_net" >>areas.txt\n'
                 'printf "%s\\n" "$@" | sed "s/^-D//; s/=/:STRING=/" >CMakeCache.txt',
        "ninja": 'case "$*" in *" -n "*) [ -e "$2/$6" ] ||\n'
                 '  seq -f "[1/9] Building CXX object %g.o" 40; exit ;; esac\n'
                 'printf "#!/bin/sh\\necho ${2##*/}/$5 \\$1 >>$LOG" >"$2/$5"\n'
                 'echo "; echo \\$ORDAIN_SPEED_ADVICE" >>"$2/$5"\n'
                 'chmod +x "$2/$5"; shift 4; echo "$*" >targets',
        "ctest": 'echo "ctest ${2##*/}" >>$LOG; echo "$*"; echo "quick=$ORDAIN_QUICK."',
    }

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name)
        shutil.copytree(SETUP, self.root / "tools/setup",
                        ignore=shutil.ignore_patterns("node_modules"))
        for name in ("dev", "CMakePresets.json"):
            shutil.copy2(SETUP.parents[1] / name, self.root)
        for name in ("protocols", "scenarios", "sim"):
            (self.root / name).symlink_to(SETUP.parents[1] / name)
        (self.root / "tools/setup/packages.sh").write_text(
            'need() { echo "need $*"; }; unpack_chart_js() { :; }; need_example() { :; }\n'
            'available() { false; }; may_install() { true; }')
        for name, text in self.FAKES.items():
            (self.root / name).write_text(f"#!/bin/sh\n{text}\n")
            (self.root / name).chmod(0o755)

    def dev(self, command, **environment):
        """Returns what was configured and run, and keeps the output."""
        log = self.root / "log"
        log.write_text("")
        self.output = subprocess.check_output(
            ["./dev", *command.split()], cwd=self.root, text=True, stderr=subprocess.STDOUT,
            env={"PATH": f"{self.root}:{os.environ['PATH']}", "LOG": log, **TWO_JOBS,
                 **environment})
        return log.read_text().splitlines()

    def option(self, preset, name):
        cache = (self.root / "build" / preset / "CMakeCache.txt").read_text()
        return dict(line.split(":STRING=") for line in cache.splitlines())["ORDAIN_" + name]

    def test_help_passes_a_subcommand_on(self):
        self.assertEqual(self.dev("help") + self.dev("help lint"), [])
        self.assertEqual(self.dev("help fuzz")[-1], "quick/ordain_simulator fuzz")

    def test_one_build_serves_every_command(self):
        self.assertEqual(self.dev("run raft"), ["configure quick", "quick/ordain_simulator run"])
        self.assertRegex(self.output, r"building the simulator in build/quick: about \d+ min")
        self.assertNotRegex(self.output, r"need .*(g\+\+|gtest|npm|golang)")
        for name in ("run", "fuzz", "shrink", "replay", "explore", "check"):
            self.assertEqual(self.dev(name + " spark"), ["quick/ordain_simulator " + name])
            self.assertNotIn("building", self.output)
        self.assertEqual(self.dev("replay x.json --bin node"), ["quick/ordain replay"])
        self.assertEqual(self.dev("test"), ["configure quick", "ctest quick"])
        self.assertEqual(self.dev("run raft") + self.dev("test"),
                         ["quick/ordain run", "ctest quick"])
        self.assertEqual(os.listdir(self.root / "build"), ["quick"])

    def test_the_optimised_build_is_made_on_request(self):
        self.dev("fuzz raft")
        self.assertIn("./dev build ordain", self.output)
        self.assertEqual(self.dev("build ordain"), ["configure release"])
        self.assertEqual(self.dev("fuzz raft"), ["release/ordain fuzz"])
        self.assertNotIn("./dev build ordain", self.output)

    def test_an_unknown_preset_is_bad_input(self):
        with self.assertRaises(subprocess.CalledProcessError) as refusal:
            self.dev("run raft", ORDAIN_PRESET="relase")
        self.assertEqual(refusal.exception.returncode, 2)
        self.assertFalse((self.root / "build").exists())

    def test_gcc_serves_where_clang_cannot_be_installed(self):
        with open(self.root / "tools/setup/packages.sh", "a") as script:
            script.write('\nneed() { [[ $* != *clang* ]] || exit 2; echo "need $*"; }')
        self.assertEqual(self.dev("run raft")[-1], "quick/ordain_simulator run")
        self.assertIn("need g++", self.output)

    def test_the_tests_of_the_simulator_need_no_other_tools(self):
        self.dev("test simulator")
        self.assertNotRegex(self.output, "need .*(golang|gdb|python|node)")
        self.assertIn(" -L ^(unit_)?(net)$\n", self.output)

    @unittest.skipUnless(os.uname().machine == "x86_64", "only x86-64 has a decoder")
    def test_only_programs_want_libdw_and_build_without_it(self):
        with open(self.root / "tools/setup/packages.sh", "a") as script:
            script.write('\nneed() { [[ $* != *libdw* ]] || exit 2; }')
        self.dev("run raft --seed 7")
        self.assertNotIn("stall", self.output)
        self.assertEqual(self.dev("test -w echo --bin node")[-1], "quick/ordain test")
        self.assertIn("function of a stall, but not its line", self.output)

    def test_the_tests_leave_out_the_explorer_and_name_its_command(self):
        self.dev("test")
        self.assertNotRegex(self.output, "need .*(npm|wasi|chromium)")
        self.assertIn("-LE ^(page|slow|compat|consumer|fuzz)$", self.output)
        self.assertEqual((self.root / "targets").read_text(), "tests_net tests_cli ordain\n")
        self.assertIn("./dev test page", self.output)

    def test_only_the_quick_build_takes_quick_samples_by_default(self):
        for environment, quick in (({}, "1"), ({"ORDAIN_PRESET": "release"}, ""),
                                   ({"ORDAIN_QUICK": "0"}, "0"), ({"ORDAIN_THOROUGH": "1"}, "0")):
            self.dev("test", **environment)
            self.assertIn(f"quick={quick}.", self.output)

    def test_an_area_builds_and_runs_only_its_own_tests(self):
        both = "tests_net tests_cli ordain"
        (self.root / "sim/net/link").mkdir(parents=True, exist_ok=True)
        self.addCleanup((self.root / "sim/net/link").resolve().rmdir)  # sim links to the source
        for words, targets, selection in (
                ("slow", "visits", " -L ^(unit_)?(slow|compat|consumer|fuzz)$\n"),
                ("sim/net/link", "tests_net", " -L ^(unit_)?(net)$\n"),
                ("tests/unit/net/ -R cli", "tests_net", " -R cli -L ^(unit_)?(net)$\n"),
                ("-V unit_net -j 1 cli", both, " -V -j 1 -L ^(unit_)?(net|cli)$\n")):
            self.dev("test " + words)
            self.assertEqual((self.root / "targets").read_text(), targets + "\n")
            self.assertIn(selection, self.output)

    def test_failed_tests_run_again_by_name(self):
        log = self.root / "build/quick/Testing/Temporary/LastTestsFailed.log"
        log.parent.mkdir(parents=True)
        log.write_text("20:unit_net.A.B\n7:cli.C/g++\n")
        self.dev("test --rerun-failed")
        self.assertIn("-R ^(unit_net.A.B|cli.C.g..)$ ", self.output)

    def test_an_unknown_area_is_refused_with_a_suggestion(self):
        with self.assertRaises(subprocess.CalledProcessError) as refusal:
            self.dev("test net nett")
        self.assertEqual(refusal.exception.returncode, 2)
        self.assertIn('"nett"; similar: net\n', refusal.exception.output)
        self.assertEqual(self.dev("test areas"), [])
        self.assertEqual(self.output, "cli consumer net simulator\n")

    def git(self, *words):
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.invalid",
                        "-c", "commit.gpgsign=false", *words], cwd=self.root, check=True,
                       env={"PATH": os.environ["PATH"]}, capture_output=True)

    def edit(self, *names, preset="quick"):
        """Changes these files, builds, and returns the files that then compile alone."""
        for name in names:
            with open(self.root / name, "a") as file:
                file.write("// edited\n")
        self.dev("run raft", ORDAIN_PRESET=preset)
        listed = self.root / "build" / preset / "edited.txt"
        return listed.read_text().splitlines() if listed.exists() else []

    def commit(self):
        self.git("add", "--all", "--", "*.cc")
        self.git("commit", "--message=test")

    def test_an_edited_file_leaves_its_unit_and_stays_out(self):
        self.assertEqual(self.edit("a.cc", "b.cc", "c.cc"), [])  # there is no repository
        self.git("init")
        self.commit()
        self.assertEqual(self.edit("a.h"), [])
        self.assertEqual(self.edit("b.cc", preset="release"), [])
        (self.root / "c.cc").unlink()
        self.assertEqual(self.edit("new one.cc"), ["b.cc", "new one.cc"])
        self.commit()
        self.assertEqual(self.edit("a.cc"), ["a.cc", "b.cc", "new one.cc"])
        listed = self.root / "build/quick/edited.txt"
        os.utime(listed, (1, 1))
        self.edit("b.cc")
        self.assertEqual(listed.stat().st_mtime, 1)  # or CMake would configure again

    def test_few_files_compile_alone(self):
        self.git("init")
        many = [f"{number:02}.cc" for number in range(33)]
        self.assertEqual(self.edit(*many), [])
        self.commit()
        self.assertEqual(self.edit(*many[:32]), many[:32])
        self.commit()
        self.assertEqual(self.edit(many[32]), many[32:])

    def test_a_test_of_a_program_runs_ordain(self):
        for command in ("test -w echo --bin node", "test --bin=node", "test --cluster c.json"):
            self.assertEqual(self.dev(command)[-1], "quick/ordain test")
            self.assertEqual(self.option("quick", "TESTS"), "OFF")


class Cases(unittest.TestCase):
    """Gives tests/cases/run an area with a right case and a wrong one."""
    SCRIPT = ('# It passes.\ncase_right() {\n  [ -z "${SHARD-}" ]\n}\n'
              '# It should pass.\ncase_wrong() { # slow cpu=5\n  echo why; false\n  true\n}\n')

    def run_cases(self, *words, script=SCRIPT, areas=("area",), **environment):
        with tempfile.TemporaryDirectory() as folder:
            for area in areas:
                Path(folder, area).mkdir(parents=True)
                Path(folder, area, "cases.sh").write_text(script)
            done = subprocess.run(
                ["tests/cases/run", "/bin/true", "--cases", folder, *words], cwd=SETUP.parents[1],
                env={**os.environ, **environment}, text=True, capture_output=True, check=False)
        return done.returncode, done.stdout

    def test_a_wrong_case_fails_in_any_environment(self):
        for environment in ({}, {"SHELLOPTS": "monitor"}, {"SHARD": "1"}):
            self.assertEqual(self.run_cases(**environment),
                             (1, "WRONG area/wrong: It should pass. [why]\n1 passed, 1 failed\n"))

    def test_a_case_that_would_never_run_is_refused(self):
        self.assertEqual(self.run_cases("--only", "area/right"), (0, "1 passed, 0 failed\n"))
        self.assertEqual(self.run_cases("--only", "area/rihgt"), (2, ""))
        self.assertEqual(self.run_cases(script=self.SCRIPT + "case_odd () {\n  :\n}\n"), (2, ""))

    def test_an_area_in_a_group_keeps_its_name_which_must_be_unique(self):
        self.assertEqual(self.run_cases("--only", "area/right", areas=["group/area"]),
                         (0, "1 passed, 0 failed\n"))
        self.assertEqual(self.run_cases("--only", "one/right", areas=["one", "a/two", "b/two"]),
                         (2, ""))


class Ci(unittest.TestCase):
    """Runs .ci/run with sections that do nothing but fail if their name has a given word."""

    def run_ci(self, failing="no section", minutes=0, failure="false", sections=()):
        text = (SETUP.parents[1] / ".ci/run").read_text()
        self.assertIn('  "${@:2}" ||', text)
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "tools").symlink_to(SETUP.parent)
            script = Path(folder, ".ci/run")
            script.parent.mkdir()
            command = f'[[ $1 != *"{failing}"* ]] || {failure} ||'
            script.write_text(text.replace('  "${@:2}" ||', command))
            done = subprocess.run(
                ["bash", script, *sections], text=True, capture_output=True, check=False,
                env={**os.environ, **TWO_JOBS, "SECONDS": str(60 * minutes)})
        self.ran = set(re.findall(r"(?m)^== (\w+):", done.stdout))
        self.errors = done.stderr
        return done.returncode, (done.stdout or "nothing").splitlines()[-1].split()[0]

    def test_named_sections_run_alone_after_their_builds(self):
        self.assertEqual(self.run_ci("slow", sections=["lint"]), (0, "ok"))
        self.assertEqual(self.ran, {"setup", "lint"})
        self.assertEqual(self.run_ci("slow", sections=["slow", "arm64"]), (1, "FAILED"))
        self.assertEqual(self.ran, {"setup", "build", "explorer", "slow", "arm64"})

    def test_an_unknown_section_is_refused_with_the_names_of_a_whole_run(self):
        self.assertEqual(self.run_ci(sections=["lint", "lnit"]), (2, "nothing"))
        offered = set(self.errors.split(":")[-1].split())
        text = (SETUP.parents[1] / ".ci/run").read_text()
        self.assertEqual(offered, set(re.findall(r"section ([a-z0-9]+) ['\"]", text)))
        self.run_ci()
        self.assertEqual(self.ran, offered)

    def test_a_failed_section_fails_the_run_also_in_the_background(self):
        self.assertEqual(self.run_ci(), (0, "ok"))
        for name in ("optimised build", "arm64", "sanitizers: compile", "etcd"):
            self.assertEqual(self.run_ci(name), (1, "FAILED"))

    def test_a_section_that_dies_without_its_row_fails_the_run(self):
        for name in ("optimised build", "arm64", "sanitizers: compile", "etcd"):
            self.assertEqual(self.run_ci(name, failure="exit 1"), (1, "FAILED"))

    def test_a_terminated_run_ends_with_the_summary_so_far(self):
        self.assertEqual(self.run_ci("slow tests", failure="kill $$"), (130, "ok"))

    def test_the_last_line_warns_of_a_slow_run(self):
        self.assertEqual(self.run_ci(minutes=73), (0, "warning:"))


class ReleaseCheck(unittest.TestCase):
    """Runs `./dev accept release` over four scripts that only log their arguments."""
    SAMPLES = "timed 2 alone\nside 3 background\nlong - it takes a day\n"

    def accept(self, failing="none", failure="false", samples=SAMPLES):
        with tempfile.TemporaryDirectory() as folder:
            scripts = Path(folder, "tests/acceptance")
            scripts.mkdir(parents=True)
            (scripts / "release.txt").write_text(samples)
            Path(folder, "tools").symlink_to(SETUP.parent)
            log = Path(folder, "log")
            log.touch()
            for name in ("long", "side", "timed", "unlisted"):
                script = scripts / f"{name}.sh"
                script.write_text(f'#!/bin/sh\n# "/lines.sh"\necho {name} $1 >>log\n'
                                  f'{failure if name == failing else ""}\n')
                script.chmod(0o755)
            done = subprocess.run(
                [shutil.copy(SETUP.parents[1] / "dev", folder), "accept", "release"], cwd=folder,
                text=True, capture_output=True, check=False, env={**os.environ, "ORDAIN": "true"})
            return done.returncode, done.stdout + done.stderr, log.read_text().splitlines()

    def test_each_script_runs_its_sample_or_is_named(self):
        status, output, calls = self.accept()
        self.assertEqual((status, sorted(calls[:2]), calls[2:]),
                         (0, ["side 3", "unlisted 1"], ["timed 2"]))
        self.assertIn("Left out:\n- long (it takes a day)\n", output)

    def test_a_failure_in_any_queue_fails_the_check_after_the_other_scripts(self):
        for name in ("side", "timed", "unlisted"):
            status, output, calls = self.accept(name)
            self.assertEqual((status, len(calls)), (1, 3))
            self.assertRegex(output, rf"FAILED +\d+ s  {name}")

    def test_a_script_without_a_result_fails_the_check(self):
        self.assertEqual(self.accept("side", "kill $PPID")[0], 1)

    def test_a_malformed_row_is_refused_before_any_script_runs(self):
        for row, problem in (("3 misspelt", 'queue "misspelt"'), ("1/3", 'part "1/3"'),
                             ("0", 'part "0"'), ("alone", 'part "alone"')):
            status, output, calls = self.accept(samples=f"side {row}\n")
            self.assertEqual((status, calls), (2, []))
            self.assertIn(f"release.txt: side has the {problem}", output)


@unittest.skipUnless(shutil.which("ccache") and shutil.which("clang++"), "needs ccache and Clang")
class CompilerCache(unittest.TestCase):
    def test_gives_no_clone_the_precompiled_header_of_another(self):
        files = {"CMakeLists.txt": f"""cmake_minimum_required(VERSION 3.25)
                     project(p CXX)
                     include(tools/cmake/compiler.cmake)
                     include({SETUP.parents[1]}/tests/compiling.cmake)
                     set(ORDAIN_TESTS_CLANG ON)
                     set(ordain_engine_headers <id.h>)
                     add_library(tests_outside OBJECT p.cc)
                     ordain_test_code(tests_outside)""",
                 "id.h": "#pragma once\nstruct Id {};\n"}
        with tempfile.TemporaryDirectory() as folder:
            environment = {**os.environ, "CCACHE_DIR": f"{folder}/cache", "CXX": "g++"}
            for name in ("first", "second"):
                clone = Path(folder, name)
                shutil.copytree(SETUP.parent / "cmake", clone / "tools/cmake")
                for file, text in {**files, "p.cc": f'#include "id.h"\nId {name};\n'}.items():
                    (clone / file).write_text(text)
                done = subprocess.run(  # ccache does not trust a file of this second
                    "cmake -B build -G Ninja && sleep 1 && cmake --build build", shell=True,
                    cwd=clone, env=environment, capture_output=True, text=True, check=False)
                self.assertEqual(done.returncode, 0, done.stdout + done.stderr)


if __name__ == "__main__":
    unittest.main()
