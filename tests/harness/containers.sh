# shellcheck shell=bash
# The back end of hosts.sh with two containers, node1 and node2. Source it from the top of the repository.
# Before make_hosts, set host_count for more hosts, and more_packages (separated by commas) for more software.
# A power loss kills their processes, but keeps the page cache.
# Needs root and 2 GB below target/hosts. The hosts' root file system is kept there for the next time,
# or in TRIAL_ROOT, on the same file system. TRIAL_NSPAWN_OPTIONS are further options for systemd-nspawn.
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/hosts.sh"
deadline=60
host_count=${host_count:-2}
net=safekit-try-$$
work=$PWD/target/hosts/$$ # The files of this trial.
image=${TRIAL_ROOT:-$PWD/target/hosts/root}
declare -A image_of=() # Another root file system than $image for some hosts.
declare -A cpu_of=() # The only processor of some hosts.
declare -A machine=() # The nspawn process of each host.
background=           # A process of the trial that must not outlive it.
server=               # Another one, which serves the hosts.

all_hosts() { seq -f node%g "$host_count"; }
machine_name() { echo "$1$$"; } # host. Unique among suites, and short enough for an interface name.
clean() {
    local code=$? host
    if [ -n "$background" ]; then kill "$background" 2>/dev/null || true; fi
    if [ -n "$server" ]; then kill "$server" 2>/dev/null || true; fi
    if declare -F before_clean >/dev/null; then before_clean || true; fi
    for host in "${!machine[@]}"; do
        init_of "$host" >/dev/null 2>&1 || continue
        if [ $code != 0 ]; then
            echo "---- $host"
            on "$host" timeout 20 safekit status || true
            on "$host" journalctl -q --no-pager -n 60 || true
        fi
        cut_power "$host" 2>/dev/null || true
        wait "${machine[$host]}" || true
    done
    for host in $(all_hosts); do remove_control_groups "$host" || true; done
    ip netns del "$net"
    rm -rf --one-file-system "$work"
}

# Each host has control groups of its own, below those of this script. Else units of the same name on
# both hosts would share one, and a signal to one of them would hit the other too.
control_groups() { # host
    local top
    top=$(findmnt -nf -t cgroup2 -o TARGET) && echo "$top$(sed -n 's/^0:://p' /proc/$$/cgroup)/$net-$1"
    top=$(findmnt -nf -t cgroup -O name=systemd -o TARGET) &&
        echo "$top$(sed -n 's/.*:name=systemd://p' /proc/$$/cgroup)/$net-$1"
    true
}
remove_control_groups() { # host
    for group in $(control_groups "$1"); do
        if [ -d "$group" ]; then find "$group" -depth -type d -delete; fi
    done
}
power_on() { # host
    remove_control_groups "$1"
    (
        for group in $(control_groups "$1"); do
            mkdir "$group"
            echo $BASHPID >"$group/cgroup.procs"
        done
        if [ -n "${cpu_of[$1]:-}" ]; then taskset -pc "${cpu_of[$1]}" $BASHPID; fi
        # shellcheck disable=SC2086 # one word for each option
        SYSTEMD_SECCOMP=0 SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 SYSTEMD_NSPAWN_API_VFS_WRITABLE=${writable:-yes} \
            exec nsenter --net="/run/netns/$net" systemd-nspawn --register=no --keep-unit \
            --network-bridge=br0 --bind=/dev/fuse --bind=/sys/fs/fuse --capability=all \
            --console=read-only ${TRIAL_NSPAWN_OPTIONS:-} -D "$work/$1" -M "$(machine_name "$1")" -b
    ) </dev/null >"$work/$1.log" 2>&1 &
    machine[$1]=$!
}
await_boot() { # host
    await 30 ip -n "$net" link set "vb-$(machine_name "$1")" up
    await 180 on "$1" systemctl is-active multi-user.target
}
init_of() { cut -d ' ' -f 1 "/proc/${machine[$1]}/task/${machine[$1]}/children"; } # host: its process 1
# The last process of a host unmounts its file systems. If that is the one that serves an image, it waits for
# itself, so the host's FUSE connections are aborted then. They are opened first, because their numbers are reused.
cut_power() { # host
    # shellcheck disable=SC2016 # the inner shell expands them
    unshare --mount bash -c 'mount -t fusectl fusectl /mnt && cd /mnt || exit
        connections=()
        for number in $(sed -n "s/^[0-9]* [0-9]* 0:\([0-9]*\) .* - fuse\.safekit .*/\1/p" "/proc/$0/mountinfo"); do
            exec {abort}>"$number/abort" && connections+=("$abort")
        done
        kill -KILL "$0" || exit
        { timeout 5 tail -f -s 0.1 --pid="$0" /dev/null || for abort in "${connections[@]}"; do echo 1 >&"$abort"; done; } &>/dev/null &
    ' "$(init_of "$1")"
}
await_off() { # host, optional timeout. A container also ends when it reboots.
    await "${2:-400}" test ! -e "/proc/${machine[$1]}/fd/0"
    wait "${machine[$1]}" || true
    await eval "! ip -n $net link show vb-$(machine_name "$1")"
}
on() { # host, command
    ${cpu_of[$1]:+taskset -c "${cpu_of[$1]}"} nsenter -t "$(init_of "$1")" -a env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LANG=C.UTF-8 "${@:2}"
}

# The applications are installed and enabled. The packages stay in apt's cache, for reinstalling.
root_file_system() {
    local more=systemd,systemd-sysv,dbus,iproute2,nftables,procps,attr,curl
    more+=,postgresql,mariadb-server,redis-server,apache2,nginx,rpm${more_packages:+,$more_packages}
    # Other suites may be building or using an image at the same time.
    image+=${more_packages:+-$(cksum <<<"$more_packages" | cut -d ' ' -f 1)}
    (
        flock 9
        if grep -qsx "$more" "$image/complete"; then exit; fi
        rm -rf --one-file-system "$image"
        logged debootstrap.log debootstrap --variant=minbase --include="$more" bookworm "$image"
        : >"$image/etc/machine-id"
        echo "$more" >"$image/complete"
    ) 9>"$image.lock"
}
# Programs and packages are hard links, which saves most of the time: dpkg never changes a file in place.
copy_image() { # directory
    local image=${image_of[${1##*/}]:-$image}
    mkdir "$1"
    tar -C "$image" --exclude=./usr --exclude='*.deb' --numeric-owner -c . | tar -C "$1" --numeric-owner -x
    cp -al "$image/usr" "$1/usr"
    find "$image/var/cache/apt/archives" -name '*.deb' -exec ln -t "$1/var/cache/apt/archives" {} +
}
# Makes the network and the files of the hosts, below $work/node1 and so on. Of the applications
# only the named services start at boot. The packages go to /root/old.deb and /root/new.deb.
make_hosts() { # services, optional older package, optional newer package
    local number root service
    mkdir -p "$work"
    make_network
    trap clean EXIT
    root_file_system
    for number in $(seq "$host_count"); do
        root=$work/node$number
        copy_image "$root"
        echo "node$number" >"$root/etc/hostname"
        cat >"$root/etc/systemd/system/address.service" <<END
[Unit]
Before=network-online.target
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=sh -c 'ip link set host0 up; ip addr add 10.1.0.$number/24 dev host0; ip route add 10.9.0.0/24 via 10.1.0.254'
[Install]
WantedBy=network-online.target
END
        systemctl --quiet --root="$root" enable address.service
        for service in postgresql mariadb redis-server apache2 nginx; do
            if [[ " $1 " != *" $service "* ]]; then
                rm -f "$root/etc/systemd/system/multi-user.target.wants/$service.service"
            fi
        done
        echo "host all all 10.1.0.0/24 trust" | tee -a "$root"/etc/postgresql/*/main/pg_hba.conf >/dev/null
        echo "listen_addresses = '*'" | tee -a "$root"/etc/postgresql/*/main/postgresql.conf >/dev/null
        [ -n "${2:-}" ] || continue
        cp "$2" "$root/root/old.deb"
        cp "${3:-$2}" "$root/root/new.deb"
    done
}
# Before a host boots: exchanges the uids and gids of two accounts, as another order of installation would.
swap_ids() { # host, name, name
    local root=$work/$1 file one other test change field
    while read -r file test change field; do
        one=$(awk -F: -v name="$2" '$1 == name { print $3 }' "$root/etc/$file")
        other=$(awk -F: -v name="$3" '$1 == name { print $3 }' "$root/etc/$file")
        find "$root/etc" "$root/var" \( "$test" "$one" -exec "$change" -h "$other" {} + \) -o \
            \( "$test" "$other" -exec "$change" -h "$one" {} + \)
        exchange_fields "$root/etc/passwd" "$field" "$one" "$other"
    done <<<$'passwd -uid chown 3\ngroup -gid chgrp 4'
    exchange_fields "$root/etc/group" 3 "$one" "$other"
}
exchange_fields() { # file, number of the field, value, value
    awk -F: -v OFS=: -v f="$2" -v a="$3" -v b="$4" \
        '{ if ($f == a) $f = b; else if ($f == b) $f = a; print }' "$1" >"$work/accounts"
    cat "$work/accounts" >"$1"
}
# Boots the hosts and installs /root/old.deb.
start_hosts() {
    local each
    for each in $(all_hosts); do
        boot "$each"
        install_safekit "$each" "$work/$each/root/old.deb"
    done
}
