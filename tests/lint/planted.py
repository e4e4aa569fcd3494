#!/usr/bin/env python3
"""Each linter and type checker reports a fault in a new file, and none in an exempt file."""
import itertools
import runpy
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
WEB = "tools/explorer/web/"
GO_VET_FAULT = 'package main\n\nimport "fmt"\n\nfunc main() { fmt.Printf("%d", "text") }\n'
FAULTS = {
    "sim/{}.h": "#pragma once\nint BadName();\n",
    "tests/{}_test.cc": "int BadName() { return 0; }\n",
    "tests/{}.py": "import os\n",
    "tools/{}.py": "def untyped(x):\n    return x\n",
    "tools/{}_script": "#!/bin/sh\nrm $1\n",
    "tests/cases/{}/cases.sh": "#!/bin/bash\ntest -e a && test -e b\ntrue\n",
    "tests/{}.mjs": "const unused = 1;\n",
    "tests/{}_format.go": "package main\nfunc main()  {}\n",
    "tests/{}_vet.go": GO_VET_FAULT,
    "tools/module/{}/main.go": GO_VET_FAULT,
    "tools/labs/{}/python/node.py": "from ordain_lab import Node\n\nNode().misspelled()\n",
    "tests/labs/{}/go/main.go": GO_VET_FAULT,
    WEB + "src/{}.ts": "export const count: number = 'text';\n",
}
# Each pair of files has one finding, although only types are imported.
IMPORTS = {
    "model/upward.ts": "export type {View} from '../views/upper';\n",
    "views/upper.ts": "export type View = string;\n",
    "ui/Round.svelte": '<script lang="ts">\n  export type {Trip} from "./trip";\n</script>\n',
    "ui/trip.ts": "import type Round from './Round.svelte';\nexport type Trip = Round;\n",
}


class Lint(unittest.TestCase):
    def test_reports_new_files_only(self):
        with tempfile.TemporaryDirectory() as folder:
            files = {name.format(age): text for name, text in FAULTS.items()
                     for age in ("exempt", "added")}
            exempt = "".join(n.format("exempt") + "\n" for n in FAULTS)
            files["tools/setup/lint/exempt.txt"] = exempt
            files["tests/clean_test.cc"] = "int good_name() { return 0; }\n"
            files["sim/clean.cc"] = '#include "sim/exempt.h"\n'
            files["tests/clean.py"] = FAULTS["tools/{}.py"]  # tests need no types
            files["tests/clean.go"] = "package main\n\nfunc main() {}\n"
            files["tools/module/go.mod"] = "module planted\n"
            files["tools/labs/added/go/go.mod"] = "module node\n\ngo 1.19\n"
            files["tools/labs/clean/python/node.py"] = "from ordain_lab import Node\n\nNode()\n"
            files[WEB + "tsconfig.json"] = '{"include": ["src"], "compilerOptions": {"types": []}}'
            files[WEB + "package.json"] = "{}"
            files.update({WEB + "src/" + name: text for name, text in IMPORTS.items()})
            files[WEB + "src/pages/clean.ts"] = IMPORTS["model/upward.ts"]
            for name, text in files.items():
                Path(folder, name).parent.mkdir(parents=True, exist_ok=True)
                Path(folder, name).write_text(text)
            shutil.copy(ROOT / ".clang-tidy", folder)
            shutil.copytree(ROOT / "tools/labs/common", Path(folder, "tools/labs/common"))
            Path(folder, WEB, "node_modules").symlink_to(ROOT / WEB / "node_modules")
            lint = subprocess.run([ROOT / "tools/setup/lint/lint.py", folder], text=True,
                                  stdout=subprocess.PIPE, check=False)
        self.assertEqual(lint.returncode, 1)
        for name in FAULTS:
            self.assertIn(name.format("added"), lint.stdout)
        self.assertRegex(lint.stdout, r"model/upward.ts: imports \S+/views/upper.ts")
        self.assertRegex(lint.stdout, r"a cycle of imports: \S+/ui/(Round.svelte|trip.ts)")
        self.assertNotIn("exempt", lint.stdout)
        self.assertNotIn("clean", lint.stdout)

    def test_reports_the_failures_that_bash_ignores(self):
        search = runpy.run_path(ROOT / "tools/setup/lint/ignored_failures.py")["ignored_failures"]
        checks = ["test -e missing", "! true", "[[ -e missing ]] && true", "! true || exit 1"]
        places = ["@", "{ @; }", "(@)", "(@; true) || exit 1", "false || { @; }",
                  "if true; then @; fi", "if false; then :; else @; fi", "for _ in 1; do @; done",
                  "case a in a) @ ;; esac", "f() { @; }; f", "f() { @; true; }; f",
                  "f() { @; true; }; g() { f; }; exits 0 g", "f() { @; }; exits 0 f"]
        for check, place in itertools.product(checks, places):
            text = place.replace("@", check)
            with self.subTest(text), tempfile.TemporaryDirectory() as folder:
                script = Path(folder, "cases.sh")
                script.write_text(f'. "$1"\n{text}\ntrue\n')
                bash = subprocess.run(["bash", script, ROOT / "tests/cases/prelude.sh"], cwd=folder,
                                      capture_output=True, check=False)
                self.assertEqual(bool(search([script])), bash.returncode == 0)


if __name__ == "__main__":
    unittest.main()
