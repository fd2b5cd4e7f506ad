# shellcheck shell=bash disable=SC2016,SC2154
# Runs a template's scripts without a cluster or systemd. A test has its own processes, network without a
# route out, and copy of /etc, /var and /usr. The caller sets $here.
stand_in() { { echo '#!/bin/sh' && cat; } | install /dev/stdin "$SAFE/$1"; } # name of a program

isolate() {
    local directory
    for directory in /run /srv /sys/fs/cgroup; do mount -t tmpfs -o mode=755 tmpfs $directory; done
    mount -t tmpfs tmpfs /dev/shm
    for directory in /etc /var /usr; do
        mkdir -p /run/layers$directory/{upper,work}
        mount -t overlay -o "lowerdir=$directory,upperdir=/run/layers$directory/upper,workdir=/run/layers$directory/work" \
            overlay $directory
    done
    ip link set lo up
    hostname node1
    echo '127.0.0.1 localhost node1 node2' >/etc/hosts
    export SAFE=/run/safe SAFEMODULE=test SAFEUSERBIN=/run/module/bin SAFEUSERCONF=/run/module/conf \
        SAFEUSERVAR=/run/module/var SAFEBIN=$here/../../packaging/tree/private/bin VIRTUAL_IP=127.0.0.1
    export PATH=$SAFE:/usr/sbin:/usr/bin:/sbin:/bin
    mkdir -p $SAFE $SAFEUSERBIN $SAFEUSERCONF $SAFEUSERVAR
    stand_in safekit <<<'echo "$*" >>/run/safekit.calls'
    stand_in systemctl <<<'[ "$1" = start ]'
}

# Calls this script with --inside and each name, in new namespaces. Fails if one of them fails.
run_isolated() { # names
    local name output failed=
    for name; do
        if output=$(unshare --mount --net --uts --ipc --pid --fork --kill-child --mount-proc "$0" --inside "$name" 2>&1 </dev/null); then
            echo "passed: $name"
        else
            printf '%s\n' "$output" "FAILED: $name"
            failed=yes
        fi
    done
    [ -z "$failed" ]
}
