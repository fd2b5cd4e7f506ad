# shellcheck shell=bash disable=SC2154,SC2034,SC2016 # pair.sh shares variables; hosts expand their own
# The services and clients of tests/applications/same-server. Each NAME in services has NAME_install, which runs on
# the source, and NAME_works, which a client runs. No client is ever told of a change.
. tests/applications/whole-server.sh
host_packages="$node_packages ifupdown samba samba-ad-provision samba-dsdb-modules samba-vfs-modules winbind smbclient isc-dhcp-server"
host_packages+=" openvpn docker.io docker-compose busybox-static bind9-dnsutils nmap"
server_packages="$node_packages network-manager slapd vsftpd memcached tftpd-hpa snmpd avahi-daemon squid freeradius"
hidden='-p tcp --dport 8081 -j REJECT --reject-with tcp-reset'

port_of() { echo "vb-$(machine_name "$1")"; } # host
mac_of() { on "$1" cat /sys/class/net/host0/address; }
admit_only_own_macs() {
    local host
    outside nft 'table bridge switch { chain ports { type filter hook prerouting priority 0; }; }'
    for host in node1 node2; do outside nft "add rule bridge switch ports iifname $(port_of $host) ether saddr != $(mac_of $host) drop"; done
}
# SafeKit's own ports stay with the node.
scan() { client nmap --unprivileged -n -Pn -sT -T5 -p 1-10000 --exclude-ports 4800,9453 -oG - "$(address)" | grep -oE '[0-9]+/open' | xargs; }
all_work() {
    local name
    for name in "${services[@]}"; do await "${name}_works"; done
    await says "^$ports_before $" scan
}
install_services() {
    local name
    serve_at 10.1.0.1
    outside ip address add fd09::254/64 dev br0 nodad
    for name in "${services[@]}"; do logged "$name.install" "${name}_install"; done
    for name in "${services[@]}"; do await "${name}_works"; done
    logged login.log login 10.1.0.1 true
    start_writer pages
    ports_before=$(scan)
}

# ---- how node1 configures its network

use_ifupdown() { # root
    printf '%s\n' '*filter' "-A INPUT $hidden" COMMIT >"$1/etc/iptables.rules"
    cat >"$1/etc/network/interfaces" <<'END'
auto host0
iface host0 inet static
    address 10.1.0.1/24
    pre-up iptables-restore </etc/iptables.rules
    up ip route add 10.9.0.0/24 via 10.1.0.254
iface host0 inet6 static
    address fd09::1/64
END
    systemctl --quiet --root="$1" enable networking
}
use_networkd() { # root
    printf '%s\n' '[Match]' Name=host0 '[Network]' Address=10.1.0.1/24 Address=fd09::1/64 IPv6AcceptRA=no \
        '[Route]' Destination=10.9.0.0/24 Gateway=10.1.0.254 >"$1/etc/systemd/network/10-lan.network"
    printf '%s\n' '[Unit]' Before=network-pre.target Wants=network-pre.target '[Service]' Type=oneshot RemainAfterExit=yes \
        "ExecStart=iptables -A INPUT $hidden" >"$1/etc/systemd/system/rules.service"
    systemctl --quiet --root="$1" add-wants multi-user.target rules.service
    systemctl --quiet --root="$1" enable systemd-networkd
}
use_network_manager() { # root, number of the host
    printf '%s\n' '[connection]' id=lan type=ethernet interface-name=host0 '[ipv4]' method=manual "address1=10.1.0.$2/24" \
        route1=10.9.0.0/24,10.1.0.254 '[ipv6]' method=manual "address1=fd09::$2/64" |
        install -m 600 /dev/stdin "$1/etc/NetworkManager/system-connections/lan.nmconnection"
    systemctl --quiet --root="$1" enable NetworkManager
}

# ---- the services

domain_install() {
    on node1 sh -e <<'SCRIPT'
rm /etc/samba/smb.conf
samba-tool domain provision --realm=SHOP.TEST --domain=SHOP --adminpass=Secret-123 --host-ip=10.1.0.1 --host-ip6=fd09::1
systemctl mask smbd nmbd winbind
systemctl unmask samba-ad-dc
systemctl enable --now samba-ad-dc
SCRIPT
}
# A member finds the controller by its name.
domain_works() {
    [ "$(client dig +short @10.1.0.1 node1.shop.test)" = 10.1.0.1 ] &&
        client smbclient //10.1.0.1/sysvol -U 'SHOP\Administrator%Secret-123' -c ls
}

dhcp_install() {
    put node1 /etc/dhcp/dhcpd.conf <<<'ping-check false; subnet 10.1.0.0 netmask 255.255.255.0 { range 10.1.0.100 10.1.0.110; }'
    put node1 /etc/default/isc-dhcp-server <<<INTERFACESv4=host0
    on node1 systemctl restart isc-dhcp-server
}
dhcp_works() { client busybox udhcpc -fqn -t 2 -i br0 -s /bin/true; }

# The traveller has a network namespace of its own, and reaches the printer at 10.1.0.254 through the tunnel.
traveller() { nsenter --target "$tunnel" --net "$@"; }
vpn_install() {
    on node1 sh -e <<'SCRIPT'
cd /etc/openvpn/server
openvpn --genkey secret key
printf '%s\n' 'dev tun' 'secret key' 'cipher AES-256-CBC' 'ifconfig 10.8.0.1 10.8.0.2' >office.conf
printf '%s\n' '[Service]' Type=oneshot RemainAfterExit=yes 'ExecStart=iptables -t nat -A POSTROUTING -s 10.8.0.0/24 -j MASQUERADE' \
    'ExecStop=iptables -t nat -D POSTROUTING -s 10.8.0.0/24 -j MASQUERADE' '[Install]' WantedBy=multi-user.target >/etc/systemd/system/nat.service
printf '%s\n' net.ipv4.ip_forward=1 >/etc/sysctl.d/router.conf
sysctl -qw net.ipv4.ip_forward=1
systemctl enable --now nat openvpn-server@office
SCRIPT
    unshare --net --mount sh -ec 'mount --rbind /dev "$0/dev"; mount --bind "$1" "$0/mnt"
        exec chroot "$0" openvpn --dev tun --secret /mnt/key --cipher AES-256-CBC --remote 10.1.0.1 --ifconfig 10.8.0.2 10.8.0.1 \
            --route 10.1.0.254' "$image" "$work/node1/etc/openvpn/server" &>"$work/tunnel.log" &
    tunnel=$!
    helpers+=("$tunnel")
    await traveller ip link show tun0
    outside ip link add traveller master br0 up type veth peer name eth0 netns "$tunnel"
    traveller ip -batch - <<<$'address add 10.1.0.200/24 dev eth0\nlink set eth0 up'
    nsenter --net="/run/netns/$net" python3 -u -m http.server -b 10.1.0.254 -d /var/empty 8000 >/dev/null 2>"$work/printer.log" &
    helpers+=($!)
}
vpn_works() { traveller curl -s -m 3 "http://10.1.0.254:8000/$SRANDOM" >/dev/null && tail -n 1 "$work/printer.log" | grep -q '^10.1.0.1 '; }

# It needs its own volume, which forbids programs. It is reached over IPv6, and a firewall hides its second port.
pages_install() {
    on node1 sh -e <<'SCRIPT'
mkdir -p /opt/pages/cgi-bin /data
truncate -s 64M /var/disk
mkfs.ext4 -q /var/disk
echo '/var/disk /data ext4 loop,noexec,nosuid 0 0' >>/etc/fstab
systemctl daemon-reload
mount /data
install /bin/true /data/program
echo kept >/data/motto
chattr +i /data/motto
install /dev/stdin /opt/pages/cgi-bin/notes <<'CGI'
#!/bin/sh
cd /data
case $QUERY_STRING in
'') printf 'Content-Type: text/plain\n\n' && ls ;;
*) echo x >"$QUERY_STRING" && sync "$QUERY_STRING" . && printf 'Content-Type: text/plain\n\nstored\n' ;;
esac
CGI
for port in 8080 8081; do
    printf '%s\n' '[Unit]' Requires=data.mount After=data.mount ConditionPathIsMountPoint=/data '[Service]' \
        "ExecStart=busybox httpd -f -p $port -h /opt/pages" '[Install]' WantedBy=multi-user.target >/etc/systemd/system/pages-$port.service
done
echo kernel.msgmnb=65536 >/etc/sysctl.d/queues.conf
unshare --mount-proc sysctl -qw kernel.msgmnb=65536
systemctl enable --now pages-8080 pages-8081
SCRIPT
}
pages_write() { [ "$(web "http://[fd09::1]:8080/cgi-bin/notes?$1")" = stored ]; }
pages_read() { web http://10.1.0.1:8080/cgi-bin/notes; }
pages_works() { web -m 3 'http://[fd09::1]:8080/cgi-bin/notes' && ! web -m 3 http://10.1.0.1:8081/cgi-bin/notes; }

project_install() {
    on node1 sh -e <<'SCRIPT'
systemctl enable --now containerd docker
mkdir -p /srv/shop/image/bin
cd /srv/shop
cp /bin/busybox image/bin
echo shop >image/index.html
tar -C image -c . | docker import - shop
printf '%s\n' 'version: "3"' 'services:' '  web: { image: shop, command: busybox httpd -f -p 80, ports: ["8090:80"], stop_signal: SIGKILL }' >docker-compose.yml
printf '%s\n' '[Unit]' Requires=docker.service After=docker.service '[Service]' Type=oneshot RemainAfterExit=yes WorkingDirectory=/srv/shop \
    'ExecStart=docker-compose up -d' 'ExecStartPost=iptables -P FORWARD ACCEPT' 'ExecStop=docker-compose down' \
    '[Install]' WantedBy=multi-user.target >/etc/systemd/system/shop.service
systemctl enable --now shop
SCRIPT
}
project_works() { [ "$(web -m 3 http://10.1.0.1:8090/)" = shop ]; }

# ---- the clients of node4's services, which Debian's packages have set up

asks() { outside timeout 5 python3 -c 'import socket, sys
s = socket.socket(type=socket.SOCK_DGRAM if sys.argv[1] == "udp" else socket.SOCK_STREAM)
host, port = sys.argv[2], int(sys.argv[3])
if sys.argv[1] == "tcp": s.connect((host, port))
else: s.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, socket.inet_aton("10.1.0.254"))
s.sendto(sys.argv[4].encode().decode("unicode_escape").encode("latin1"), (host, port))
sys.exit(sys.argv[5].encode() not in s.recv(2000))' "$@"; } # protocol, address, port, request, a part of the answer
slapd_works() { web 'ldap://10.1.0.4/?namingContexts?base' | grep -q dc=; }
vsftpd_works() { [ "$(web ftp://10.1.0.4/welcome)" = hello ]; }
memcached_works() { asks tcp 10.1.0.4 11211 'version\r\n' VERSION; }
tftpd_works() { [ "$(web -m 5 tftp://10.1.0.4/welcome)" = hello ]; }
snmpd_works() { outside snmpget -v2c -c public -r 0 10.1.0.4 1.3.6.1.2.1.1.5.0 | grep -q node4; }
avahi_works() { asks udp 224.0.0.251 5353 '\0\1\0\0\0\1\0\0\0\0\0\0\5node4\5local\0\0\1\0\1' node4; }
squid_works() { asks tcp 10.1.0.4 3128 'GET / HTTP/1.0\r\n\r\n' squid; }
freeradius_works() { # An Access-Request without attributes, which is rejected.
    asks udp 10.1.0.4 1812 '\1A\0\x140123456789abcdef' A
}
others_install() {
    on node4 sh -e <<'SCRIPT'
mkdir -p /srv/ftp /srv/tftp
echo hello | tee /srv/ftp/welcome >/srv/tftp/welcome
sed -i 's/^anonymous_enable=NO/anonymous_enable=YES/' /etc/vsftpd.conf
sed -i 's/^-l 127.0.0.1/-l 10.1.0.4/' /etc/memcached.conf
sed -i 's/^agentaddress .*/agentaddress udp:161/' /etc/snmp/snmpd.conf
printf '%s\n' 'client lan {' 'ipaddr = 10.1.0.0/24' 'secret = secret' 'require_message_authenticator = no' '}' >>/etc/freeradius/3.0/clients.conf
systemctl enable --now slapd vsftpd memcached tftpd-hpa snmpd avahi-daemon squid freeradius
SCRIPT
}
