# shellcheck shell=bash disable=SC2154 # containers.sh sets the variables
# What all scenarios share. The scenario NAME creates the module NAME, and consists of these functions:
#   NAME_init       creates the module on node1
#   NAME_write N    a client stores the number, and succeeds if that was acknowledged
#   NAME_read       a client prints the stored numbers
#   NAME_pid        optional: prints a process of the application on $primary, if none has a replicated file open
#   NAME_check, NAME_drill, NAME_faults    optional: further checks, another drill, further failures.
#                   The module is released afterwards, so NAME_faults repairs what it breaks
. tests/harness/containers.sh
for file in tests/applications/scenarios/*.sh; do
    # shellcheck source=/dev/null
    . "$file"
done
password="it's a \"\$secret\\ é"
# shellcheck disable=SC2034 # for containers.sh: libvirt and Docker must not tune the machine's kernel
writable=network TRIAL_NSPAWN_OPTIONS="--bind=$work/cloud:/cloud --bind=$work/routes:/run/routes --bind-ro=/sys/fs/ext4"
helpers=()

# A test that needs other packages than the catalog's sets host_packages.
root_file_system() {
    local packages="mariadb-server redis-server apache2 nginx mosquitto mosquitto-clients samba samba-vfs-modules smbclient"
    packages+=" podman crun docker.io docker-compose iptables busybox-static resource-agents psmisc"
    packages+=" libvirt-daemon-system qemu-system-x86 qemu-utils libxml2-utils linux-image-cloud-amd64 tiny-initramfs"
    image=$(VMS_CACHE=${VMS_CACHE:-$PWD/target/hosts/cache} tests/vms/build-image 12 "${host_packages-$packages}" --no-disk)/tree
}
# Applications are as their packages leave them, but start only where a scenario enables them.
open_pair() { # package
    local each root number
    mkdir -p "$work/cloud" "$work/routes"
    make_hosts "" "$1"
    for each in $(all_hosts); do
        root=$work/$each
        sed -i '$d' "$root"/etc/postgresql/*/main/{pg_hba,postgresql}.conf
        : >"$root/etc/machine-id"
        printf '%s\n' '127.0.0.1 localhost' '10.1.0.1 node1' '10.1.0.2 node2' >"$root/etc/hosts"
        find "$root"/etc/systemd/system/{multi-user,timers}.target.wants -type l -delete
        rm -rf "$root"/etc/systemd/system/default.target.wants
        systemctl --quiet --root="$root" mask systemd-udevd systemd-udev-trigger systemd-modules-load systemd-binfmt apparmor
        {
            echo 'c /dev/loop-control 600 - - - 10:237'
            for number in {0..255}; do echo "b /dev/loop$number 600 - - - 7:$number"; done
        } >"$root/etc/tmpfiles.d/loop.conf"
        mkdir "$root/etc/systemd/system/safeadmin.service.d"
        printf '%s\n' '[Service]' 'Environment=SAFEKIT_JAVA_OPTIONS=-XX:TieredStopAtLevel=1' \
            >"$root/etc/systemd/system/safeadmin.service.d/short-lived.conf"
        if declare -F before_boot >/dev/null; then before_boot "$each"; fi
    done
    start_hosts
    join_cluster node2
}
before_clean() { kill "${helpers[@]}" 2>/dev/null; }

both() { logged both.log on node1 "$@" && logged both.log on node2 "$@"; }
put_both() { tee "$work/node1$1" >"$work/node2$1" && chmod "${2:-644}" "$work"/node[12]"$1"; } # file, mode
# mosquitto_sub can survive SIGTERM if its server is lost in the middle of a request.
client() { outside timeout --kill-after=5 20 chroot "$image" env LANG=C.UTF-8 "$@"; }
optional() { if declare -F "$1_$2" >/dev/null; then "$1_$2"; fi; }
before_init() { :; } # release.sh replaces it.
init() { # module, options. The hosts' other files may stay behind.
    before_init
    logged "$1.init" on node1 safekit init -m "$@" --yes || return
    if grep -q 'and stay behind' "$work/$1.init"; then declare_local "$1"; fi
}
declare_local() { logged local.log on node1 safekit module declare-local -m "$1" --yes; } # module
refuses() { # pattern, options of init
    expect "$1" on node1 safekit init -m refused "${@:2}" --yes
    [ ! -e "$work/node1/opt/safekit/modules/refused" ] || fail "init has accepted ${*:2}"
}
connection() { tail -n 1 "$work/$1.init"; } # module: the command that init has printed

is_farm() { [ "$1" = nginx ]; }
# The journal is much cheaper to poll than safekit state. Its last line can have an outdated
# SAFEKIT_STATE, because checkers log from their own threads.
state_of() { on "$1" journalctl -b -o cat -t safekit "SAFEKIT_MODULE=$2" | sed -n 's/.* | Local state //p' | tail -n 1; }
is_in() { [[ $(state_of "$1" "$2") =~ ^($3) ]]; } # host, module, states
reaches() { await 400 is_in "$@"; }
is_paired() { says '^((PRIM|SECOND|UP) Ready ){2}$' echo "$(state_of node1 "$1") $(state_of node2 "$1")"; }
paired() { # module: waits for both nodes, and sets primary and secondary
    await 400 is_paired "$1"
    if is_in node2 "$1" PRIM; then primary=node2 secondary=node1; else primary=node1 secondary=node2; fi
}
start_pair() { # module
    logged start.log on node1 safekit prim -m "$1"
    logged start.log on node1 safekit -H node2 second -m "$1"
    paired "$1"
}
switch_over() { # module
    paired "$1"
    logged swap.log on $primary safekit swap -m "$1"
    reaches $secondary "$1" 'PRIM Ready'
    paired "$1"
}

start_writer() { # scenario
    local number=$((EPOCHSECONDS % 100000 * 10000))
    touch "$work/$1.acknowledged"
    while sleep "${write_interval:-1}" && [ -d "$work" ]; do
        if "$1_write" $((++number)); then echo $number >>"$work/$1.acknowledged"; fi
    done >"$work/$1.client" 2>&1 &
    helpers+=($!)
}
acknowledged() { if declare -F "$1_acknowledged" >/dev/null; then "$1_acknowledged"; else cat "$work/$1.acknowledged"; fi; }
has_acknowledged() { [ "$(acknowledged "$1" | wc -l)" -gt "$2" ]; }
verify() { # scenario: its client makes progress, and finds every write that was ever acknowledged
    local lost
    await 400 has_acknowledged "$1" $(($(acknowledged "$1" | wc -l) + 1))
    acknowledged "$1" | sort >"$work/$1.expected"
    lost=$("$1_read" | sort | comm -23 "$work/$1.expected" - | xargs)
    [ -z "$lost" ] || fail "$1 has lost acknowledged writes: $lost"
    optional "$1" check
    step "    $1 has all $(wc -l <"$work/$1.expected") acknowledged writes"
}

set_up() { # scenario
    step "setting up $1"
    "$1_init"
    if is_farm "$1"; then
        both safekit start -m "$1"
    elif state node1 "$1" 'STOP NotReady'; then
        logged start.log on node1 safekit prim -m "$1"
        logged start.log on node1 safekit waitstart -m "$1"
        logged start.log on node2 safekit second -m "$1"
    fi
    paired "$1"
    is_farm "$1" || logged purge.log on node2 safekit quarantine purge all yes -m "$1"
    if declare -F "$1_write" >/dev/null; then start_writer "$1"; fi
    verify "$1"
}
survive() { # scenarios
    local name
    step "switchover"
    for name; do
        is_farm "$name" || switch_over "$name"
        verify "$name"
    done
    step "power loss of the primary"
    power_off node2
    primary=node1
    for name; do reaches node1 "$name" 'ALONE Ready|UP Ready' && verify "$name"; done
    step "resync"
    boot node2
    for name; do paired "$name"; done
    step "reboot of both"
    both systemd-run --on-active=2 --timer-property=AccuracySec=1s systemctl reboot
    for name in node1 node2; do await_off $name; done
    for name in node1 node2; do boot $name; done
    for name; do paired "$name" && verify "$name"; done
}
# The stored findings are much cheaper to poll than safekit status.
findings() { grep -soP '"path" *: *"\K[^"]+' "$work/$1/var/safekit/modules/$2/unreplicated.json" || true; } # host, module
is_found() { [[ $(findings "$1" "$2") == *"$3"* ]]; } # host, module, path
application_pid() { # scenario
    if declare -F "$1_pid" >/dev/null; then "$1_pid" && return; fi
    on "$primary" findmnt -n -o TARGET -S "safekit:$1" | on "$primary" xargs fuser -m 2>/dev/null |
        on "$primary" xargs ps -o pid,cgroup:200 --no-headers --sort=start_time | awk '!/safeadmin.service$/ && !found++ { print $1 }'
}
# A canary in each application's cgroup writes a file elsewhere. When that is reported, the application has
# been scanned, and nothing else may have been found on either node.
replicates_everything() { # scenarios
    local name others
    local -A hosts=()
    step "looking for unreplicated data"
    for name; do
        if is_farm "$name"; then continue; fi
        paired "$name"
        hosts[$name]=$primary
        # shellcheck disable=SC2016 # the host expands them
        logged canary.log on "$primary" sh -ec 'group=$(grep ^0:: /proc/$0/cgroup); echo $$ >"/sys/fs/cgroup${group#0::}/cgroup.procs"
            exec >$1; echo data; while [ -e $1 ]; do sleep 1; done &' "$(application_pid "$name")" "/srv/canary-$name"
    done
    for name in "${!hosts[@]}"; do
        await 300 is_found "${hosts[$name]}" "$name" "/srv/canary-$name"
        others=$({ findings node1 "$name" && findings node2 "$name"; } | sed "\,^/srv/canary-$name$,d")
        on "${hosts[$name]}" rm "/srv/canary-$name"
        [ -z "$others" ] || fail "$name writes outside its replicated directories: $others"
        step "    $name has none"
    done
}
run_drill() { # module, options
    await 200 on node1 safekit status -m "$1"
    logged "$1.drill" on node1 safekit drill --yes -m "$@"
}
drill() { # scenario
    if is_farm "$1"; then return; fi
    step "drill of $1"
    if declare -F "$1_drill" >/dev/null; then "$1_drill"; else run_drill "$1"; fi
    paired "$1"
    verify "$1"
}
