# shellcheck shell=bash disable=SC2154
# Steps, waits and assertions for all shell tests. The caller sets $work, the directory for logs, and
# $deadline, the default timeout in seconds.
step() { echo "$(date +%T) $*"; }
fail() {
    echo "FAILED: $*" >&2
    exit 1
}
# The output replaces the file and is added to commands.log. It is shown only if the command fails.
logged() { # file, command
    "${@:2}" >"$work/$1" 2>&1 || fail "${*:2}"$'\n'"$(tail -n 20 "$work/$1")"
    cat "$work/$1" >>"$work/commands.log"
}
await() { # optional timeout in seconds, command that succeeds in the end
    local seconds=$deadline end
    if [[ $1 =~ ^[0-9]+$ ]]; then seconds=$1 && shift; fi
    end=$((SECONDS + seconds))
    until "$@" >"$work/await.log" 2>&1; do
        [ $SECONDS -le $end ] || fail "not within $seconds s: $*"$'\n'"$(tail -n 20 "$work/await.log")"
        sleep "${poll_interval:-0.5}"
    done
}
# Line breaks in the output count as blanks, and the exit code is ignored.
expect() { # regular expression, command
    local output
    output=$("${@:2}" 2>&1) || true
    [[ $(tr -s ' \n' '  ' <<<"$output") =~ $1 ]] || fail "'$1' is not in the output of ${*:2}: $output"
}
says() { (expect "$@"); } # The same as a condition, for await.
