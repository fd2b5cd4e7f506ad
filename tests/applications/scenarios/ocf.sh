# shellcheck shell=bash disable=SC2154,SC2016 # pair.sh sets the variables, and hosts expand their own
# Five of the distribution's agents. Apache's configuration is reached through what symlink creates, and
# its pages through what Filesystem mounts, so they work only in this order.
ocf_init() {
    local options=(ocf.safe --ip 10.1.0.113 --directory /srv/ocf) bin=/usr/lib/postgresql/15/bin each
    both mkdir -p /usr/lib/ocf/resource.d/test /mnt/pages
    put_both /usr/lib/ocf/resource.d/test/faulty 755 <tests/applications/faulty-agent
    on node1 install -d -o postgres /srv/ocf/pg /srv/ocf/pages
    logged initdb.log on node1 runuser -u postgres -- $bin/initdb -N --wal-segsize=1 /srv/ocf/pg
    echo 'host all all samenet trust' >>"$work/node1/srv/ocf/pg/pg_hba.conf"
    printf '%s\n' "listen_addresses = '*'" 'port = 5440' >>"$work/node1/srv/ocf/pg/postgresql.conf"
    echo '<html>replicated</html>' >"$work/node1/srv/ocf/pages/page"
    printf '%s\n' 'ServerName ocf' 'Listen 8082' 'PidFile /run/ocf-apache.pid' 'ErrorLog /var/log/ocf-apache.log' \
        'User www-data' 'Group www-data' 'DocumentRoot /mnt/pages' \
        "Include /etc/apache2/mods-available/"{mpm_event,authz_core}.load >"$work/node1/srv/ocf/apache.conf"

    refuses 'node1 has no agent heartbeat:apachee' "${options[@]}" --set OCF_AGENTS=apachee
    refuses 'only with Pacemaker' "${options[@]}" --set OCF_AGENTS=galera
    refuses 'needs --set OCF_symlink_link=' "${options[@]}" --set OCF_AGENTS=symlink
    refuses 'pgport must be a whole number' "${options[@]}" --set OCF_AGENTS=pgsql --set OCF_pgsql_pgport=x
    for each in 'AGENTS=symlink, Filesystem, db=pgsql, ocf:heartbeat:apache, IPaddr2, test:faulty' \
        symlink_{link=/srv/ocf-apache.conf,target=/srv/ocf/apache.conf} \
        Filesystem_{device=/srv/ocf/pages,directory=/mnt/pages,fstype=none,options=bind} \
        db_{pgctl=$bin/pg_ctl,psql=$bin/psql,pgdata=/srv/ocf/pg,pgport=5440} IPaddr2_ip=10.1.0.213 \
        apache_{configfile=/srv/ocf-apache.conf,statusurl=http://127.0.0.1:8082/page,client=curl}; do
        options+=(--set "OCF_$each")
    done
    init ocf "${options[@]}"
}
ocf_sql() { outside timeout 20 psql -h 10.1.0.113 -p 5440 -U postgres -XqAtc "$1"; }
ocf_write() { ocf_sql "$insert ($1)"; }
ocf_read() { ocf_sql 'table numbers'; }
ocf_check() { await 60 says replicated http http://10.1.0.213:8082/page; }
ocf_drill() { run_drill ocf --port 5440; }

inject() { on "$1" sh -c 'echo "$1" >"/run/faulty.$0"' "${@:2}"; } # host, action, exit code
resource_pid() { on "$1" pgrep -fx 'sleep 987654'; }
was_restarted() { resource_pid "$primary" | grep -vx "$1" && is_in "$primary" ocf 'PRIM Ready'; }
start_again() { logged start.log on node1 safekit module start -m ocf && paired ocf; }
both_stop() { reaches "$primary" ocf STOP && reaches "$secondary" ocf STOP; }
takeovers() { on "$secondary" journalctl -b -o cat 'SAFEKIT_STATE=ALONE Ready' SAFEKIT_MODULE=ocf | wc -l; }

ocf_faults() {
    local fault before file=$work/node1/opt/safekit/modules/ocf/conf/userconfig.xml
    cp "$file" "$work/ocf.xml"
    logged stop.log on node1 safekit module stop -m ocf
    edit ocf 's/"symlink, .*faulty"/"test:faulty"/; /<var name="OCF_.*_.*" value/d
        s/<failover>/<failover period="1s" handle_time="1s">/; s/boot="on"/& maxloop="100"/'
    start_again
    step "monitor: 2 fails over, and the former primary becomes the secondary"
    inject "$primary" monitor 2
    reaches "$secondary" ocf 'PRIM Ready' && reaches "$primary" ocf 'SECOND Ready'

    # The other steps are about a module that stops, as those of earlier releases do.
    logged stop.log on node1 safekit module stop -m ocf
    edit ocf 's/ recovery="escalate"//; s/then stopstart()/then stop()/'
    start_again
    for fault in 1 7 hang; do
        step "monitor: $fault restarts the resource"
        before=$(resource_pid "$primary")
        inject "$primary" monitor $fault
        await 120 was_restarted "$before"
    done
    for fault in 2 3 4 5; do
        step "monitor: $fault fails over"
        inject "$primary" monitor $fault
        reaches "$primary" ocf STOP && reaches "$secondary" ocf 'ALONE Ready'
        await 60 says "exit code $fault.: injected fault" on node1 safekit status -m ocf
        start_again
    done
    step "monitor: 6 stops both nodes"
    before=$(takeovers)
    inject "$primary" monitor 6
    both_stop
    [ "$(takeovers)" = "$before" ] || fail "the secondary has taken over"
    await 60 says 'is misconfigured' on node1 safekit status -m ocf
    start_again

    step "a failed start fails over"
    inject "$primary" start 1
    logged restart.log on "$primary" safekit restart -m ocf
    reaches "$primary" ocf STOP && reaches "$secondary" ocf 'ALONE Ready'
    await 60 says 'start of the agent faulty failed' on node1 safekit status -m ocf
    start_again

    step "after a failed stop, the resource is killed"
    inject "$primary" stop 1
    switch_over ocf
    if resource_pid "$secondary"; then fail "the resource still runs on $secondary"; fi

    for fault in stop swap; do
        step "$fault: a resource that cannot be stopped is not started on the other node"
        before=$(takeovers)
        inject "$primary" stuck 1
        logged stop.log on "$primary" safekit $fault -m ocf
        reaches "$secondary" ocf STOP && reaches "$primary" ocf 'STOP|WAIT NotReady'
        [ "$(takeovers)" = "$before" ] || fail "the secondary has taken over"
        on "$primary" rm /run/faulty.stuck
        start_again
    done

    step "all agents are configured again"
    logged stop.log on node1 safekit module stop -m ocf
    cp "$work/ocf.xml" "$file"
    logged edit.log on node1 safekit -H '*' -E ocf
    start_again
}
