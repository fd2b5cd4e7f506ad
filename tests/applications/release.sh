# shellcheck shell=bash disable=SC2154,SC2016 # pair.sh sets the variables, and hosts expand their own
# The release at the end of tests/applications/run, and the steps of tests/applications/release.
release() { on node1 safekit module release -m "$@"; }

# ---- /etc

# One line for each property of each file, on both nodes. The package's own files go with the purge.
etc() {
    (
        cd "$work" || exit
        find node[12]/etc ! -type d -printf '%p %U:%G %m %l\n'
        find node[12]/etc -type f -exec md5sum {} + | sed -E 's/^(\S+)  (.*)/\2 \1/'
    ) | grep -vE '/(safe(admin|webserver)\.service|[0-9]*safekit(\.conf)?) ' | sort
}
# What a scenario prepares before init belongs to the state before SafeKit.
before_init() {
    etc >"$work/etc.prepared"
    comm -23 "$work"/etc.{unprepared,prepared} | comm -23 "$work/etc.before" - |
        sort -u - <(comm -13 "$work"/etc.{unprepared,prepared}) -o "$work/etc.before"
}
is_listed() { # host, path
    local plan path=$2 unit
    plan=$(sed -sn "/^On $1:/,/^[A-Z]/p" "$work"/*.plan)
    case $path in
    /etc/systemd/system/*.conf) ;;
    /etc/systemd/system/* | /etc/rc?.d/*)
        unit=$(grep -h "^$1$path " "$work"/etc.{before,after} | sed -n '1{s,.*/,,;s/\.service.*//;p}')
        grep -qE "(Start|Disable) $unit(\.service)?,|: $unit(\.service)? does not start|Let $unit(\.service)? start" <<<"$plan"
        return
        ;;
    /etc/passwd* | /etc/group* | /etc/*shadow* | /etc/sub[ug]id*) path=/etc/passwd ;;
    esac
    plan=$(grep -vE '^  - (Undo|Remove|Note|To )' <<<"$plan") # What is undone must not differ.
    # Replication explains a difference only if node2 now has what node1 had.
    [ "$(grep "^$1$2 " "$work/etc.after" | cut -c 6-)" = "$(grep "^node1$2 " "$work/etc.before" | cut -c 6-)" ] ||
        plan=$(grep -v '^  - Use the replicated' <<<"$plan")
    while [ "$path" != /etc ]; do
        if grep -qE " $path([ ,:]|$)" <<<"$plan"; then return; fi
        path=${path%/*}
    done
    return 1
}
check_etc() {
    local file unlisted='' count=0
    etc >"$work/etc.after"
    for file in $(comm -3 "$work"/etc.{before,after} | awk '{ print $1 }' | sort -u); do
        count=$((count + 1))
        is_listed "${file%%/*}" "/${file#*/}" || unlisted+=" $file"
    done
    [ -z "$unlisted" ] || fail "no plan has listed:$unlisted"
    step "    the plans list all $count files that differ in /etc"
}

# ---- the clients of a single server. NAME_alone replaces NAME_read, which uses the virtual IP address.

postgresql_alone() { on node2 runuser -u postgres -- psql -XqAtc 'table numbers' shop; }
browser_alone() { postgresql_alone; }
mariadb_alone() { on node2 mariadb -BNe 'select n from numbers' my_shop; }
redis_alone() { ! client redis-cli -h 10.1.0.2 ping && on node2 redis-cli -e lrange numbers 0 -1; }
mosquitto_alone() { on node2 mosquitto_sub -t 'numbers/#' -W 2; }
nginx_alone() { http -o /dev/null http://10.1.0.1:8081/ && http -o /dev/null http://10.1.0.2:8081/ && nginx_read; }
container_alone() { http http://10.1.0.2:8000/cgi-bin/n; }
compose_alone() { http http://10.1.0.2:8001/cgi-bin/n; }
samba_alone() { ! on node2 mountpoint -q /srv/share && samba_check && samba_read; }
ocf_alone() { ocf_check && ocf_read; }
kvm_alone() { kvm_check && has_acknowledged kvm "$(wc -l <"$work/kvm.expected")" && primary=node2 kvm_read; }
cloud_alone() { client redis-cli -h 10.1.0.2 -p "$1" lrange numbers 0 -1; }
aws_alone() { cloud_alone 7001; }
hetzner_alone() { cloud_alone 7002; }
azure_alone() { cloud_alone 7003; }
gcp_alone() { cloud_alone 7004; }

has_all_writes() { # scenario
    local reader=$1_read
    if declare -F "$1_alone" >/dev/null; then reader=$1_alone; fi
    [ -s "$work/$1.expected" ] && [ -z "$($reader | sort | comm -23 "$work/$1.expected" -)" ]
}
verify_alone() { # scenario
    acknowledged "$1" | sort >"$work/$1.expected"
    await 200 has_all_writes "$1"
    step "    $1 has all $(wc -l <"$work/$1.expected") acknowledged writes without SafeKit"
}
follow_advice() { # host, file, beginning of the command in it
    grep -oP " \K$3.*" "$work/$2" | logged advice.log on "$1" sh -e
}
stop_clients() {
    if [ ${#helpers[@]} -gt 0 ]; then kill "${helpers[@]}"; fi
    helpers=()
}
restart_host() { on "$1" systemctl --no-block reboot && await_off "$1" && boot "$1"; }

# ---- the catalog

set_up_all() { # scenarios
    local name
    etc >"$work/etc.before"
    for name; do
        etc >"$work/etc.unprepared"
        set_up "$name"
    done
}
release_all() { # scenarios
    local name
    for name; do
        step "releasing $name"
        paired "$name"
        is_farm "$name" || [ "$primary" = node2 ] || switch_over "$name"
        verify "$name"
        logged "$name.release" release "$name" <<<yes
        sed '/^Type yes/,$d' "$work/$name.release" | tee "$work/$name.plan"
    done
    stop_clients
}
purge_and_reboot() {
    step "purge and reboot"
    both dpkg --purge safekit
    restart_host node1
    restart_host node2
}
check_all() { # scenarios
    local name unit
    for name; do
        is_farm "$name" || follow_advice node2 "$name.plan" 'ip address add'
        verify_alone "$name"
    done
    for unit in $(grep -ohP 'Disable \K[^,]+' "$work"/*.plan); do
        expect 'Assertion failed' on node1 systemctl start "$unit"
    done
    if on node1 ps -eo comm | grep -E 'postgres|mariadbd|redis|mosquitto|apache2|mbd$|qemu|conmon|containerd-shim'; then
        fail "an application runs on the old copy"
    fi
    check_etc
}

# ---- failures. Each step continues from the one before.

redis_is_as_before() {
    etc | diff "$work/etc.before" - || fail "/etc has changed"
    expect '^kept' on node1 redis-cli get earlier
    expect 'appendonly no' on node1 redis-cli config get appendonly
    expect 'Connection refused' client redis-cli -h 10.1.0.1 ping
    both systemctl is-active redis-server
}
failed_init() {
    step "an init that fails on node2, after it has changed Redis"
    both systemctl enable --now redis-server
    logged redis.log on node1 redis-cli set earlier kept
    etc >"$work/etc.before"
    cp "$work/node1/opt/safekit/Application_Modules/published/redis.safe" "$work/node1/root/faulty.safe"
    install -D /dev/stdin "$work/bin/config-z" <<<$'#!/bin/sh\n[ "$(uname -n)" = node1 ]'
    (cd "$work" && zip -q node1/root/faulty.safe bin/config-z)
    expect 'Undone in /etc/redis/redis.conf' on node1 safekit init /root/faulty.safe -m redis --ip 10.1.0.106 --password secret --yes
    redis_is_as_before
}
never_started() {
    step "a module that has never started"
    logged init.log on node1 safekit init redis.safe -m redis --ip 10.1.0.106 --password secret --yes
    expect 'Nothing was changed' release redis <<<no
    logged release.log release redis --yes
    redis_is_as_before
}
interrupted_release() {
    local hook=$work/node2/etc/systemd/system/redis-server.service.d/hold.conf
    step "a release to the secondary, which loses power. Redis writes no dumps"
    echo 'save ""' >>"$work/node1/etc/redis/redis.conf"
    on node1 systemctl restart redis-server
    set_up_all redis
    if grep -rqaF '$secret' "$work"/node[12]/var/safekit/modules; then fail "the password was stored"; fi
    install -D -m 644 /dev/stdin "$hook" <<<$'[Service]\nExecStartPre=+sh -c "! test -e /var/safekit/modules/redis/release.incomplete || sleep 80"'
    on node2 systemctl daemon-reload
    release redis --to node2 --yes >"$work/interrupted.log" 2>&1 &
    await 200 on node2 pgrep -fx 'sleep 80'
    stop_clients
    power_off node2
    rm "$hook"
    if wait $!; then fail "the release has succeeded without node2"; fi
    expect 'it is being released' on node1 safekit prim -m redis
    boot node2
    await says 'interrupted release' release redis --to node1 --yes
    expect 'continue with safekit module release -m redis' cat "$work/interrupted.log"
    logged redis.release release redis --yes
    verify_alone redis
    expect 'not configured' release redis --yes
}
lost_peer() {
    step "a new module lifts the block. Then the node of its init is lost, and a file was edited"
    logged init.log on node2 safekit init redis.safe -m redis --ip 10.1.0.106 --password "$password" --yes
    logged start.log on node2 safekit module start -m redis --source node2
    # The replaced redis.conf contains the password, which a later step must not find in SAFEVAR.
    logged purge.log on node1 safekit quarantine purge all yes -m redis
    switch_over redis
    on node1 sh -c 'echo "maxclients 77" >>/etc/redis/redis.conf'
    power_off node2
    reaches node1 redis 'ALONE Ready'
    expect 'node2 is unreachable.*--force' release redis --yes
    logged redis.release release redis --force --yes
    expect 77 on node1 env REDISCLI_AUTH="$password" redis-cli config get maxclients
    expect NOAUTH on node1 redis-cli ping
    expect '^bind 127' on node1 grep ^bind /etc/redis/redis.conf.before-safekit
    boot node2
    await says 'only node2 has the module' on node2 safekit module release -m redis --yes
    expect 'may already run the application' on node2 safekit module release -m redis --to node2 --yes
    await says 'released there' on node2 safekit status -o json
    logged retire.log on node2 safekit module release -m redis --to node1 --force --yes
    expect 'Assertion failed' on node2 systemctl start redis-server
    follow_advice node2 retire.log 'rm /etc'
    expect NOAUTH on node2 redis-cli ping
}
removal_without_release() {
    step "SafeKit is removed from the primary and then from the other node, without a release"
    set_up_all postgresql
    sed -i '/^Package: postgresql-15$/,/^$/s/^Version: .*/&+local/' "$work/node2/var/lib/dpkg/status"
    await says 'postgresql-15 .*[+]local' on node1 safekit healthcheck -m postgresql
    expect 'safekit module release -m postgresql' on node1 safekit uninstall
    logged remove.log on node1 dpkg --remove safekit
    expect 'module release.*may have newer data' cat "$work/remove.log"
    reaches node2 postgresql 'ALONE Ready'
    verify postgresql
    stop_clients
    logged stop.log on node2 safekit shutdown
    expect 'has the newest data.*pg_hba.conf.before-safekit' on node2 safekit uninstall
    restart_host node1
    restart_host node2
    verify_alone postgresql
    if on node1 pgrep postgres; then fail "PostgreSQL has started on the old copy"; fi
    follow_advice node1 remove.log 'systemctl enable'
    await on node1 pg_isready
    both dpkg --purge safekit
    [ -z "$(find "$work"/node[12]/etc -name 'safekit-module-*')" ] || fail "the purge has left a drop-in"
}
