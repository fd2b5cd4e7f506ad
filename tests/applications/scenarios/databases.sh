# shellcheck shell=bash disable=SC2154,SC2016 # pair.sh sets the variables, and hosts expand their own
# Each client uses the command that init or the console has printed.
# shellcheck disable=SC2046 # one word for each argument
pg() { PGPASSWORD=$password outside timeout 20 $(connection "$1") -XqAtc "$2"; }
# shellcheck disable=SC2046
maria() { MYSQL_PWD=$password client $(connection "$1" | sed 's/ -p / /') --connect-timeout=3 -BNe "$2"; }
insert='create table if not exists numbers (n int); insert into numbers values'

postgresql_init() {
    both systemctl enable --now postgresql
    logged sql.log on node1 runuser -u postgres -- psql -c 'create database earlier'
    echo 'work_mem = 7MB' >"$work/node1/etc/postgresql/15/main/conf.d/tuning.conf"
    refuses 'PORT must be a port from 1 to 65535' postgresql --ip 10.1.0.101 --set PORT=70000
    refuses "no parameter DATABSE: did you mean 'DATABASE'" postgresql --ip 10.1.0.101 --set DATABSE=shop
    on node2 mv /usr/lib/postgresql /usr/lib/absent
    refuses 'not installed on node2. Run there: apt-get install postgresql-15' postgresql --ip 10.1.0.101
    on node2 mv /usr/lib/absent /usr/lib/postgresql
    both systemctl is-active postgresql@15-main
    init postgresql postgresql.safe --ip 10.1.0.101 --set DATABASE=shop --password - <<<"$password"
    if grep -rlaF '$secret' "$work"/node[12]/{var/safekit,var/log,opt/safekit/modules} --exclude-dir=program; then
        fail "the password was stored"
    fi
}
postgresql_write() { pg postgresql "$insert ($1)"; }
postgresql_read() { pg postgresql 'table numbers'; }
postgresql_check() { expect '7MB.*earlier' pg postgresql 'show work_mem; select datname from pg_database'; }

meets_recovery_target() { # module, expected value, query
    edit "$1" '/macro.*RECOVERY_TARGET/s/""/"2s"/'
    switch_over "$1"
    verify "$1"
    expect "${@:2}"
    await says '"recoverySeconds": ?[1-9]' on "$secondary" safekit status -m "$1" -o json
}
missing_processes() { on "$primary" journalctl -b -o cat SAFEKIT_MODULE=postgresql | grep -c 'Process postgres not running' || true; }
is_missed_again() { [ "$(missing_processes)" -gt "$1" ]; } # former count
only_a_crash_is_noticed() {
    local count
    step "postgresql: a restart is no crash, and a crash is noticed while the next poll is an hour away"
    paired postgresql
    await says '\bup\b' on "$primary" safekit errd list -m postgresql
    edit postgresql 's/polltimer="10s"/polltimer="3600s" restart_grace="3600s"/'
    logged checker.log on "$primary" safekit checker off -m postgresql
    count=$(missing_processes)
    on "$primary" systemctl reload postgresql@15-main
    on "$primary" systemctl restart postgresql@15-main
    verify postgresql
    if is_missed_again "$count"; then fail "a restart was taken for a crash"; fi
    on "$primary" systemctl kill --kill-who=main --signal=KILL postgresql@15-main
    await is_missed_again "$count"
    verify postgresql
    logged checker.log on "$primary" safekit checker on -m postgresql
}
postgresql_faults() {
    only_a_crash_is_noticed
    meets_recovery_target postgresql 100MB pg postgresql 'show max_wal_size'
    expect 'checkpoint starting: immediate force wait' on "$secondary" cat /var/log/postgresql/postgresql-15-main.log
}
mariadb_faults() { meets_recovery_target mariadb $((40 << 20)) maria mariadb 'select @@innodb_log_file_size'; }

newpostgresql_init() {
    init newpostgresql postgresql.safe --ip 10.1.0.102 --directory /srv/new/pg --set PORT=5433 --set DATABASE=My-Shop \
        --password "$password"
}
newpostgresql_write() { pg newpostgresql "$insert ($1)"; }
newpostgresql_read() { pg newpostgresql 'table numbers'; }
newpostgresql_faults() {
    local move=(safekit module set-macro -m newpostgresql --set DIRECTORY=/srv/new/moved --yes)
    step "newpostgresql: the stopped module follows its data to another directory"
    paired newpostgresql
    if on "$primary" "${move[@]}"; then fail "the module has moved to a directory without data"; fi
    logged stop.log on node1 safekit module stop -m newpostgresql
    on "$primary" cp -a /srv/new/pg /srv/new/moved
    logged move.log on "$primary" "${move[@]}"
    logged keep.log on "$primary" safekit keep "$primary" -m newpostgresql --yes
    logged start.log on "$secondary" safekit start -m newpostgresql
    paired newpostgresql
    on "$secondary" test -s /srv/new/moved/PG_VERSION
    verify newpostgresql
}

open_console() {
    logged web.log on node1 safekit webservercfg -passwd "$password"
    # The tests' browser may contact only the loopback address.
    printf '%s\n' global 'maxconn 50' 'listen console' 'bind 127.0.0.1:9453' 'server node1 10.1.0.1:9453' >"$work/console.cfg"
    ip netns exec "$net" haproxy -f "$work/console.cfg" >"$work/console.proxy" 2>&1 &
    helpers+=($!)
    await 60 http -k https://127.0.0.1:9453/login
}
browser_init() {
    both systemctl enable --now postgresql
    open_console
    before_init
    PASSWORD=$password CONNECTION_FILE=$work/browser.init logged browser.log outside packaging/npm-run catalog
}
browser_write() { pg browser "$insert ($1)"; }
browser_read() { pg browser 'table numbers'; }

mariadb_init() {
    both systemctl enable --now mariadb
    on node1 mariadb -e 'create database my_shop; create table my_shop.earlier (n int)'
    printf '%s\n' '[mysqld]' 'max_connections = 77' >"$work/node1/etc/mysql/conf.d/tuning.cnf"
    init mariadb mariadb.safe --ip 10.1.0.104 --set DATABASE=my_shop --password "$password"
}
mariadb_write() { maria mariadb "$insert ($1)"; }
mariadb_read() { maria mariadb 'select n from numbers'; }
mariadb_check() { expect '77 earlier' maria mariadb 'select @@max_connections; show tables'; }
mariadb_drill() { run_drill mariadb --port 3306; }

newmariadb_init() {
    init newmariadb mariadb.safe --ip 10.1.0.105 --directory /srv/new/maria --set PORT=3307 \
        --set SOCKET=/run/second/socket --set DATABASE=shop --password "$password"
}
newmariadb_write() { maria newmariadb "$insert ($1)"; }
newmariadb_read() { maria newmariadb 'select n from numbers'; }
# Each check adds a row that MyISAM does not sync, and finds those of the earlier checks.
newmariadb_check() {
    echo row >>"$work/myisam"
    expect "^$(wc -l <"$work/myisam") $" maria newmariadb \
        'create table if not exists unsynced (n int) engine MyISAM; insert into unsynced values (1); select count(*) from unsynced'
}
newmariadb_drill() { run_drill newmariadb --port 3307; }

redis() { REDISCLI_AUTH=$password client redis-cli -e -h 10.1.0.106 "$@"; }
redis_init() {
    both systemctl enable --now redis-server
    logged redis.log on node1 redis-cli set earlier kept
    init redis redis.safe --ip 10.1.0.106 --password "$password"
}
redis_write() { redis rpush numbers "$1"; }
redis_read() { redis lrange numbers 0 -1; }
redis_check() { expect kept redis get earlier; }

mqtt() { client "mosquitto_$1" -h 10.1.0.107 -u mqtt -P "$password" -q 1 "${@:2}"; }
mosquitto_init() {
    both systemctl enable --now mosquitto
    init mosquitto mosquitto.safe --ip 10.1.0.107 --password "$password"
}
# Mosquitto saves a message just after it has acknowledged it, so only its next answer is a promise.
mosquitto_write() { mqtt pub -r -t "numbers/$1" -m "$1" && [ "$(mqtt sub -t "numbers/$1" -C 1 -W 5)" = "$1" ]; }
mosquitto_pid() { on "$primary" pgrep -ox mosquitto; }
mosquitto_read() { mqtt sub -t 'numbers/#' --retained-only; }
