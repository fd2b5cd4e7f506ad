# shellcheck shell=bash disable=SC2016,SC2154
mqtt() { "mosquitto_$1" -u mqtt -P secret -q 1 -t numbers "${@:2}"; }
start_mosquitto() {
    mosquitto -c /etc/mosquitto/mosquitto.conf &
    broker=$!
    await mqtt sub -E
}
test_mosquitto_saves_messages_for_a_subscriber_that_hangs() {
    local subscriber
    use_template mosquitto DIRECTORY=/var/lib/mosquitto PORT=1883 SERVICES=mosquitto ACCOUNT=mqtt PASSWORD=secret
    install -d -o mosquitto /run/mosquitto
    ./setup create
    start_mosquitto
    stand_in systemctl <<<"echo $broker"
    ./save-messages test custom.save &
    mosquitto_sub -u mqtt -P secret -q 1 -t numbers -c -i reader >/run/received &
    subscriber=$!
    await eval 'mqtt pub -m ready && grep ready /run/received'
    kill -STOP $subscriber
    mqtt pub -m acknowledged
    sleep 2 # The window that the manual states.
    kill -KILL $broker $subscriber
    wait $broker || true
    start_mosquitto
    prints acknowledged eval 'mqtt sub -c -i reader -W 2 || true'
}

test_nfs_warns_of_the_nodes_own_nfs_3_mounts() {
    use_template nfs DIRECTORY=/srv/nfs GRACE_SECONDS=90
    stand_in rpc.nfsd </dev/null
    stand_in modprobe </dev/null
    printf 'nas:/a %s\n' '/new nfs nfsvers=4.2' '/four nfs4 defaults' '/unlocked nfs vers=3,nolock' >/etc/fstab
    prints '^$' ./setup check
    echo 'nas:/a /home nfs rw,vers=3' >>/etc/fstab
    prints 'Warning: the NFS mount /home' ./setup check
}

test_samba_syncs_every_share_in_the_directory() {
    local share
    use_template samba DIRECTORY=/srv/share SHARE=share ACCOUNT=clerk ACCOUNT_ID=5000 PASSWORD=secret
    mkdir -p /srv/share /run/samba
    printf '%s\n' '[my team]' 'path = /srv/share/my team' '[fast]' 'path = /srv/share/fast' 'strict sync = no' \
        '[other]' 'path = /srv/other' >>/etc/samba/smb.conf
    prints 'the share other is outside' ./setup create
    printf '%s\n' '[later]' 'path = /srv/share/later' >>/etc/samba/smb.conf
    for share in share 'my team' fast later; do
        prints 'Yes$' testparm -s --section-name="$share" --parameter-name='sync always'
        prints 'Yes$' testparm -s --section-name="$share" --parameter-name='strict sync'
    done
}

# The agent fails while /run/outage exists, and records its successful starts.
cloud_agent() {
    use_template ocf OCF_AGENTS=route=./floating-ip
    install /dev/stdin floating-ip <<'END'
#!/bin/sh
case $1 in
meta-data) echo '<resource-agent name="floating-ip"/>' ;;
start) [ ! -e /run/outage ] && touch /run/routed ;;
esac
END
}
test_cloud_route_is_taken_back_after_an_outage() {
    cloud_agent
    "$SAFEBIN/ocf" start
    mv /run/routed /run/outage
    refuses '' "$SAFEBIN/ocf" reassert route
    ./monitor
    rm /run/outage
    ./monitor
    rm /run/routed
    ./monitor
    [ ! -e /run/routed ] || fail "monitor keeps calling the API"
}
test_cloud_node_gives_way_to_its_secondary() {
    cloud_agent
    stand_in safekit <<'END'
case $1 in
status) echo '{"node":"node1"}' ;;
-H) printf '%s\n' '---------------- Server=node1 ----------------' 'PRIM Transient' \
    '---------------- Server=node2 ----------------' 'SECOND Ready' ;;
esac
END
    touch /run/outage
    refuses 'start of the agent route failed' timeout 120 "$SAFEBIN/ocf" start
    ((SECONDS >= 60)) || fail "the node has given up after $SECONDS s"
}

# RabbitMQ 4.2 keeps its members in Khepri.
test_rabbitmq_refuses_a_member_of_a_cluster() {
    use_template rabbitmq UNIT=rabbitmq-server PATH="$PATH:/usr/rabbitmq-4/bin"
    mkdir /usr/rabbitmq-4
    mount --bind "$here/../../target/rabbitmq-4" /usr/rabbitmq-4
    id rabbitmq || useradd --system --user-group --home-dir /var/lib/rabbitmq rabbitmq
    install -d -o rabbitmq /var/lib/rabbitmq
    echo '127.0.0.1 node1 localhost' >/etc/hosts
    broker() { # name, port
        runuser -u rabbitmq -- env -C / "RABBITMQ_"{"NODENAME=$1@node1","NODE_PORT=$2",{MNESIA,LOG}_BASE=/var/lib/rabbitmq} \
            rabbitmq-server &
        await grep -s 'Server startup complete' "/var/lib/rabbitmq/$1@node1.log"
    }
    broker rabbit 5672
    prints 'DATA=/var/lib/rabbitmq.*will be rabbit@node1' ./setup describe
    broker second 5673
    runuser -u rabbitmq -- env -C / rabbitmqctl -n second@node1 join_cluster rabbit@node1
    refuses 'one of 2 nodes' ./setup describe
}
