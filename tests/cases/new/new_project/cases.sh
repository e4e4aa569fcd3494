# shellcheck shell=bash
. "$CASES/prelude.sh"

# new writes every file with the project's name in it, also into a fresh repository.
case_writes_a_project() {
  exits 0 "$ORDAIN" new 'a b/demo/'
  grep -qF "cd 'a b/demo/'" stdout
  for file in CMakeLists.txt README.md .gitignore .github/workflows/ci.yml src/server.cc; do
    test -s "a b/demo/$file"
  done
  grep -q '"demo.forgets_disk"' 'a b/demo/scenarios/mutant.json'
  if grep -r my_protocol 'a b'; then fail 'a placeholder is left'; fi
  grep -q '^set(ordain_.*_hint ' 'a b/demo/ordain-location.cmake'
  mkdir -p here/.git
  (cd here && "$ORDAIN" new . --quiet)
  grep -q '^project(here ' here/CMakeLists.txt
}

# A name is kept unless CMake or the registry would refuse it.
case_names() {
  named() {
    exits 0 "$ORDAIN" new --format json -- "$1"
    holds "r['name'] == '$2'"
  }
  named my-kv my-kv
  named 2pc 2pc
  named class class
  named raft my_raft
  named test my_test
  named ordain my_ordain
  named '-my "store" v1.2;' my_store_v1_2
  named '存储' my_protocol
}

# A folder with files, a file, a dead link and an unwritable path are refused with status 2.
case_never_overwrites() {
  mkdir used
  echo mine >used/README.md
  echo mine >file
  ln -s nowhere link
  for name in used used/missing/.. file file/below link '' "fresh/$(printf 'x%.0s' {1..300})"; do
    exits 2 "$ORDAIN" new "$name"
    test -s stderr
  done
  test "$(ls -A used)" = README.md
  test "$(cat used/README.md file | uniq)" = mine
  test ! -e nowhere
  test ! -e fresh
}

# The template may use any feature of its release, so it must not accept an older library.
case_required_version() {
  exits 0 "$ORDAIN" new project
  release=$("$ORDAIN" --version | grep -oP '^ordain \K\d+\.\d+')
  required=$(grep -oP '^ *find_package\(ordain \K\S+' project/CMakeLists.txt | sort -u)
  [ "$required" = "$release" ] || fail "release $release writes a project that requires $required"
}
