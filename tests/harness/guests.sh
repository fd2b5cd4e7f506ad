# shellcheck shell=bash
# The back end of hosts.sh with up to three guests. Each has its own kernel (User-Mode Linux), so a power
# loss also loses its page cache.
#
#   guest_packages=nginx guest_hook=$vms/my-hook guest_kernel_arguments=audit=1    # optional; see build-image
#   start_guests 13 safekit.deb node1 node2
#   on node1 safekit status
#
# When the script exits, everything is removed except the logs in $work.
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/hosts.sh"
vms=$(readlink -f "$(dirname "${BASH_SOURCE[0]}")/../vms")
: "${guest_packages:=}" "${guest_hook:=}" "${guest_kernel_arguments:=}" "${guest_memory:=1G}"
: "${guest_data_disk:=}" # The size of an empty second disk, /dev/ubdb.
deadline=${VMS_DEADLINE:-600} # Seconds that any condition or command may take.
net=safekit-vms-$$
sockets=/run/$net # The path of a socket must be short.
work=${vms%/tests/vms}/target/vms/$(date +%Y%m%d-%H%M%S)-$$
guests=()

on() { # guest, command
    local words=("${@:2}")
    outside timeout --foreground "$deadline" ssh -F "$work/ssh_config" "$(address_of "$1")" "${words[*]@Q}"
}
disconnect() { # guest: closes the shared ssh connection, which would not notice a reset
    ssh -F "$work/ssh_config" -O exit "$(address_of "$1")" 2>/dev/null || true
}

# Each system call of a guest switches between two processes of the host, which is much faster on one CPU.
cpu_of() { # guest
    local cpus
    mapfile -t cpus < <(awk '/^Cpus_allowed_list/ { print $2 }' /proc/self/status | tr , '\n' |
        while IFS=- read -r first last; do seq "$first" "${last:-$first}"; done)
    echo "${cpus[($$ + ${1#node}) % ${#cpus[@]}]}"
}
# The kernel needs the C library of its own release, so it runs in a chroot. It has its own PID namespace,
# so that all its processes end with it, and its own session, because it signals its process group.
# After a reboot, it is started again without its leftover processes.
power_on() { # guest
    disconnect "$1"
    # shellcheck disable=SC2016,SC2086 # the inner shell expands; one word for each kernel argument
    console=$work/$1.console nsenter --net="/run/netns/$net" setsid taskset -c "$(cpu_of "$1")" \
        unshare --mount --pid --fork --kill-child --mount-proc sh -ec '
        mount --rbind /dev "$1/dev"
        mount -t proc proc "$1/proc"
        mount -t tmpfs tmpfs "$1/tmp"
        mount --bind "$0" "$1/mnt"
        until TMPDIR=/tmp HOME=/tmp chroot "$@"; do
            sleep 1 # The console is written through a pipe.
            tail -n 3 "$console" | grep -q "^reboot: Restarting system" || exit
            pkill -KILL -P 1 || true
            sleep 1
        done' "$work" "$image/tree" \
        /mnt/start-kernel mem="$guest_memory" ubd0="/mnt/$1.img" root=/dev/ubda rw con=null con0=null,fd:1 \
        "vec0:transport=tap,ifname=$1,mac=02:00:00:00:00:0${1#node}" systemd.hostname="$1" \
        ${guest_data_disk:+"ubd1=/mnt/$1-data.img"} $guest_kernel_arguments </dev/null > >(cat >>"$work/$1.console") 2>&1 &
    echo $! >"$work/$1.pid"
    disown
}
init_of() { pgrep -P "$(<"$work/$1.pid")" -x sh; } # Process 1 of the namespace.
kernel_of() { pgrep -P "$(init_of "$1")" --oldest; }
pause() { kill -STOP "$(kernel_of "$1")"; }
resume() { kill -CONT "$(kernel_of "$1")"; }
is_off() { ! grep -qsF "$work" "/proc/$(<"$work/$1.pid")/cmdline"; }
cut_power() { is_off "$1" || pkill -KILL -P "$(<"$work/$1.pid")" -x sh || await is_off "$1"; }
await_off() { # guest
    await is_off "$1"
    disconnect "$1"
}
count_on_console() { grep -ac "$2" "$work/$1.console" || true; } # guest, pattern
boots_of() { count_on_console "$1" "Linux version"; }
has_booted_since() { [ "$(boots_of "$1")" -gt "$2" ]; } # guest, an earlier result of boots_of
await_boot() { # guest
    await on "$1" true
    logged "$1.log" on "$1" systemctl start multi-user.target
}

unplug() { ip -n "$net" link set "$1" nomaster; } # The guest keeps its carrier, as when a switch fails.
plug_in() { ip -n "$net" link set "$1" master br0 up; }
configure_ssh() {
    cat >"$work/ssh_config" <<END
User root
IdentityFile "$image/ssh-key"
IdentitiesOnly yes
BatchMode yes
StrictHostKeyChecking no
UserKnownHostsFile /dev/null
KexAlgorithms curve25519-sha256
LogLevel ERROR
ConnectTimeout 60
ControlMaster auto
ControlPath $sockets/%h
ControlPersist yes
END
}
boot_guests() { # release, guests
    local guest
    image=$("$vms/build-image" "$1" "$guest_packages" "$guest_hook")
    mkdir -p "$work" "$sockets"
    trap remove_guests EXIT
    cp "$vms/start-kernel" "$work"
    cc -O2 -Wall -Werror -shared -fPIC -Wl,-z,now -o "$work/pad-xstate.so" "$vms/pad-xstate.c"
    make_network
    configure_ssh
    for guest in "${@:2}"; do
        cp --sparse=always "$image/disk.img" "$work/$guest.img"
        [ -z "$guest_data_disk" ] || truncate -s "$guest_data_disk" "$work/$guest-data.img"
        ip -n "$net" tuntap add "$guest" mode tap
        ip -n "$net" link set "$guest" gso_max_segs 1 # The guest drops frames that are larger than its MTU.
        plug_in "$guest"
        power_on "$guest"
        guests+=("$guest")
    done
    for guest in "${guests[@]}"; do await_boot "$guest"; done
    step "Debian $(on "$2" cat /etc/debian_version), kernel $(on "$2" uname -r); the logs are in $work"
}
start_guests() { # release, package, guests
    local guest job jobs=()
    boot_guests "$1" "${@:3}"
    for guest in "${guests[@]}"; do
        install_safekit "$guest" "$2" &
        jobs+=($!)
    done
    for job in "${jobs[@]}"; do wait "$job"; done
}
remove_guests() {
    local code=$? guest deadline=60
    set +e
    for guest in "${guests[@]}"; do
        if is_off "$guest"; then continue; fi
        if [ $code != 0 ]; then
            on "$guest" safekit status
            on "$guest" safekit log -A -m db >"$work/$guest.module-log"
        fi
        on "$guest" journalctl --merge --no-pager >"$work/$guest.journal"
    done </dev/null
    ip netns pids "$net" | xargs -r kill -KILL 2>/dev/null
    ip netns del "$net"
    rm -rf "$sockets" "$work"/*.img
}
