# Functions and files for the cases of this folder.
# shellcheck shell=bash
mkdir bin
ln -s "$ORDAIN" bin/ordain
PATH=$PWD/bin:$PATH

# long WORD: prints 70 kB, which is too long to be carried. A block of job.json ends within a word.
long() { python3 -c 'import sys; print((sys.argv[1] * 70000)[:999].join(["", " x\n"]) * 70, end="")' "$1"; }

# again STATUS: runs the last command that `stdout` shows, as if it were pasted into a shell.
again() { exits "$1" sh -c "$(sed -nE 's/^(again|reproduce) +//p' stdout | tail -n 1)"; }

# same_again STATUS COMMAND...: the command in COMMAND's JSON gives the same digest.
same_again() {
  local digest
  exits "$@" --format json
  digest=$(value "r['digest']")
  exits "$1" sh -c "$(value "r['replay']") --format json"
  holds "r['digest'] == '$digest'"
}

says() { grep -qF -- "$1" stderr || fail "no \"$1\" in: $(cat stderr)"; }
