#compdef daybook-cli
# Zsh completion for daybook-cli. The program computes the candidates.

_daybook-cli() {
  local output line word
  local -a candidates
  local typed="${(j: :)words[1,CURRENT-1]} $QIPREFIX$PREFIX"
  compset -P 1 '--*='
  if ! output=$(${${(Q)words[1]}/#\~\//$HOME/} --complete "$typed" 2>/dev/null); then
    _files
    return
  fi
  for line in ${(f)output}; do
    word=${${${line%%$'\t'*}//\\/\\\\}//:/\\:}
    candidates+=("$word${${line#*$'\t'}:+:}${line#*$'\t'}")
  done
  _describe daybook-cli candidates -M 'm:{[:lower:]}={[:upper:]}'
}

# The file works both as an autoloaded function and with "source".
if [ "${funcstack[1]}" = _daybook-cli ]; then
  _daybook-cli "$@"
else
  compdef _daybook-cli daybook-cli
fi
