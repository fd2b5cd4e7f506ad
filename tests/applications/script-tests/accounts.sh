# shellcheck shell=bash disable=SC2016,SC2154
# What other local users, containers and guests can do beside links and answers, which the test "untrusted" covers.
as_nobody() { exec setpriv --reuid nobody --regid nogroup --clear-groups "$@"; }

test_look_alike_does_not_keep_mariadb_from_starting() {
    new_mariadb
    chmod 755 /srv/db
    cp /usr/bin/sleep /run/mariadbd
    (cd /srv/db && as_nobody /run/mariadbd 600) &
    await pgrep -x mariadbd
    ./start_prim
    mariadb -e 'select 1'
    ./stop_prim
    kill $!
}

test_look_alike_does_not_keep_a_guest_from_starting() {
    guest
    (as_nobody bash -c 'exec -a "qemu -name guest=tiny," sleep 600') &
    await pgrep -f '^qemu -name'
    ./start_prim
    crash
    kill $!
}

test_redis_password_does_not_go_to_another_listener() {
    use_template redis DIRECTORY=/var/lib/redis CONFIGURATION=/etc/redis PORT=6379
    echo 'requirepass hunter22' >>/etc/redis/redis.conf
    (as_nobody python3 -uc 'import socket; client, _ = socket.create_server(("", 6379)).accept(); print(client.recv(999))') >/run/received &
    await grep :18EB /proc/net/tcp
    ./monitor || true
    wait
    prints '^b.\*' cat /run/received
    if grep hunter22 /run/received; then fail "the listener has got the password"; fi
}

test_kvm_ignores_a_header_that_the_guest_writes_into_a_raw_disk() {
    guest '' '<disk type="file"><driver type="raw"/><source file="/srv/vms/tiny/raw"/><target dev="vdb"/></disk>'
    for backing in /etc/passwd "$VM_PATH/base"; do
        qemu-img create -q -u -f qcow2 -F raw -b "$backing" "$VM_PATH/raw" 1M
        ./start_prim
        crash
    done
    qemu-img create -q -u -f qcow2 -F raw -b /etc/passwd "$VM_PATH/base" 1M
    refuses '/etc/passwd .* would not be replicated' ./start_prim
}

test_compose_file_is_out_of_reach_of_its_containers() {
    container COMPOSE_FILE=/srv/app/compose.yaml DOCKER_HOST=unix:///run/engine.sock
    podman system service --time=0 "$DOCKER_HOST" &
    await test -S /run/engine.sock
    stand_in podman-compose <<<'exec docker-compose "$@"'
    mkdir /srv/app/web
    services 'web: {image: "localhost/app:1", network_mode: none, volumes: [".:/data"]}'
    refuses 'can write to /srv/app, and so change' ./start_prim
    nothing_is_left
    services 'web: {image: "localhost/app:1", network_mode: none, volumes: ["./web:/data", ".:/all:ro"]}'
    chown nobody /srv/app
    advice=$(./setup check 2>&1) && fail "a directory of nobody was accepted"
    eval "${advice##*run: }"
    install -o 999 -m 400 /dev/null /srv/app/password
    printf '%s\n' secrets: '  password:' '    file: ./password' >>/srv/app/compose.yaml
    ./start_prim

    services 'web: {image: "localhost/app:1", network_mode: none, volumes: ["./web:/data"], env_file: "${PLACE}/variables"}'
    refuses 'names a file through a variable' ./start_prim
    ln -s /etc /srv/app/web/uploads
    services 'web: {image: "localhost/app:1", network_mode: none, volumes: ["./web:/data", "./web/uploads:/uploads"]}'
    refuses 'uploads is a link out of /srv/app/web' ./start_prim
}

test_mariadb_keeps_a_user_that_has_the_name_of_its_account() {
    new_mariadb
    ./start_prim
    for host in localhost %; do
        mariadb -e "drop user mysql@localhost; create user mysql@'$host' identified by 'secret'"
        prints Warning ./config-login
        prints '^GRANT USAGE' mariadb -N -umysql -psecret -e 'show grants'
    done
}

test_mariadb_does_not_start_without_settings_that_only_root_can_read() {
    new_mariadb
    mariadb_settings max_connections=777
    ./setup check
    chmod 600 /etc/mysql/mariadb.conf.d/99-test.cnf
    refuses 'cannot read all settings' ./setup check
}

test_variables_of_a_container_stay_in_its_directory() {
    container IMAGE=localhost/app:1 MOUNT=/data RUN_OPTIONS=--network=none ENV_FILE=/srv/app/variables SECRET=hunter22
    echo SECRET=hunter22 >/srv/private
    ln -s /srv/private /srv/app/variables # Root in the container can do that.
    refuses 'is a link that leaves /srv/app' ./start_prim
    rm /srv/app/variables
    printf '%s\n' OTHER=1 SECRET >/srv/app/variables
    ./start_prim
    await test -s /srv/app/secret
    prints '^$' cat /srv/app/secret
}

test_postgresql_works_behind_links_that_are_there_on_purpose() {
    local cluster
    use_template postgresql DATABASE=shop PASSWORD=secret
    rm "$SAFE/systemctl"
    cp "$templates"/postgresql/conf/* "$SAFEUSERCONF"
    cluster=$(echo /var/lib/postgresql/*/main)
    mv "$cluster" /srv/data && ln -s /srv/data "$cluster"
    mv /srv/data/pg_wal /srv/wal && ln -s /srv/wal /srv/data/pg_wal
    mv /etc/postgresql /srv/settings && ln -s /srv/settings /etc/postgresql && chown -h nobody /etc/postgresql
    mv /srv/settings/*/main/pg_hba.conf /srv/access && ln -s /srv/access "$(echo /srv/settings/*/main)/pg_hba.conf"
    # shellcheck disable=SC2046 # one word for each variable
    export $(./setup discover) CLIENTS=127.0.0.1/32
    prints $'^DATA=/srv/data\n.*\nDATA=/srv/wal\n' ./setup describe
    ./setup create
    grep shop /srv/access
    ./start_prim
    ./monitor
    PGPASSWORD=secret psql -h 127.0.0.1 -p "$PORT" -U shop -c 'select 1'
    ./stop_prim
}

test_dovecot_has_a_limit_instead_of_forgetting_users() {
    use_template dovecot UNIT=dovecot
    stand_in doveconf </dev/null
    mkdir -p /srv/mail/250
    stand_in doveadm <<<'case $2 in -f) echo "/srv/mail/$4" ;; *) seq "$USERS" ;; esac'
    prints DATA=/srv/mail/250 env USERS=250 ./setup describe
    refuses 'more than 1000 users' env USERS=1001 ./setup describe
}
