# Bash completion for daybook-cli. The program computes the candidates.

_daybook_cli() {
  local output word quoted
  COMPREPLY=()
  if ! output=$("${1/#\~\//$HOME/}" --complete "${COMP_LINE:0:COMP_POINT}" 2>/dev/null); then
    compopt -o default
    return
  fi
  [ -n "$output" ] || return 0
  while IFS=$'\t' read -r word _; do
    case ${COMP_WORDS[COMP_CWORD]} in
    \'*) quoted=${word//\'/\'\\\'\'} ;;
    \"*) quoted=$(sed 's/[\\"$`]/\\&/g' <<<"$word") ;;
    *) printf -v quoted %q "$word" ;;
    esac
    COMPREPLY+=("$quoted")
  done <<<"$output"
}

complete -F _daybook_cli daybook-cli
