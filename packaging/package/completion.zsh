#compdef safekit
# Zsh completion for safekit. If there is no candidate, zsh offers file names.
local -a candidates
candidates=(${(f)"$(/opt/safekit/private/bin/candidates ${words[2,CURRENT-1]} 2>/dev/null)"})
if (( $#candidates )); then compadd -- $candidates; else _files; fi
