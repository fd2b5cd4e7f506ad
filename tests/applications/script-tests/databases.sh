# shellcheck shell=bash disable=SC2016
mariadb_settings() { printf '%s\n' '[mysqld]' "$@" >/etc/mysql/mariadb.conf.d/99-test.cnf; }
new_mariadb() {
    use_template mariadb DIRECTORY=/srv/db DATABASE_USER=mysql PORT=3306 SOCKET=/run/mysqld/mysqld.sock
    install -d -o mysql /srv/db /srv/logs
    mariadb-install-db --user=mysql --datadir=/srv/db --skip-test-db >/dev/null
}

test_mariadb_refuses_logs_that_are_not_replicated() {
    new_mariadb
    for setting in log_bin=/srv/logs/bin log-bin=../logs/bin loose_innodb-undo_directory=/srv/logs \
        innodb_log_group_home_dir=/srv/logs 'innodb_data_file_path=ibdata1:12M;/srv/logs/ibdata2:12M:autoextend'; do
        mariadb_settings "$setting"
        refuses 'which is not replicated' ./setup check
        refuses 'which is not replicated' ./start_prim
        LOGS=/srv/logs ./setup check
    done
}

test_mariadb_recovers_from_its_binary_log_on_the_other_node() {
    new_mariadb
    mariadb_settings log_bin
    ./start_prim
    mariadb -e 'create database shop; create table shop.t (n int); insert into shop.t values (42)'
    ./stop_prim force
    hostname node2
    ./start_prim
    prints 42 mariadb -e 'select * from shop.t'
}

test_mariadb_syncs_its_direct_writes() {
    new_mariadb
    mariadb_settings datadir=/srv/db 'innodb-flush-method = "o_direct_no_fsync"'
    ./start_prim
    prints '^O_DIRECT$' mariadb -Ne 'select @@innodb_flush_method'
    # As one of several services, it reads only its own settings.
    ./setup prepare
    prints $'method=O_DIRECT(\n|$)' my_print_defaults --mysqld
    "$SAFEBIN/changes" rollback
    prints method=o_direct_no_fsync my_print_defaults --mysqld
}

test_mariadb_moves_its_socket_out_of_the_data_directory() {
    new_mariadb
    mariadb_settings datadir=/srv/db socket=/srv/db/mysql.sock
    mariadbd --user=mysql --pid-file=/srv/db/pid &
    await mariadb --socket=/srv/db/mysql.sock -e 'select 1'
    # shellcheck disable=SC2046 # one word for each variable
    export $(./setup discover) DATABASE=shop PASSWORD=secret CLIENTS=10.1.0.0/24
    prints 'need socket=/run/mariadb/mysql.sock in the section .client.*accepts its user' ./setup create
    ./stop_prim
    ./start_prim
    mariadb --socket=/run/mariadb/mysql.sock -e 'use shop'
}

new_postgresql() { # directory of its programs
    use_template postgresql DIRECTORY=/srv/pg DATABASE_USER=postgres PORT=5432
    install -d -o postgres /srv/pg /run/postgresql
    runuser -u postgres -- "$1/initdb" -N /srv/pg >/dev/null
}

test_databases_do_not_start_without_their_data() {
    mkdir /srv/empty
    use_template mariadb DIRECTORY=/srv/empty DATABASE_USER=mysql PORT=3306 SOCKET=/run/mysqld/mysqld.sock
    refuses 'there is no database in /srv/empty' ./start_prim
    use_template postgresql DATABASE_USER=postgres PORT=5432
    refuses 'there is no database in /srv/empty' ./start_prim
}

test_postgresql_leaves_the_server_of_another_root_alone() {
    local programs=(/usr/lib/postgresql/*/bin) other
    new_postgresql "${programs[-1]}"
    mkdir /srv/server
    unshare -m sh -ec 'mount -t tmpfs tmpfs /srv/server; cd /srv/server; mkdir -p old usr srv/pg; mount --bind /usr usr
        ln -s usr/bin usr/lib usr/lib64 .; cp /usr/bin/sleep postgres; pivot_root . old; cd /srv/pg; exec /postgres 600' &
    other=$!
    await grep -qx postgres /proc/$other/comm
    prints 'answers on port' ./start_prim
    ./stop_prim
    grep -q '^State:.S' /proc/$other/status
}

test_postgresql_proposes_its_tablespaces() {
    local programs=(/usr/lib/postgresql/*/bin)
    new_postgresql "${programs[-1]}"
    install -d -o postgres /srv/fast /srv/large
    ln -s /srv/fast /srv/pg/pg_tblspc/16384
    ln -s /srv/large /srv/pg/pg_tblspc/16385
    ln -s /etc /srv/pg/pg_tblspc/16386
    prints 'TABLESPACES=/srv/fast,/srv/large$' ./setup discover
}

test_postgresql_recognizes_the_server_of_rhel() {
    local programs=(/usr/lib/postgresql/*/bin)
    new_postgresql "${programs[-1]}"
    stand_in systemctl <<'END'
case $* in
list-unit-files*) printf '%s\n' 'postgresql.service enabled' 'postgresql@.service disabled' ;;
list-units*) echo 'postgresql@shop.service loaded active running' ;;
*postgresql.service) echo 'PG_OOM_ADJUST_VALUE=0 PGDATA=/var/lib/pgsql/data' ;;
*postgresql@shop.service) echo 'PGDATA=/srv/pg/' ;;
esac
END
    prints $'^REPLACES=postgresql@shop\nVERSION' ./setup discover

    ln -sf postgres "${programs[-1]}/postmaster"
    runuser -u postgres -- "${programs[-1]}/postmaster" -D /srv/pg &
    await pg_isready
    prints 'runs already' ./start_prim
    ./stop_prim
    refuses 'no response' pg_isready
    prints 'answers on port' ./start_prim
}

# The node is in two networks, and has the virtual IP address.
two_networks() {
    ip address add 10.1.0.1/24 dev lo
    ip address add 10.1.0.100/24 dev lo
    ip address add 10.2.0.1/24 dev lo
    echo '  <virtual_addr addr="10.1.0.100" where="one_side_alias"/>' >"$SAFEUSERCONF/safeconf.xml"
    unset VIRTUAL_IP
}
listens_on() { # port, sorted addresses
    local found
    found=$(ss -Hltn4 "sport = $1" | awk '{ sub(/:[0-9]+$/, "", $4); print $4 }' | LC_ALL=C sort | xargs)
    [ "$found" = "${*:2}" ] || fail "port $1 is open on '$found' instead of '${*:2}'"
}

test_postgresql_listens_on_its_own_addresses_and_the_virtual_one() {
    local programs=(/usr/lib/postgresql/*/bin) row
    new_postgresql "${programs[-1]}"
    two_networks
    for row in 'localhost=10.1.0.100 127.0.0.1' '10.2.0.1, 10.2.0.2=10.1.0.100 10.2.0.1' '0.0.0.0=0.0.0.0' '*=0.0.0.0'; do
        echo "listen_addresses = '${row%=*}'" >>/srv/pg/postgresql.conf
        ./start_prim
        listens_on 5432 "${row#*=}"
        ./stop_prim
    done
    echo "listen_addresses = ''" >>/srv/pg/postgresql.conf
    # A promoted replica without a virtual IP address.
    : >"$SAFEUSERCONF/safeconf.xml"
    VIRTUAL_IP=10.1.0.1 ./start_prim
    listens_on 5432 10.1.0.1
    ./stop_prim
    touch "$SAFEUSERCONF/listen-on-all-addresses"
    ./start_prim
    listens_on 5432 0.0.0.0
}

test_mariadb_listens_on_its_own_addresses_and_admits_only_its_clients() {
    local row
    new_mariadb
    two_networks
    mariadb_settings bind-address=127.0.0.1 skip-name-resolve
    ./start_prim
    listens_on 3306 10.1.0.100 127.0.0.1
    DATABASE=shop PASSWORD=secret CLIENTS=10.1.0.100/23 ./setup create
    mariadb -h 10.1.0.100 -u shop -psecret shop -e 'do 0'
    mariadb -h 127.0.0.1 -u shop -psecret shop -e 'do 0'
    mariadb -u shop -psecret shop -e 'do 0'
    DATABASE=far PASSWORD=secret CLIENTS=10.2.0.0/24 ./setup create
    refuses 'Access denied' mariadb -h 10.1.0.100 -u far -psecret -e 'do 0'
    mariadb -e "create user earlier identified by 'old'"
    prints 'keeps its password' env DATABASE=earlier PASSWORD=new CLIENTS=10.1.0.0/24 ./setup create
    mariadb -h 10.1.0.100 -u earlier -pold earlier -e 'do 0'
    for row in 10.1.0.100/23=10.1.0.0/255.255.254.0 0.0.0.0/0=% FD00:1::/64=fd00:1::% 2001:db8:1:2::/64=2001:db8:1:2:% fd00::5/128=fd00::5; do
        prints "^${row#*=}\$" env "CLIENTS=${row%=*}" ./setup client_host
    done
}

test_postgresql_adopts_the_cluster_of_debian() {
    use_template postgresql DATABASE=shop PASSWORD=secret
    rm "$SAFE/systemctl"
    # shellcheck disable=SC2046 # one word for each variable
    export $(./setup discover) CLIENTS=127.0.0.1/32
    prints '^postgresql@[0-9]+-main$' echo "$REPLACES"
    ./setup create
    ./start_prim
    PGPASSWORD=secret psql -h 127.0.0.1 -p "$PORT" -U shop -c 'select 1'
    ./stop_prim
    refuses 'no response' pg_isready -p "$PORT"
}

test_postgresql_14_has_its_directory_for_statistics() {
    mkdir /usr/pgsql-14
    mount --bind "${POSTGRESQL_14:-$here/../../target/postgresql-14}" /usr/pgsql-14
    new_postgresql /usr/pgsql-14/bin
    echo "stats_temp_directory = '/var/run/postgresql/14-main.pg_stat_tmp'" >>/srv/pg/postgresql.conf
    rmdir /run/postgresql
    ./start_prim
    await test -s /run/postgresql/14-main.pg_stat_tmp/global.stat
}

start_redis() {
    runuser -u redis -- redis-server /etc/redis/redis.conf --daemonize no &
    await redis-cli ping
}
test_redis_listens_on_its_own_addresses_and_the_virtual_one() {
    use_template redis DIRECTORY=/var/lib/redis CONFIGURATION=/etc/redis PORT=6379 SERVICES=redis PASSWORD=secret
    : >start-services
    start_redis
    VIRTUAL_IP=10.1.0.100 ./setup create
    listens_on 6379 127.0.0.1
    REDISCLI_AUTH=$PASSWORD redis-cli shutdown
    wait
    two_networks
    cp /etc/redis/redis.conf /run/before
    ./start_prim
    cmp /etc/redis/redis.conf /run/before
    VIRTUAL_IP=10.1.0.1 ./start_prim # As on a promoted replica.
    start_redis
    listens_on 6379 10.1.0.1 10.1.0.100 127.0.0.1
}

test_redis_keeps_its_password_with_an_acl_file() {
    use_template redis DIRECTORY=/var/lib/redis CONFIGURATION=/etc/redis PORT=6379 SERVICES=redis PASSWORD='a "b'
    install -o redis /dev/stdin /etc/redis/users.acl <<<'user guest on nopass ~* +@all'
    echo 'aclfile /etc/redis/users.acl' >>/etc/redis/redis.conf
    start_redis
    refuses 'user guest has no password' ./setup create
    redis-cli acl deluser guest
    refuses 'users.acl, which would not be replicated' env CONFIGURATION=/etc/other ./setup create
    ./setup create
    REDISCLI_AUTH=$PASSWORD redis-cli shutdown
    wait
    start_redis
    prints NOAUTH redis-cli ping
    prints '^PONG' env REDISCLI_AUTH="$PASSWORD" redis-cli ping
}

test_the_plan_of_init_refuses_a_mistyped_directory() {
    local row template right
    mkdir -p /srv/site /srv/db/mysql
    touch /srv/site/index.html
    stand_in apachectl </dev/null
    printf '%s\n' '[share]' 'path = /srv/site' >>/etc/samba/smb.conf
    for row in mariadb:/srv/db redis:/var/lib/redis mosquitto:/var/lib/mosquitto apache:/srv/site samba:/srv/site; do
        template=${row%:*} right=${row#*:}
        use_template "$template" DIRECTORY=/srv/typo DATABASE_USER=mysql SHARE=share ACCOUNT=mqtt ACCOUNT_ID=5000
        ./setup check
        refuses ': give ' env INIT_SOURCE=yes ./setup check
        INIT_SOURCE=yes DIRECTORY=$right ./setup check
    done
}
