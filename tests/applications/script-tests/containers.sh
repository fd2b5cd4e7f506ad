# shellcheck shell=bash disable=SC2016,SC2154
# The image declares the volume /data. Its program prints a password and keeps running unless it is told to fail.
container() {
    use_template container ENGINE=podman DIRECTORY=/srv/app PORT=8000 CONTAINER_PORT=8000 "$@"
    mkdir -p /srv/app /var/lib/containers
    mount -t tmpfs tmpfs /var/lib/containers
    printf '%s\n' '[containers]' 'cgroups = "disabled"' 'default_ulimits = ["nofile=1024:1024", "nproc=1024:1024"]' \
        '[engine]' 'cgroup_manager = "cgroupfs"' 'events_logger = "none"' >/etc/containers/containers.conf
    install -D /usr/bin/busybox /run/image/bin/busybox
    install /dev/stdin /run/image/serve <<'END'
#!/bin/busybox sh
echo "the login is admin/hunter22"
echo "$SECRET" >/data/secret
[ -z "$FAIL" ] && exec /bin/busybox sleep 600
END
    tar -C /run/image -c . | podman import -q -c 'CMD ["/serve"]' -c 'VOLUME /data' - localhost/app:1
}
nothing_is_left() { prints '^$' podman ps -aq && prints '^$' podman volume ls -q --filter name='[0-9a-f]{64}'; }

test_container_refuses_volumes() {
    container IMAGE=localhost/app:1 MOUNT=/other
    for options in '-v named:/data' '-v /data' '-e PGDATA=/data'; do
        refuses '/data is a volume' env RUN_OPTIONS="$options" ./setup create
        refuses '/data is a volume' env RUN_OPTIONS="$options" ./start_prim
        nothing_is_left
    done
    prints 'Warning: /var/log is outside' env RUN_OPTIONS='--tmpfs /data -v named:/a:ro -v /var/log:/log' ./setup create
    nothing_is_left
}

test_container_keeps_secrets_out_of_the_log() {
    container IMAGE=localhost/app:1 MOUNT=/data RUN_OPTIONS=--network=none ENV_FILE=/srv/app.env
    refuses 'has no file /srv/app.env' ./setup check
    echo 'SECRET=a b$c' >/srv/app.env
    refuses 'has a password' env RUN_OPTIONS='-e "DB_PASSWORD=a b"' ./setup check
    RUN_OPTIONS='-e DB_PASSWORD_FILE=/run/db -e ALLOW_EMPTY_PASSWORD=yes -e BYPASS=all' ./setup check
    ./start_prim
    await grep -Fx 'a b$c' /srv/app/secret

    echo FAIL=yes >/srv/app.env
    stand_in podman <<<'/usr/bin/podman "$@" || exit; [ "$1" != start ] || /usr/bin/podman wait "$2"'
    if ./start_prim >/run/output 2>&1; then fail "the start has succeeded"; fi
    if grep hunter22 /run/output /run/safekit.calls; then fail "the container's output is in the script's"; fi
    prints hunter22 cat "$SAFEUSERVAR/container.log"
    prints 600 stat -c %a "$SAFEUSERVAR/container.log"
}

services() { printf '%s\n' 'version: "3.8"' services: "${@/#/  }" >/srv/app/compose.yaml; }
test_compose() { # with Podman's implementation of Docker's API
    container COMPOSE_FILE=/srv/app/compose.yaml DOCKER_HOST=unix:///run/engine.sock
    podman system service --time=0 "$DOCKER_HOST" &
    await test -S /run/engine.sock
    stand_in podman-compose <<<'exec "${COMPOSE_PROGRAM:-docker-compose}" "$@"'
    local image='image: "localhost/app:1", network_mode: none'
    local web="web: {$image, volumes: ['./web:/data']"
    mkdir /srv/app/web
    services "$web}" 'db: {build: .}'
    refuses "service db in .* needs 'image:'" ./setup check
    services "$web, deploy: {restart_policy: {condition: any}}}"
    refuses "remove 'restart_policy:'" ./setup check
    for other in "db: {$image}" "db: {$image, volumes: [/data]}"; do
        services "$web}" "$other"
        refuses '/data is a volume' ./start_prim
        nothing_is_left
    done
    services "$web}"
    ./setup create
    ./start_prim
    await test -e /srv/app/web/secret
}

test_units_that_stop_containers_are_found() {
    printf '%s\n' '#!/bin/sh' 'cd /srv/shop' 'docker compose down' | install /dev/stdin /run/stop-shop
    printf '%s\n' '#!/bin/sh' 'rm /run/docker.sock' | install /dev/stdin /run/stop-other
    stand_in systemctl <<'END'
case $* in
list-units*) echo all.service ;;
*Id,*) printf 'Id=%s.service\nExecStop={ argv[]=%s ; }\n\n' direct '/usr/bin/docker stop web' wrapped '/bin/sh /run/stop-shop' \
    other /run/stop-other binary '/usr/bin/kill 1' docker /run/stop-shop ;;
esac
END
    prints '^direct.service wrapped.service$' sh -c '"$0" units | xargs' "$templates/libexec/shared/containers"
}
