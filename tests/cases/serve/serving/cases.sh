# shellcheck shell=bash
. "$CASES/prelude.sh"

# Behind a proxy only the token's holder can save, saving keeps the mode, and private files stay
# private.
case_owner_and_files() {
  python3 serve.py "$ORDAIN"
}

# Another user of the machine needs the token, and an edit never reaches the installation.
case_users_and_installation() {
  python3 users.py "$ORDAIN"
}

# A lab's code is built again on request, and only the command line chooses it.
case_own_program() { # slow
  python3 own_program.py "$ORDAIN"
}
