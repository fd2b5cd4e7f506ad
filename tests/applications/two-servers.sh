# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # hosts expand their own variables; pair.sh has the others
# Two hosts with a core and a disk each, and the loads that two-servers runs on them. Source pair.sh first.
# A load runs on $target, and records its figure. DISK=machine uses this machine's disk instead.
cpu_of=([node1]=0 [node2]=1)
declare -A port_of=([safekit]=5432 [server]=5432 [plain]=5433 [standby]=5434)
declare -A socket_of=([safekit]=/run/second/socket [server]=/run/mysqld/mysqld.sock [plain]=/run/mysqld/mysqld.sock)
declare -A files_of=([safekit]=/srv/maria [server]=/srv [plain]=/srv)
seconds=6 modules=()
TRIAL_NSPAWN_OPTIONS+=' --bind=/sys/devices/virtual/bdi' # For the limits on dirty data.

if [ "${DISK:-}" != machine ]; then
    copy_image() { # directory
        # shellcheck disable=SC2046 # one word for each option
        cc -O2 -Wall -Werror tests/harness/slow-disk.c -o "$work/slow-disk" $(pkg-config --cflags --libs fuse3)
        mkdir "$1"
        touch "$1.disk"
        taskset -c "${cpu_of[${1##*/}]}" "$work/slow-disk" "$1.disk"
        logged mkfs.log mkfs.ext4 -q -E nodiscard,assume_storage_prezeroed=1 "$1.disk"
        mount -o loop "$1.disk" "$1"
        cp -a "$image/." "$1"
    }
    before_clean() { umount --lazy "$work"/node[12] "$work"/node[12].disk; }
fi
before_boot() { rm "$work/$1/etc/systemd/system/safeadmin.service.d/short-lived.conf"; }

in_target() { # command
    if [ "$target" = server ]; then on node1 safekit shell -m office "$@"; else on node1 "$@"; fi
}
postgres() { in_target runuser -u postgres -- env -C / PGPORT="${port_of[$target]}" "$@"; }
create_cluster() { # host, name
    logged cluster.log on "$1" pg_createcluster 15 "$2" -p "${port_of[$2]}" -o listen_addresses='*'
    echo 'host replication all samenet trust' >>"$work/$1/etc/postgresql/15/$2/pg_hba.conf"
    tune_cluster "$1" "$2"
}
tune_cluster() { printf '%s\n' 'shared_buffers = 256MB' 'autovacuum = off' >"$work/$1/etc/postgresql/15/$2/conf.d/bench.conf"; }
start_plain() {
    create_cluster node1 plain
    logged cluster.log on node1 pg_ctlcluster 15 plain start
}
start_standby() {
    local target=standby
    create_cluster node1 standby
    create_cluster node2 standby
    logged cluster.log on node1 pg_ctlcluster 15 standby start
    rm -r "$work/node2/var/lib/postgresql/15/standby"
    logged cluster.log on node2 runuser -u postgres -- env -C / \
        pg_basebackup -h node1 -p "${port_of[standby]}" -c fast -R -C -S standby -D /var/lib/postgresql/15/standby
    logged cluster.log on node2 pg_ctlcluster 15 standby start
    logged cluster.log postgres psql -c "alter system set synchronous_standby_names = '*'" -c 'select pg_reload_conf()'
}
start_module() { # module, template and options
    init "$@" --start
    paired "$1"
    modules+=("$1")
}
# Waits for the other node, so that no target works while the next one is measured. Old points would fill the memory.
settle() {
    local module
    case $target in
    standby)
        await says '^sync ' postgres psql -XAtc 'select sync_state from pg_stat_replication where replay_lsn = pg_current_wal_lsn()'
        ;;
    safekit | server)
        for module in "${modules[@]}"; do
            is_in node1 "$module" PRIM || fail "$module has lost its secondary"
            await on node1 safekit point create settled -m "$module"
            logged point.log on node1 sh -ec 'safekit point delete settled -m $0; safekit point delete --before 0s -m $0' "$module"
        done
        ;;
    esac
    sync -f "$work"/node[12]
    if [ "${DISK:-}" != machine ]; then fstrim -m 2M "$work/node1" && fstrim -m 2M "$work/node2"; fi
}

# The time is taken in the target, because entering a whole server takes a while.
timed_in() { # figure, the function that enters the target, script
    logged "$1.log" "$2" bash -ec "start=\$(date +%s%3N); $3; echo \$((\$(date +%s%3N) - start))"
    record "$1" ms "$(tail -n 1 "$work/$1.log")"
}
pgbench_rate() { # figure, options
    logged pgbench.log postgres pgbench -n -M prepared "${@:2}"
    record "$1" 1/s "$(awk '/^tps/ { print $3 }' "$work/pgbench.log")"
}
load() {
    logged load.log postgres sh -ec 'pgbench -i -I d; psql -c checkpoint'
    timed_in load postgres 'pgbench -i -I tGvp -s 20; psql -c checkpoint'
}
# A load leaves few pages in PostgreSQL's own buffers. This machine sees the files below a host's mounts.
cold_reads() {
    local evict=(-type f -size +1M -exec dd 'if={}' iflag=nocache count=0 status=none ';')
    in_target find /var/lib/postgresql "${evict[@]}"
    find "$work"/node1/var/lib/{postgresql,safekit*} "${evict[@]}" 2>/dev/null || true # Only a server has the second.
    pgbench_rate cold_reads -S -c 8 -t 3000
}
one_client() { pgbench_rate one_client -c 1 -T $seconds; }
eight_clients() { pgbench_rate eight_clients -c 8 -T $seconds; }

mariadb_loads() {
    local bench="sysbench oltp_write_only --mysql-user=root --mysql-socket=${socket_of[$target]} --tables=4 --table-size=50000"
    logged sysbench.log in_target mariadb -S "${socket_of[$target]}" -e 'create or replace database sbtest'
    timed_in mariadb_load in_target "$bench prepare"
    for threads in 1 8; do
        # shellcheck disable=SC2086 # several words
        logged sysbench.log in_target $bench --threads=$threads --time=$((seconds / 2)) run
        record "mariadb_$threads" 1/s "$(sed -n 's/.*transactions:.*(\(.*\) per sec.*/\1/p' "$work/sysbench.log")"
    done
}
sqlite_inserts() {
    timed_in sqlite in_target "cd ${files_of[$target]}; rm -f numbers.db*
        { echo 'pragma journal_mode = wal; create table t (n);'; seq -f 'insert into t values (%g);' 1000; } | sqlite3 numbers.db"
}
package_upgrade() { timed_in package in_target 'dpkg -i /srv/perl-modules.deb'; }
file_share() {
    timed_in share in_target "rm -rf /srv/share/*; cd /usr/share/perl
        smbclient -N //127.0.0.1/share -c 'prompt; recurse; mput *; put /srv/large large'; sync -f /srv/share"
}
