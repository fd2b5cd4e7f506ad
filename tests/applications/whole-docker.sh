# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # the hosts expand their commands; the tests share the variables
# The workload of the tests of docker.safe: three Compose projects on node1, whose images are built from the
# host's own programs. A client stores each number in Redis, in two named volumes and in a bind mount.
vip=10.1.0.126

docker_packages() { # release
    local cli=''
    [ "$1" = 12 ] || cli=' docker-cli'
    echo "systemd-container rsync iptables btrfs-progs restic fuse3 docker.io$cli docker-compose busybox-static redis-server"
}
equal() { [ "$1" = "$2" ] || fail "expected '$1', but found '$2'"; }
compose() { logged compose.log on "$1" sh -c 'cd "$0" && docker-compose "$@"' "${@:2}"; } # host, directory, arguments

make_images() {
    on node1 mkdir -p /srv/base/{bin,tmp,www/cgi-bin}
    put node1 /srv/base/www/cgi-bin/put <<'END'
#!/bin/sh
for place in $PLACES; do echo "$QUERY_STRING" >"$place/$QUERY_STRING" && sync "$place/$QUERY_STRING" "$place" || exit; done
printf '\nstored\n'
END
    put node1 /srv/base/www/cgi-bin/get <<<$'#!/bin/sh\necho\nfind "$QUERY_STRING" -type f -exec cat {} +'
    put node1 /srv/base/bin/serve <<<$'#!/bin/sh\ntrap exit TERM\nhttpd -f -h /www &\nwait'
    logged images.log on node1 sh -ec 'cd /srv/base
        chmod 755 bin/serve www/cgi-bin/*
        cp /bin/busybox bin
        for name in sh httpd cat sync find md5sum grep; do ln -s busybox bin/$name; done
        tar -c . | docker import -c "CMD [\"serve\"]" - base
        cp -L /usr/bin/redis-server /usr/bin/redis-cli bin
        ldd bin/redis-server bin/redis-cli | grep -o "[[:space:]]/[^ ]*" | sort -u | xargs cp -L --parents -t .
        tar -c . | docker import - redis
        rm -r /srv/base'
}
make_projects() {
    on node1 mkdir -p /srv/db /opt/site-1/uploads
    on node1 ln -s site-1 /opt/site
    put node1 /srv/db/docker-compose.yml <<'END'
version: "2.4"
services:
  redis:
    image: redis
    command: redis-server --dir /data --appendonly yes --appendfsync always --protected-mode no
    restart: unless-stopped
    ports: ["6379:6379"]
    volumes: ["data:/data"]
    healthcheck: {test: redis-cli ping | grep PONG, interval: 5s, timeout: 60s, retries: 20}
  worker:
    image: base
    depends_on: {redis: {condition: service_healthy}}
volumes: {data: {}}
END
    put node1 /etc/site-banner <<<welcome
    put node1 /opt/site/docker-compose.yml <<'END'
version: "2.4"
services:
  web:
    image: base
    restart: always
    environment: {PLACES: /pages /uploads}
    ports: ["8080:80"]
    volumes:
      - pages:/pages
      - /opt/site/uploads:/uploads
      - /etc/site-banner:/www/banner:ro
      - /etc/localtime:/etc/localtime:ro
      - /var/run/docker.sock:/run/docker.sock
volumes: {pages: {}}
END
    put node1 /etc/systemd/system/site.service <<'END'
[Unit]
Requires=docker.service
After=docker.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=sh -c 'cd /opt/site && docker-compose up -d'
ExecStop=sh -c 'cd /opt/site && docker-compose down'
[Install]
WantedBy=multi-user.target
END
    # Its directory is root's home, and it has no restart policy.
    put node1 /root/docker-compose.yml <<'END'
version: "2.4"
services:
  notes:
    image: base
    environment: {PLACES: /notes}
    ports: ["8081:80"]
    volumes: ["notes:/notes"]
volumes: {notes: {}}
END
}
start_workload() {
    local directory
    step "starting three Compose projects on node1"
    logged docker.log on node1 systemctl enable --now docker
    make_images
    make_projects
    for directory in /srv/db /root; do compose node1 $directory up -d; done
    logged compose.log on node1 systemctl enable --now site
    logged docker.log on node1 sh -c 'docker run -d --name paused-job --restart always base && docker stop paused-job'
    running node1 >"$work/running"
    equal 4 "$(wc -l <"$work/running")"
    : >"$work/acknowledged"
    use_address 10.1.0.1
}
running() { on "$1" docker ps --format '{{.Names}}' | sort; }
container() { grep -- "$1" "$work/running"; } # part of its name, which depends on the version of Compose

use_address() { echo "$1" >"$work/address"; }
page() { outside curl -fsS -m 60 "http://$(<"$work/address"):$1"; }
redis() { outside timeout 60 chroot "$client_root" redis-cli -h "$(<"$work/address")" "$@"; }
store() { # number
    [ "$(redis sadd numbers "$1")" = 1 ] && [ "$(page "8080/cgi-bin/put?$1")" = stored ] &&
        [ "$(page "8081/cgi-bin/put?$1")" = stored ] && echo "$1" >>"$work/acknowledged"
}
start_client() { # It ends with the test.
    local number=$((EPOCHSECONDS % 100000 * 10000))
    while sleep 1 && kill -0 $$; do store $((++number)) || true; done >>"$work/client.log" 2>&1 &
}
has_stored_more() { [ "$(wc -l <"$work/acknowledged")" -gt "$1" ]; }
has_all() { # command that prints numbers
    local lost
    lost=$("$@" | sort | comm -23 "$work/expected" - | xargs)
    [ -z "$lost" ] || fail "$* has lost acknowledged writes: $lost"
}
runs_same_containers() { running "$1" | diff "$work/running" -; }
has_everything() { # host
    await 400 has_stored_more $(($(wc -l <"$work/acknowledged") + 1))
    sort "$work/acknowledged" >"$work/expected"
    has_all redis smembers numbers
    has_all page '8080/cgi-bin/get?/pages'
    has_all page '8080/cgi-bin/get?/uploads'
    has_all page '8081/cgi-bin/get?/notes'
    equal welcome "$(page 8080/banner)"
    await runs_same_containers "$1"
    step "    $1 runs the same containers, with all $(wc -l <"$work/expected") acknowledged writes"
}
