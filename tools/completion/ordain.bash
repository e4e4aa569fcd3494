# bash: what the program offers, else files. Another program that takes the same verbs:
# complete -o default -F _ordain my_program
_ordain() {
  local found line quoted
  mapfile -t found < <("${COMP_WORDS[0]}" complete -- "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
  COMPREPLY=()
  for line in "${found[@]}"; do # a scenario's keys may hold characters that the shell would run
    printf -v quoted %q "${line%%$'\t'*}"
    COMPREPLY+=("$quoted")
  done
  if [[ ${found[0]-} == *$'\t'scenario ]]; then # bundled scenarios, beside the user's files
    mapfile -t -O ${#COMPREPLY[@]} COMPREPLY < <(compgen -f -- "${COMP_WORDS[COMP_CWORD]}")
    compopt -o filenames 2>/dev/null || true
  fi
  [[ ${COMPREPLY[0]-} != *[=/] ]] || compopt -o nospace 2>/dev/null
}
complete -o default -F _ordain ordain
