# shellcheck shell=bash disable=SC2016
# A monitor that cannot ask exits with 105, and only one that finds the server down with 103.
monitor_exits() { # code, variables
    local code=0 output
    output=$(env "${@:2}" ./monitor 2>&1) || code=$?
    [ $code = "$1" ] || fail "monitor has exited with $code instead of $1: $output"
}
without() { # program, command
    local program
    program=$(readlink -f "$(command -v "$1")")
    mv "$program" "$program.away"
    "${@:2}"
    mv "$program.away" "$program"
}

test_checker_reports_itself_as_broken() {
    local code
    use_template redis
    for code in 105 126 127 103; do
        : >/run/safekit.calls
        ./checker test custom.query sh -c "echo why; exit $code" &
        await grep 'custom.query -v' /run/safekit.calls
        kill $!
        if [ $code = 103 ]; then
            prints 'symptom.query -v refused.*custom.query -v down$' cat /run/safekit.calls
        else
            prints 'symptom.query -v broken.*custom.query -v init$' cat /run/safekit.calls
        fi
    done
}

test_checker_of_mariadb_needs_nothing_from_root() {
    new_mariadb
    ./start_prim
    printf '%s\n' '[client]' host=192.0.2.1 port=1 >/etc/mysql/conf.d/client.cnf
    mount -t tmpfs tmpfs /root
    printf '%s\n' '[client]' host=192.0.2.1 >/root/.my.cnf
    monitor_exits 0
    prints '^[0-9]+$' ./crash_recovery estimate
    prints 'Read [0-9]+ tables' ./drill_probe
    without mariadb monitor_exits 105
    monitor_exits 105 DATABASE_USER=gone
    ./stop_prim
    monitor_exits 103
}

test_checker_of_mariadb_gets_a_login_in_an_old_database() {
    new_mariadb
    ./start_prim
    mariadb -e 'drop user mysql@localhost'
    monitor_exits 0
    refuses 'Access denied' ./crash_recovery estimate
    ./config-login
    prints '^[0-9]+$' ./crash_recovery estimate
    ./crash_recovery checkpoint
    prints 'Read [0-9]+ tables' ./drill_probe
    mariadb -e 'drop user mysql@localhost'
    ./stop_prim
    ./start_prim
    prints '^[0-9]+$' ./crash_recovery estimate
}

test_checker_of_postgresql_tells_missing_clients_from_a_dead_server() {
    local programs=(/usr/lib/postgresql/*/bin)
    new_postgresql "${programs[-1]}"
    ./start_prim
    monitor_exits 0 PGHOSTADDR=192.0.2.1 PGSERVICE=none PORT=1
    without "${programs[-1]}/psql" monitor_exits 0
    without "${programs[-1]}/psql" without "${programs[-1]}/pg_isready" monitor_exits 105
    without "${programs[-1]}/pg_ctl" monitor_exits 105
    monitor_exits 105 UNIT=postgresql DIRECTORY=/srv/unknown
    ./stop_prim force
    monitor_exits 103
}

test_checker_of_redis_tells_a_missing_client_from_a_dead_server() {
    use_template redis DIRECTORY=/var/lib/redis CONFIGURATION=/etc/redis PORT=6379
    monitor_exits 103
    start_redis
    monitor_exits 0
    without redis-cli monitor_exits 105
}

test_checker_of_redis_speaks_tls() {
    use_template redis DIRECTORY=/var/lib/redis CONFIGURATION=/etc/redis
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=redis -keyout /etc/redis/key -out /etc/redis/certificate
    chown redis /etc/redis/key
    printf '%s\n' 'port 0' 'tls-port 6380' tls-{cert,ca-cert}-file\ /etc/redis/certificate 'tls-key-file /etc/redis/key' \
        'requirepass secret' >>/etc/redis/redis.conf
    PORT=$(./setup discover | sed -n 's/^PORT=//p')
    export PORT
    runuser -u redis -- redis-server /etc/redis/redis.conf --daemonize no &
    await ./monitor
    prints 'loaded 0 keys' ./drill_probe
    rm /etc/redis/key
    monitor_exits 105
}

test_checker_of_a_container_needs_no_engine() {
    container IMAGE=localhost/app:1 MOUNT=/data RUN_OPTIONS=--network=none
    ./start_prim
    without podman monitor_exits 105
    ./stop_prim force
    monitor_exits 1
}
