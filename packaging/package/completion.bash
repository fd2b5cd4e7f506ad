# Bash completion for safekit. If no candidate matches, bash offers file names.
_safekit() {
    # COMP_WORDS is split at the colons of a time and at "=", so split the line at blanks instead.
    local line=${COMP_LINE:0:COMP_POINT} current='' list='' candidate
    local -a words
    read -ra words <<<"$line"
    if [[ $line != *[[:space:]] ]]; then
        current=${words[-1]}
        unset 'words[-1]'
    fi
    # -H takes a comma-separated list of nodes.
    if [[ ${words[-1]} == -H && $current == *,* ]]; then list=${current%,*},; fi
    # Bash replaces only what follows the last colon.
    local kept=''
    if [[ $current == *:* && $COMP_WORDBREAKS == *:* ]]; then kept=${current%:*}:; fi
    COMPREPLY=()
    while IFS= read -r candidate; do
        candidate=$list$candidate
        if [[ $candidate == "$current"* ]]; then COMPREPLY+=("${candidate#"$kept"}"); fi
    done < <("${words[0]/#\~/$HOME}" -r candidates "${words[@]:1}" 2>/dev/null)
}
complete -o default -F _safekit safekit
