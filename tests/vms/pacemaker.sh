# shellcheck shell=bash disable=SC2154 # guests.sh and mirror.sh set the variables
# PostgreSQL under Pacemaker, on DRBD with protocol C. node3 only votes. There is no fencing, which would add its own
# time to each failover.
corosync_configuration() { # A failure takes the token timeout, and 1.2 times that for the consensus.
    printf '%s\n' 'totem {' 'version: 2' 'cluster_name: bench' "token: $((detection_millis * 10 / 22))" \
        'token_coefficient: 0' '}' 'logging {' 'to_syslog: yes' '}' \
        'quorum {' 'provider: corosync_votequorum' '}' 'nodelist {'
    printf 'node {\nname: node%s\nnodeid: %s\nring0_addr: 10.1.0.%s\n}\n' 1 1 1 2 2 2 3 3 3
    echo '}'
}
# By default, DRBD 8.4 slows a resync down to 250 KiB/s while the application writes.
drbd_configuration='global { usage-count no; }
resource db {
    device /dev/drbd0; disk /dev/ubdb; meta-disk internal;
    net { protocol C; }
    disk { c-plan-ahead 0; c-min-rate 0; resync-rate 200M; }
    on node1 { address 10.1.0.1:7789; }
    on node2 { address 10.1.0.2:7789; }
}'

pairs() { # element, its id, NAME=VALUE...
    local each
    echo "<$1 id='$2'>"
    for each in "${@:3}"; do echo "<nvpair id='$2-${each%%=*}' name='${each%%=*}' value='${each#*=}'/>"; done
    echo "</$1>"
}
primitive() { # provider, agent, NAME=VALUE...
    echo "<primitive id='$2' class='ocf' provider='$1' type='$2'>$(pairs instance_attributes "$2-settings" "${@:3}")
        <operations><op id='$2-monitor' name='monitor' ${role:+role='$role'} interval='30s'/></operations></primitive>"
}
pacemaker_configuration() {
    cat <<END
<configuration>
  <crm_config>$(pairs cluster_property_set options stonith-enabled=false)</crm_config>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/><node id="3" uname="node3"/></nodes>
  <resources>
    <clone id="disk">
      $(pairs meta_attributes disk-options promotable=true clone-max=2 notify=true)
      $(role=Promoted primitive linbit drbd drbd_resource=db)
    </clone>
    <group id="db">
      $(primitive heartbeat Filesystem device=/dev/drbd0 directory=/mnt fstype=ext4)
      $(primitive heartbeat IPaddr2 "ip=$vip" cidr_netmask=24)
      $(primitive heartbeat pgsql pgdata=/mnt/postgresql pgctl=/usr/lib/postgresql/15/bin/pg_ctl \
        psql=/usr/lib/postgresql/15/bin/psql pgdb=postgres start_opt=-i)
    </group>
  </resources>
  <constraints>
    <rsc_colocation id="together" rsc="db" with-rsc="disk" with-rsc-role="Promoted" score="INFINITY"/>
    <rsc_order id="order" first="disk" first-action="promote" then="db" then-action="start"/>
    <rsc_location id="cli-prefer-db" rsc="db" node="node1" score="INFINITY"/>
  </constraints>
  <rsc_defaults>$(pairs meta_attributes defaults resource-stickiness=100)</rsc_defaults>
  <op_defaults>$(pairs meta_attributes timeouts timeout=240s)</op_defaults>
</configuration>
END
}

drbd_create() {
    local guest
    step "creating the Pacemaker cluster"
    for guest in node1 node2; do
        put $guest /etc/drbd.conf <<<"$drbd_configuration"
        logged drbd.log on $guest sh -ec 'modprobe drbd; drbdadm create-md --force db; drbdadm up db'
    done
    logged drbd.log on node1 sh -ec 'drbdadm wait-connect db; drbdadm new-current-uuid --clear-bitmap db/0; drbdadm primary db
        mkfs.ext4 -q -E nodiscard,lazy_itable_init=0 /dev/drbd0; mount /dev/drbd0 /mnt; cp -a /srv/postgresql /mnt; umount /mnt'
    for guest in "${guests[@]}"; do
        corosync_configuration | put "$guest" /etc/corosync/corosync.conf
        logged drbd.log on "$guest" sh -ec 'rm -f /var/lib/pacemaker/cib/*; systemctl enable --now corosync'
    done
    for guest in node1 node2; do logged drbd.log on $guest sh -ec 'systemctl enable --now pacemaker; sync'; done
    pacemaker_configuration | put node1 /root/cib.xml
    poll_interval=3 await says dc-uuid on node1 cibadmin --query
    logged drbd.log on node1 cibadmin --replace --scope configuration --xml-file /root/cib.xml
    poll_interval=3 await has_vip node1
}
drbd_await_pair() { await on "$primary" sh -c 'until grep "Connected.*UpToDate/UpToDate" /proc/drbd; do sleep 4; done'; }
drbd_await_protection() { logged drbd.log on "$primary" sh -ec 'crm_resource --clear --resource db; crm_resource --wait'; }
drbd_switch_over() { logged drbd.log on "$primary" crm_resource --move --resource db --node "$secondary"; }
