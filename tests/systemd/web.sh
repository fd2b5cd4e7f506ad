# shellcheck shell=bash disable=SC2154 # containers.sh sets the variables
# Sourced after containers.sh: the web service, and the health probe of the module app.
web_password='trial password'
prober= # The process that polls the probe.

before_clean() {
    if [ -n "$prober" ]; then kill "$prober" 2>/dev/null; fi
}

web_process() { # host: 0 without one
    on "$1" systemctl show --value -p MainPID safewebserver
}
http_status() { # host, path on port 9010; prints the status and the target of a redirect
    outside curl -s -m 5 -o /dev/null -w '%{http_code} %{redirect_url}' "http://$(address_of "$1"):9010$2"
}

open_port_9010() { # host
    on "$1" sh -c 'mkdir -p /var/safekit/webservice && touch /var/safekit/webservice/port-9010-open'
    await outside curl -s -m 5 -o /dev/null "http://$(address_of "$1"):9010/"
}

begin_probing() { # host that stays primary
    open_port_9010 "$1"
    rm -f "$work/probed"
    : >"$work/probes"
    while [ ! -e "$work/probed" ]; do
        echo "$(date +%T) $(http_status "$1" /var/modules/app/ready.txt)" >>"$work/probes"
        sleep 0.2
    done &
    prober=$!
}
end_probing() {
    touch "$work/probed"
    wait "$prober"
    prober=
    if [ ! -s "$work/probes" ] || grep -v ' 200 $' "$work/probes"; then
        fail "the health probe did not always answer 200"
    fi
    echo "$(wc -l <"$work/probes") health probes were answered"
}

log_in() { # host
    local url curl=(outside curl -fsS -m 20 --cacert "$work/cacert.crt" -b "$work/cookies" -c "$work/cookies")
    url=https://$(address_of "$1"):9453
    rm -f "$work/cookies"
    "${curl[@]}" -o /dev/null -d httpd_username=admin --data-urlencode "httpd_password=$web_password" \
        -d login=Login "$url/login" && "${curl[@]}" "$url/api/v1.0/me" | grep -q '"admin"'
}

check_confinement() { # host
    local status exposure
    status=$(on "$1" cat "/proc/$(web_process "$1")/status")
    [ "$(on "$1" ps -o user:20=,supgrp:40=,ni= -p "$(web_process "$1")" | xargs)" = 'safekit-web safekit-web 5' ] ||
        fail "the web service has the wrong user, groups or priority: $status"
    grep -qx 'CapBnd:.0*' <<<"$status" || fail "the web service can have capabilities"
    grep VmRSS <<<"$status"
    [ "$(awk '/^VmRSS/ { print $2 }' <<<"$status")" -lt 130000 ] || fail "the web service needs too much memory"
    exposure=$(on "$1" systemd-analyze security --no-pager --threshold=20 safewebserver) ||
        fail "the unit is not hardened: $exposure"
    tail -n 1 <<<"$exposure"
    if on "$1" setpriv --reuid=safekit-web --regid=safekit-web --init-groups safekit level >/dev/null 2>&1; then
        fail "the user safekit-web can run safekit commands"
    fi
}

set_up_web_service() {
    local each
    for each in node1 node2; do
        on "$each" systemctl --quiet is-enabled safewebserver || fail "safewebserver is not enabled on $each"
        [ "$(web_process "$each")" = 0 ] || fail "the web service runs on $each before its setup"
        open_port_9010 "$each"
        [ "$(http_status "$each" /)" = '503 ' ] || fail "$each shows no setup page"
    done
    on node1 safekit webservercfg -passwd "$web_password"
    on node1 cat /opt/safekit/web/conf/cacert.crt >"$work/cacert.crt"
    log_in node1 || fail "the login fails right after webservercfg"
    await 120 log_in node2
    [ "$(http_status node2 /login)" = '307 https://10.1.0.2:9453/login' ] || fail "port 9010 does not redirect"
    check_confinement node1
    await 30 well node1
}

stop_and_start_web_service() { # host
    on "$1" safekit webserver stop
    [ "$(web_process "$1")" = 0 ] || fail "the web service did not stop"
    [ "$(http_status "$1" /)" = '503 ' ] || fail "port 9010 does not say that the web service is stopped"
    well "$1" || fail "status objects to a web service that was stopped on purpose"
    on "$1" safekit webserver start
    log_in "$1" || fail "the login fails right after webserver start"
    on "$1" kill -KILL "$(web_process "$1")"
    await 90 log_in "$1"
}
