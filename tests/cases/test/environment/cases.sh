# shellcheck shell=bash
. "$CASES/prelude.sh"
here=$PWD
export HOME=$here/home

# Enters a new repository. The failure names the runner's reason, for which CTest skips.
clone() {
  if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
  mkdir -p "$HOME" "$here/$1/project/"{.git,src}
  cd "$here/$1/project" || exit
}
tested() { exits "$1" "$ORDAIN" test --jobs 1 "${@:2}"; }

# A command gets the variables that locate code, and a toolchain's real home, but no others.
case_code_is_found() {
  clone first
  mkdir "$HOME/.rustup" "$HOME/.local" "$here/cargo"
  touch src/library "$HOME/.rustup/toolchain" "$HOME/.local/package" "$here/cargo/crate"
  cat >test.sh <<'END'
[ -e "${PYTHONPATH%%:*}/library" ] && [ -e "$RUSTUP_HOME/toolchain" ] &&
  [ -e "$PYTHONUSERBASE/package" ] && [ -e "$CARGO_HOME/crate" ] &&
  [ "$RUSTUP_TOOLCHAIN" = nightly ] && [ "$NODE_PATH" = own ] && [ -z "$TOKEN" ]
END
  PYTHONPATH=$PWD/src CARGO_HOME=$here/cargo RUSTUP_TOOLCHAIN=nightly NODE_PATH=other TOKEN=x \
    tested 0 -- NODE_PATH=own sh test.sh
}

# `cargo test` tests the present sources, although it compares only their dates, and wherever the
# caller keeps its binaries.
case_cargo_builds_first() {
  clone first
  mkdir "$here/bin"
  cat >"$here/bin/cargo" <<'END'
#!/bin/sh
[ -z "$READ_ONLY" ] || true >"$READ_ONLY/.package-cache"
binary=${CARGO_TARGET_DIR:-.}/binary
if [ src/lib -nt "$binary" ]; then sed "s/FLAGS/$RUSTFLAGS/" src/lib >"$binary"; fi
[ "$*" = '+stable test --no-run' ] || exec sh "$binary"
END
  chmod +x "$here/bin/cargo"
  echo 'exit 0' >binary
  touch -d yesterday binary
  echo 'exit FLAGS' >src/lib
  CARGO_TARGET_DIR=$PWD PATH=$here/bin:$PATH tested 1 --env "READ_ONLY=${ORDAIN%/*}" -- \
    RUSTFLAGS=7 cargo +stable test --doc -- --nocapture
  grep -q 'status 7' stdout
  if grep refused stdout; then fail 'a lock that Cargo does not need is blamed'; fi
}

# A repro keeps the number and the lengths of its variables in another clone on another machine,
# and the paths within the project. It holds none of their values.
case_repro_is_portable() {
  local command=(sh -c 'printenv PYTHONPATH; env | wc; exit 1')
  clone first
  mkdir "$HOME/.rustup"
  PYTHONPATH=$PWD/src JAVA_HOME=/opt/private \
    tested 1 --save-repro "$here/repro.json" -- "${command[@]}"
  grep -q /ordain-node/project/src: stdout
  if grep -r opt/private store "$here/repro.json"; then fail 'a value is saved'; fi
  clone a_longer_name
  HOME=$here/nobody PYTHONPATH=$PWD/src JAVA_HOME=/usr/lib/another/one CLASSPATH=. \
    exits 0 "$ORDAIN" replay "$here/repro.json" --strict -- "${command[@]}"
  [[ ! -s stderr ]]
  exits 1 "$ORDAIN" replay "$here/repro.json" --strict -- "${command[@]}"
  grep -q 'inherited PYTHONPATH' stderr
}

# A command that needs today's date gets it, and its real failures then have that date.
case_todays_date() { # slow
  clone first
  echo "[ \$(date +%s) -ge $(date +%s) ] || { echo not yet valid; exit 3; }" >test.sh
  tested 0 --save-scenario ../saved.json -- sh test.sh
  grep -q '"date"' ../saved.json
  if grep -r 'not yet' store; then fail 'the false failure is stored'; fi
  # shellcheck disable=SC2016
  echo '[ $(od -An -N1 -tu1 /dev/urandom) -ge 8 ]' >>test.sh
  tested 1 --runs 200 --until-failure --out ../found --format json -- sh test.sh
  holds 'len(r["failures"]) == 1 and "--date" in r["failures"][0]["seed_command"]'
  if grep -r 'not yet\|status 3' store ../found; then fail 'the false failure is saved'; fi
  tested 1 --date 2025-01-01 -- sh test.sh
}

# A command that needs other variables is undecided, and the report names just those. Nothing of
# the runs that had them is kept.
case_missing_variables() {
  clone first
  export TOKEN=hunter2 UNUSED=1 URL=$here/hunter2
  echo hunter2 >"$URL"
  # shellcheck disable=SC2016
  echo 'echo "$TOKEN"; cat "$URL" && [ -n "$TOKEN" ]' >test.sh
  tested 4 --runs 50 --junit junit.xml -- sh test.sh
  grep -q '^next .* --runs 50 --env TOKEN --env URL -- sh test.sh$' stdout
  grep -q 'TOKEN and URL' junit.xml
  [[ -z $(find store -name 'exits_with_0*') ]]
  cp store/latest/results.json stdout
  holds 'r["missing_variables"] == ["TOKEN", "URL"]'
  echo 'exit 1' >>test.sh
  tested 1 -- sh test.sh
  if grep -r hunter2 .; then fail 'a value is saved'; fi
  exits 0 "$ORDAIN" replay store/latest --strict -- sh test.sh
}

# `replay` tries nothing, and a failure stays one unless every seed fails without the variable or
# the date, and passes with it.
case_no_excuse_by_chance() { # slow
  clone first
  cat >test.sh <<'END'
byte=$(od -An -N1 -tu1 /dev/urandom)
case $1 in
  always) [ -n "$TOKEN" ] ;;
  without) [ -n "$TOKEN" ] || [ "$byte" -ge 128 ] ;;
  with) [ -n "$TOKEN" ] && [ "$byte" -ge 128 ] ;;
  clock) [ "$(date +%s)" != 1750000000 ] ;;
esac
END
  tested 1 -- sh test.sh always
  export TOKEN=x
  exits 0 "$ORDAIN" replay store/latest --strict -- sh test.sh always
  tested 1 -- sh test.sh clock
  for seed in 1 2 3; do
    tested 1 --seed "$seed" -- sh test.sh with
    tested 0,1 --seed "$seed" -- sh test.sh without
  done
}
