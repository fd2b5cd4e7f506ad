# shellcheck shell=bash disable=SC2154,SC2034,SC2016 # pair.sh shares variables; hosts expand their own
# An untidy server with seven applications and their clients, for tests/applications/whole-server.
# node1 is that server. node2 and node3 have none of its packages or accounts. node4 is another server,
# with Debian 13 and without SafeKit.
node_packages='systemd-container rsync iptables btrfs-progs restic fuse3'
remote_packages="$node_packages docker.io docker-cli docker-compose busybox-static redis-server"
host_count=4 host_packages="$node_packages zabbix-server-pgsql zabbix-frontend-php apache2 libapache2-mod-php php-pgsql bind9 bind9-dnsutils"
host_packages+=" postfix dovecot-imapd rabbitmq-server python3-pika cron docker.io docker-compose busybox-static"
. tests/applications/pair.sh
deadline=400 poll_interval=1 write_interval=3
applications=(zabbix dns mail queue notes compose)

tree_of() { echo "$(VMS_CACHE=${VMS_CACHE:-$PWD/target/hosts/cache} tests/vms/build-image "$1" "$2" --no-disk)/tree"; }
before_boot() { # host
    local root=$work/$1
    case $1 in node2 | node3)
        rm -rf "$root"/{etc,usr/lib,var/lib}/postgresql
        sed -i '/^postgres:/d' "$root"/etc/{passwd,shadow,group,gshadow}
        sed -i '/ postgres /d' "$root/var/lib/dpkg/statoverride"
        ;;
    esac
    rm -f "$root"/etc/ssh/ssh_host_*
    logged keys.log ssh-keygen -A -f "$root"
    [ -e "$work/key" ] || ssh-keygen -q -t ed25519 -N '' -f "$work/key"
    install -D -m 600 "$work/key.pub" "$root/root/.ssh/authorized_keys"
    systemctl --quiet --root="$root" enable ssh
}
start_hosts() {
    local host
    for host in node1 node2 node3; do boot $host && install_safekit $host "$work/$host/root/old.deb"; done
}
open_hosts() { # package
    image_of=([node2]=$(tree_of 12 "$node_packages") [node3]=$(tree_of 12 "$node_packages") [node4]=$(tree_of 13 "$remote_packages"))
    open_pair "$1"
}

run() { logged run.log on "$1" timeout 1500 safekit "${@:2}"; } # host, command
equal() { [ "$1" = "$2" ] || fail "expected '$1', but found '$2'"; }
json() { on "$2" safekit "${@:3}" -o json | jq -er "$1"; } # filter, host, command
reports() { json "any(.. | objects; .code == \"$2\")" "$1" status; } # host, problem
serve_at() { echo "$1" >"$work/address.new" && mv "$work/address.new" "$work/address"; }
address() { cat "$work/address"; }
# The first connection stores the host key, and a later one fails if the key differs.
login() { # address, command
    outside timeout 120 ssh -i "$work/key" -o BatchMode=yes -o ConnectTimeout=5 -o LogLevel=ERROR -o StrictHostKeyChecking=accept-new \
        -o UserKnownHostsFile="$work/known_hosts" -o HostKeyAlias="${host_key:-node1}" "root@$1" "${*:2}"
}
in_server() { login "$(address)" "$@"; }
web() { outside curl -sf --max-time 15 "$@"; }

# ---- the applications, each with a habit of old servers

zabbix_install() {
    on node1 sh -e <<'SCRIPT'
systemctl enable --now postgresql
cd /
runuser -u postgres -- psql -qc "create user zabbix password 'secret'" -c 'create database zabbix owner zabbix'
zcat /usr/share/zabbix-server-pgsql/schema.sql.gz /usr/share/zabbix-server-pgsql/images.sql.gz /usr/share/zabbix-server-pgsql/data.sql.gz |
    psql -q postgresql://zabbix:secret@localhost/zabbix
# Both reach the database through the server's own address.
echo "listen_addresses = '10.1.0.1'" >/etc/postgresql/15/main/conf.d/listen.conf
echo 'host zabbix zabbix 10.1.0.1/32 md5' >>/etc/postgresql/15/main/pg_hba.conf
systemctl restart postgresql
printf '%s\n' DBHost=10.1.0.1 DBPassword=secret StartPollers=1 StartTrappers=1 >>/etc/zabbix/zabbix_server.conf
echo '<?php $DB = ["TYPE" => "POSTGRESQL", "SERVER" => "node1", "PORT" => "0", "DATABASE" => "zabbix", "USER" => "zabbix",
    "PASSWORD" => "secret", "SCHEMA" => ""];' >/etc/zabbix/zabbix.conf.php
echo 'Alias /zabbix /usr/share/zabbix' >/etc/apache2/conf-enabled/zabbix.conf
systemctl enable --now zabbix-server apache2
SCRIPT
}
zabbix_call() { # method, parameters, token
    web -H 'Content-Type: application/json' "http://$(address)/zabbix/api_jsonrpc.php" \
        -d "{\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"$1\", \"params\": $2${3:+, \"auth\": $3}}" | jq -e .result
}
zabbix_token() {
    [ -s "$work/token" ] || { token=$(zabbix_call user.login '{"username": "Admin", "password": "zabbix"}') && echo "$token" >"$work/token"; }
    cat "$work/token"
}
zabbix_write() { [ -n "$(zabbix_call hostgroup.create "{\"name\": \"$1\"}" "$(zabbix_token)" | jq -r '.groupids[0] // empty')" ]; }
zabbix_read() { zabbix_call hostgroup.get '{"output": ["name"]}' "$(zabbix_token)" | jq -r '.[].name'; }
zabbix_check() { await outside timeout 5 bash -c "</dev/tcp/$(address)/10051"; }

dns_install() {
    on node1 sh -e <<'SCRIPT'
echo 'options { directory "/var/cache/bind"; listen-on { 10.1.0.1; }; listen-on-v6 { none; }; dnssec-validation no; };' >/etc/bind/named.conf.options
echo 'zone "shop.test" { type primary; file "shop.zone"; allow-update { 10.1.0.254; }; };' >/etc/bind/named.conf.local
printf '%s\n' '@ 60 SOA ns root 1 60 60 60 60' '@ 60 NS ns' 'ns 60 A 10.1.0.1' | install -o bind /dev/stdin /var/cache/bind/shop.zone
systemctl enable --now named
SCRIPT
}
dns_write() { printf '%s\n' "server $(address)" 'zone shop.test' "add n$1.shop.test 60 TXT $1" send | client nsupdate -t 5; }
dns_read() { client dig "@$(address)" shop.test axfr | awk '$4 == "TXT" { gsub(/"/, ""); print $5 }'; }

mail_install() {
    on node1 sh -e <<'SCRIPT'
useradd -m alice
echo alice:secret | chpasswd
postconf mydestination=shop.test home_mailbox=Maildir/ smtpd_peername_lookup=no inet_interfaces=all
printf '%s\n' 'mail_location = maildir:~/Maildir' 'disable_plaintext_auth = no' >/etc/dovecot/local.conf
systemctl enable --now postfix dovecot
SCRIPT
}
mail_write() { printf 'Subject: %s\r\n\r\nx\r\n' "$1" | web "smtp://$(address)" --mail-from bob@shop.test --mail-rcpt alice@shop.test -T -; }
mail_read() {
    await says 'Mail queue is empty' in_server 'postqueue -f; postqueue -p'
    # Dovecot does not sync its index. After a power loss, the first access repairs it, and fails.
    web "imap://$(address)/INBOX" -u alice:secret -X NOOP >/dev/null || true
    client python3 -c 'import imaplib, sys
box = imaplib.IMAP4(sys.argv[1]); box.login("alice", "secret"); box.select()
print(*(each[1].decode().split()[1] for each in box.fetch("1:*", "(BODY.PEEK[HEADER.FIELDS (SUBJECT)])")[1] if each != b")"), sep="\n")' "$(address)"
}

# Its data is named after the host.
queue_install() {
    on node1 sh -ec 'systemctl enable --now rabbitmq-server; rabbitmqctl add_user shop secret; rabbitmqctl set_permissions shop ".*" ".*" ".*"'
}
queue_write() { client python3 - "$(address)" "$1" <tests/applications/amqp-client; }
queue_read() { client python3 - "$(address)" <tests/applications/amqp-client; }

# It was started by hand, listens on the server's address, and has its data on another file system. A firewall hides its second port.
notes_install() {
    on node1 sh -e <<'SCRIPT'
mkdir -p /opt/notes/cgi-bin '/srv/old disk'
truncate -s 64M /var/disk
mkfs.ext4 -q /var/disk
printf '%s\n' '/var/disk /srv/old\040disk ext4 loop 0 0' >>/etc/fstab
mount '/srv/old disk'
useradd -r notes
chown notes '/srv/old disk'
install /dev/stdin /opt/notes/cgi-bin/notes <<'CGI'
#!/bin/sh
cd '/srv/old disk'
case $QUERY_STRING in
'') printf 'Content-Type: text/plain\n\n' && ls ;;
client) printf 'Content-Type: text/plain\n\n%s\n' "$REMOTE_ADDR" ;;
*) echo x >"$QUERY_STRING" && sync "$QUERY_STRING" . && printf 'Content-Type: text/plain\n\nstored\n' ;;
esac
CGI
for port in 8080 8081; do
    printf '%s\n' '[Unit]' After=network-online.target '[Service]' User=notes "ExecStart=busybox httpd -f -p 10.1.0.1:$port -h /opt/notes" \
        '[Install]' WantedBy=multi-user.target >/etc/systemd/system/notes-$port.service
done
printf '%s\n' 'flush ruleset' 'table inet filter { chain input { type filter hook input priority 0; tcp dport 8081 drop; }; }' >/etc/nftables.conf
systemctl daemon-reload
systemctl enable --now nftables notes-8081
systemctl start notes-8080
SCRIPT
}
notes_write() { [ "$(web "http://$(address):8080/cgi-bin/notes?$1")" = stored ]; }
notes_read() { web "http://$(address):8080/cgi-bin/notes"; }
notes_check() {
    equal 10.1.0.254 "$(web "http://$(address):8080/cgi-bin/notes?client")"
    if outside timeout 2 bash -c "</dev/tcp/$(address)/8081"; then fail "the firewall no longer protects the port 8081"; fi
}

# It has no restart policy.
compose_install() {
    on node1 sh -e <<'SCRIPT'
systemctl enable --now containerd docker
mkdir -p /home/alice/shop/image/bin /home/alice/shop/image/www/cgi-bin
cd /home/alice/shop
cp /bin/busybox image/bin
ln -s busybox image/bin/sh
sed "s|'/srv/old disk'|/data|" /opt/notes/cgi-bin/notes | install /dev/stdin image/www/cgi-bin/notes
tar -C image -c . | docker import - shop
printf '%s\n' 'version: "3"' 'services:' '  web: { image: shop, command: busybox httpd -f -p 0.0.0.0:80 -h /www, ports: ["8090:80"], volumes: ["data:/data"], stop_signal: SIGKILL }' \
    'volumes: { data: {} }' >docker-compose.yml
docker-compose up -d
SCRIPT
}
compose_write() { [ "$(web "http://$(address):8090/cgi-bin/notes?$1")" = stored ]; }
compose_read() { web "http://$(address):8090/cgi-bin/notes"; }

# Each run reports its minute to the client, wherever it runs.
cron_install() {
    nsenter --net="/run/netns/$net" python3 -u -m http.server -b 10.1.0.254 -d /var/empty 8000 >/dev/null 2>"$work/cron.log" &
    helpers+=($!)
    put node1 /etc/cron.d/report <<<'* * * * * alice curl -s -m 20 http://10.1.0.254:8000/$(date +\%s) >/dev/null'
    on node1 systemctl enable --now cron
}
cron_runs() { sed -n 's|.*"GET /\([0-9]*\) .*|\1|p' "$work/cron.log" | awk '{ print int($1 / 60) }'; }
cron_has_run() { grep -q "^$(address) .*GET" <(tail -n 1 "$work/cron.log"); }
cron_check() { equal '' "$(cron_runs | sort | uniq -d)"; }

install_applications() {
    local name
    serve_at 10.1.0.1
    for name in "${applications[@]}" cron; do logged "$name.install" "${name}_install"; done
    logged login.log login 10.1.0.1 true
    for name in "${applications[@]}"; do start_writer "$name"; done
    verify_all
}
verify_all() {
    local name
    for name in "${applications[@]}"; do verify "$name"; done
    cron_check
}
