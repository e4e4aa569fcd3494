# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

grade=("$ORDAIN" grade lab --secret-file secret --test 1 --no-shrink --jobs 1)

# No file of a class's grades quotes a private one, even through a link or an open descriptor. Only
# the teacher can enter the folder.
case_class() {
  course course
  ln -s ../lab/node.cc class/linker.cc
  exits 4 "${grade[@]}" --class class --gradebook roster.csv 7<secret
  grep -q '^linker,not_graded,.*symbolic link' grades/grades.csv
  rm grades/gradebook.csv grades/.ordain/gradebook # copies of the roster
  quotes_only_given grades/{reader,includer}/feedback.txt grades
  [[ $(stat -c %a grades) == 700 ]]
}

# A program that runs as the teacher's own user sees no more. Nor does a course become visible if it
# lies in the installation of a compiler, which keeps its own files.
case_course_inside_a_toolchain() {
  mkdir -p tools/{bin,lib}
  printf '#!/bin/sh\n. %s/tools/lib/compile\n' "$PWD" >tools/bin/c++
  echo "exec $(command -v c++) \"\$@\"" >tools/lib/compile
  chmod +x tools/bin/c++
  ln -s "$(command -v python3)" tools/bin
  PATH=$PWD/tools/bin:$PATH
  course tools/lib/course
  for name in reader includer; do
    exits 1 "${grade[@]}" --submission class/$name --user "$EUID" 7<secret
    quotes_only_given stdout
  done
  [[ -d feedback ]]
  ! grep -rl PRIVATE_ feedback || fail 'these files have a private mark'
}

# A Go build's cache has no code of an earlier submission.
case_build_cache() {
  mkdir -p bin class
  cat >bin/go <<'END'
#!/bin/sh
mkdir -p "$GOCACHE"
if [ -e node.go ]; then cp node.go "$GOCACHE/$$"; else echo library >"$GOCACHE/std"; fi
[ "$1" = list ] || { cat "$GOCACHE"/*; exit 1; }
END
  chmod 755 bin/go
  for name in ann bob; do echo "code_of_$name" >class/$name.go; done
  touch given.txt
  cp scenario.json exam.json
  PATH=$PWD/bin:$PATH exits 0 "$ORDAIN" grade lab.json --class class --test 2 --reveal --jobs 1
  [[ $(grep -oE 'code_of_...|library' grades/bob/feedback.txt | sort -u | xargs) == 'code_of_bob library' ]]
}

# A class gets no marks from the public hidden seeds.
case_class_needs_a_secret() {
  course course
  exits 2 "$ORDAIN" grade lab --class class
  grep -q 'need a course secret' stderr
  [[ ! -e grades ]]
}

# A written course has the scenarios of visible tests only, whichever folder it is made from.
case_written_course() {
  course course
  mkdir page
  touch page/index.html
  echo '<head></head>' >page/run.html
  mkdir lab/scenarios
  mv lab/{scenario,exam}.json lab/scenarios
  sed -i 's|"scenario": "|&scenarios/|' lab/lab.json
  sed '1s/{/{"repro": {},/' lab/scenarios/exam.json >lab/scenarios/revealed.json
  export ORDAIN_PAGE=$PWD/page
  for folder in . lab lab/scenarios; do
    exits 0 "$ORDAIN" serve $folder --write ../site
    exits 0 "$ORDAIN" serve $folder --write ../site/one.html
    grep -q scenario.json ../site/one.html
    ! grep -rlE 'PRIVATE_|exam\.json' ../site || fail 'these files have the hidden test'
    rm -r ../site
  done
}
