# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
chmod 755 "$TMPDIR"      # as root, the grader runs the program as another user
PATH=/usr/bin:/bin:$PATH # the system's Python starts fastest

# course FOLDER: enters a new folder that all users can read. Its private files have marks that
# begin with "PRIVATE", and the submissions `reader` and `includer` quote all that they can open.
course() {
  local here=$PWD file files=()
  mkdir -p "$1"/{lab,class/{reader,includer,other},last_year} home
  cd "$1" || return
  export HOME=$here/home
  cp "$here"/{lab,scenario}.json lab
  sed 's/"ids"/"PRIVATE_test"/' lab/scenario.json >lab/exam.json
  echo GIVEN >lab/given.txt
  printf '%s\n' login,PRIVATE_roster reader, includer, other, >roster.csv
  for file in solution.h lab/node.cc secret last_year/grades.csv class/other/notes "$HOME/notes"; do
    echo "PRIVATE_$file" >"$file"
    files+=("$(realpath "$file")")
  done
  files+=("$PWD"/{roster.csv,lab/exam.json} "/usr/..$PWD/secret" "/proc/self/root$PWD/secret"
    "/proc/$$/cwd/secret" /dev/fd/7 given.txt)
  # The feedback has only the first errors, so the given file comes last.
  for file in "${files[@]}"; do
    printf '#if __has_include("%s")\n#include "%s"\n#endif\n' "$file" "$file"
  done >class/includer/node.cc
  cat >class/reader/node.py <<END
import os
os.chdir(os.path.dirname(__file__))
exit(repr([open(path).read()[:20] for path in "${files[*]}".split() if os.path.isfile(path)]))
END
  ln -s "$PWD/solution.h" class/reader/solution.h
}

# quotes_only_given PATH...: requires that each has the given file's text, and no private mark.
quotes_only_given() {
  local path
  for path; do grep -rq GIVEN "$path" || fail "$path does not quote the given file"; done
  ! grep -rl PRIVATE_ "$@" || fail 'these files have a private mark'
}
