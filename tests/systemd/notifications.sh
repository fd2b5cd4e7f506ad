# shellcheck shell=bash disable=SC2154,SC2034 # the variables belong to containers.sh
# Sourced after containers.sh: safenotif.service mails to a receiver on the client machine.

set_up_notifications() {
    # Not through "outside", whose subshell would be killed in place of the receiver.
    ip netns exec "$net" python3 tests/systemd/smtp-receiver.py 10.1.0.254 25 "$work/mails" &
    server=$!
    await 30 test -e "$work/mails"
    on node1 safekit notification set mail ops --host 10.1.0.254 --protocol smtp \
        --from safekit@example.test --to ops@example.test --events none --keys 522 --delay 0
    on node1 safekit notification test || fail "the test mails were not delivered"
}

event_is_mailed() { # host, a word that no earlier mail contains
    local process
    await 30 on "$1" systemctl is-active safenotif
    on "$1" safekit printe "$2" -m app
    await 60 grep -qF "$2" "$work/mails"
    process=$(on "$1" systemctl show --value -p MainPID safenotif)
    [ "$(on "$1" ps -o user:20= -p "$process" | xargs)" = safekit-notify ] ||
        fail "safenotif does not run as safekit-notify on $1"
}
