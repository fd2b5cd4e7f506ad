# shellcheck shell=bash disable=SC2154,SC2016 # pair.sh sets the variables, and hosts expand their own
http() { outside curl -fsS -m 10 --connect-timeout 3 --noproxy '*' "$@"; }

apache_init() {
    both systemctl enable --now apache2
    logged apache.log on node1 a2enmod dav_fs
    on node1 install -d -o www-data /var/www/html/numbers
    printf '%s\n' '<Location /numbers>' 'Dav On' '</Location>' >"$work/node1/etc/apache2/conf-enabled/dav.conf"
    init apache apache.safe --ip 10.1.0.108
}
apache_pid() { on "$primary" systemctl show --value -p MainPID apache2; }
apache_write() { http -X PUT -d "$1" "http://10.1.0.108/numbers/$1"; }
apache_read() { http -w '\n' -K - < <(sed 's,^,url=http://10.1.0.108/numbers/,' "$work/apache.expected"); }

# A farm replicates nothing: each request is in the log of the node that answered it.
nginx_init() {
    both sed -i 's/\b80 default/8081 default/' /etc/nginx/sites-available/default
    both systemctl enable --now nginx
    init nginx nginx.safe --ip 10.1.0.109 --set PORT=8081
}
nginx_write() { http -o /dev/null "http://10.1.0.109:8081/?$1"; }
nginx_read() { grep -ohP 'GET /\?\K\d+' "$work"/node[12]/var/log/nginx/access.log; }

smb() { PASSWD=$password client "$1" //10.1.0.110/share -U clerk "${@:2}"; }
samba_init() {
    both systemctl enable --now smbd nmbd
    init samba samba.safe --ip 10.1.0.110 --set SIZE=200M --set ACCOUNT=clerk --password "$password"
}
samba_pid() { on "$primary" pgrep -ox smbd; }
# Samba does not sync the rename with which an office program saves a document.
samba_write() { smb smbclient -c "put - draft$1; rename draft$1 n$1" <<<"$1"; }
samba_read() { smb smbclient -E -c "$(sed 's/.*/get n& -;/' "$work/samba.expected" | xargs)" 2>/dev/null; }
# The ACL contains the owner's SID, and so that of the server.
samba_check() {
    if [ ! -e "$work/acl" ]; then
        logged smb.log smb smbclient -c 'mkdir private'
        smb smbcacls private --numeric --add ACL:S-1-5-32-551:0/0/0x120089
        smb smbcacls private --numeric >"$work/acl"
        expect S-1-5-32-551 cat "$work/acl"
    fi
    smb smbcacls private --numeric | diff "$work/acl" - || fail "the ACL has changed"
    expect 'OWNER:NODE1.clerk' smb smbcacls private
}

# The image is busybox with a web server that appends to /data/numbers.
build_container_image() { # engine
    local root=$work/node1/root/$1
    install -D "$image/usr/bin/busybox" "$root/bin/busybox"
    install -D /dev/stdin "$root/www/cgi-bin/n" <<'END'
#!/bin/busybox sh
if [ -n "$QUERY_STRING" ]; then echo "$QUERY_STRING" >>/data/numbers || exit; fi
printf 'Content-Type: text/plain\r\n\r\n'
cat /data/numbers
END
    install /dev/stdin "$root/serve" <<<$'#!/bin/busybox sh\ntrap exit TERM\nhttpd -f -p 8000 -h /www &\nwait'
    tar -C "$root" -c . | logged image.log on node1 "$1" import -c 'CMD ["/serve"]' -c 'EXPOSE 8000' \
        -c 'VOLUME /data' - localhost/numbers:1
}
copy_container_image() { on node1 "$1" save localhost/numbers:1 | logged image.log on node2 "$1" load; }

# A host that is a container itself has no cgroup controllers, and cannot raise limits.
configure_podman() {
    put_both /etc/containers/containers.conf <<<$'[containers]\ncgroups = "disabled"\ndefault_ulimits = ["nofile=1024:1024", "nproc=1024:1024"]'
}
container_init() {
    local options=(container.safe --ip 10.1.0.111 --set ENGINE=podman --set IMAGE=localhost/numbers:1)
    configure_podman
    build_container_image podman
    refuses 'node2 does not have the image .* podman save localhost/numbers:1' "${options[@]}"
    copy_container_image podman
    refuses 'remove --restart' "${options[@]}" --set RUN_OPTIONS=--restart=always
    refuses 'stores in /data would be lost' "${options[@]}" --set MOUNT=/date
    on node2 mkdir -p /srv/container
    logged other.log on node2 podman create --name other --restart=always -v /srv/container:/data localhost/numbers:1
    refuses 'other uses /srv/container on node2' "${options[@]}"
    logged other.log on node2 podman rm other
    init container "${options[@]}"
}
container_pid() { on "$primary" podman inspect --format '{{.State.Pid}}' safekit-container; }
container_write() { http "http://10.1.0.111:8000/cgi-bin/n?$1" | grep -qx "$1"; }
container_read() { http http://10.1.0.111:8000/cgi-bin/n; }
container_faults() {
    step "the container dies, and its image goes missing on the secondary"
    paired container
    logged kill.log on "$primary" podman kill safekit-container
    await 60 says 'safekit-container has the status Exited' on node1 safekit status
    verify container
    logged rmi.log on "$secondary" podman rmi localhost/numbers:1
    expect "$secondary does not have the image" on node1 safekit healthcheck -m container
    on "$primary" podman save localhost/numbers:1 | logged image.log on "$secondary" podman load
}

compose_init() {
    local file=$work/node1/srv/compose/compose.yaml options=(container.safe --ip 10.1.0.112 --directory /srv/compose --set PORT=8001)
    both systemctl enable --now docker
    build_container_image docker
    copy_container_image docker
    install -D -m 644 /dev/stdin "$file" <<'END'
services:
  web:
    image: localhost/numbers:1
    restart: always
    ports: ["${VIRTUAL_IP}:8001:8000"]
    volumes: ["./data:/data"]
    healthcheck: {test: [CMD, /bin/busybox, ls, /data], interval: 5s}
END
    refuses "remove 'restart:'" "${options[@]}"
    sed -i /restart/d "$file"
    init compose "${options[@]}"
}
compose_pid() { on "$primary" sh -c 'docker inspect --format {{.State.Pid}} $(docker ps --quiet)'; }
compose_write() { http "http://10.1.0.112:8001/cgi-bin/n?$1" | grep -qx "$1"; }
compose_read() { http http://10.1.0.112:8001/cgi-bin/n; }
