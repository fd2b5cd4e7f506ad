# shellcheck shell=bash disable=SC2154 # containers.sh and run set the variables
# The sections of the test. Each leaves db running on both nodes, as the example describes it.
modules='Set up the modules'
installation='Add the apt repository,Install SafeKit'

sql() { # statement, optional address with port
    PGPASSWORD=S3CRET-shop PGCONNECT_TIMEOUT=10 outside psql -XqAt "postgresql://shop@${2:-10.1.0.126}/shop" -c "$1"
}
postmaster() { sql 'select note, pg_postmaster_start_time() from notes'; }
remember_postmaster() {
    await says '^kept\|' postmaster
    remembered=$(postmaster)
}
same_postmaster() { [ "$(postmaster)" = "$remembered" ] || fail "PostgreSQL was restarted, or has lost its row"; }
web_user() { # host, name, password
    local curl=(outside curl --noproxy '*' -fsS --cacert "$work/$1/opt/safekit/web/conf/cacert.crt")
    rm -f "$work/cookies"
    "${curl[@]}" -c "$work/cookies" -o /dev/null -d "httpd_username=$2" --data-urlencode "httpd_password=$3" \
        "https://$(address_of "$1"):9453/login" &&
        "${curl[@]}" -b "$work/cookies" "https://$(address_of "$1"):9453/api/v1.0/me"
}

test_example() {
    local file cluster="Create the cluster,Add the new nodes,$modules,Set up the web users"
    for file in ansible/example/*.yml; do
        [[ $(<docs/manual/ansible.md) = *"$(sed 1d "$file")"* ]] || fail "the manual does not show $file"
    done
    step "--check on fresh hosts"
    changes "Add the apt repository,$cluster" --check
    on node1 test ! -e /etc/apt/sources.list.d/safekit.list || fail "--check has added the repository"
    step "the example creates a mirror that passes a drill"
    changes "$installation,$cluster"
    sql "create table notes as select 'kept' as note"
    await says 'arbiter node3, working.*All is well' on node1 safekit status
    logged drill.log on node1 safekit drill -m db --yes
    await says '"admin"' web_user node2 admin "S3CRET\\ \"it's\" \$HOME é"
    step "a second run changes nothing"
    remember_postmaster
    changes ''
    same_postmaster
}

test_refusals() {
    step "mistakes are refused before anything changes"
    remember_postmaster
    refuses 'in: node2, node3.*without --limit' --limit node1
    refuses 'Unknown variables: safekit_module\.' -e safekit_module=db
    refuses 'PORT in quotes.*set initial.source.*Set initial.allow_restart' \
        -e '{safekit_modules: [{name: new, template: redis.safe, nodes: [node1, node2], answers: {PORT: on}}]}'
    refuses 'history.node must be one of its nodes' -e @tests/ansible/history.yml -e '{history: {node: node3}}'
    refuses 'no macro PROT' -e @tests/ansible/answers.yml -e '{answers: {PROT: 1}}'
    on node3 systemctl stop safeadmin
    refuses 'systemctl start safeadmin' -e @tests/ansible/services.yml
    on node3 systemctl start safeadmin
    await says 'arbiter node3, working' on node1 safekit status
    same_postmaster
}

test_answers() {
    local port=(-e @tests/ansible/answers.yml -e '{answers: {PORT: 5433}}')
    step "a changed answer needs permission to restart, and changes only that macro"
    remember_postmaster
    on node2 cp /opt/safekit/modules/db/conf/userconfig.xml /root/before.xml
    refuses "PORT changes from '5432' to '5433'.*safekit_allow_restart=true" "${port[@]}" -e safekit_allow_restart=false
    same_postmaster
    converges "$modules" "${port[@]}" -e safekit_allow_restart=true
    on node2 sed s/5433/5432/ /opt/safekit/modules/db/conf/userconfig.xml | on node2 cmp - /root/before.xml
    expect '^kept' sql 'select note from notes' 10.1.0.126:5433
    step "a stopped module takes changes and stays stopped"
    logged stop.log on node1 safekit module stop -m db
    changes "$modules" -e @tests/ansible/answers.yml -e vip=10.1.0.127
    expect '10\.1\.0\.127' on node2 safekit layout
    changes "$modules" -e safekit_allow_restart=true
    printed 'db stays stopped on node1.*db stays stopped on node2'
    expect '^STOP' on node1 safekit state -m db
    logged start.log on node1 safekit module start -m db
}

test_services() {
    local all=("$modules,Set up the web users,Set up the notifications" -e @tests/ansible/services.yml)
    step "a bucket as arbiter, backups, a web user and notifications"
    remember_postmaster
    serve_bucket S3CRET-other
    nsenter --net="/run/netns/$net" python3 tests/systemd/smtp-receiver.py 10.1.0.254 25 "$work/mails" &
    # shellcheck disable=SC2034 # containers.sh stops it
    background=$!
    converges "${all[@]}"
    expect 'Control|CONTROL' web_user node2 operator S3CRET-other
    logged test.log on node1 safekit notification test ops
    expect 'To: ops@example.org' cat "$work/mails"
    step "changed secrets are detected"
    serve_bucket S3CRET-rotated
    converges "${all[@]}" -e rotated=yes
    expect 'Monitor|MONITOR' web_user node2 operator S3CRET-rotated
    expect 501 on node1 safekit notification test chat # The repository's server logs a POST, and refuses it.
    expect 'POST /S3CRET-rotated' cat "$work/http.log"
    await says 'arbiter s3://acme/locks, working' on node1 safekit status
    logged backup.log on node1 safekit backup now -m db
    expect '12:30.* 3 daily.* node[12]' on node2 safekit backup list -m db
    step "state: absent removes them"
    converges "${all[@]}" -e removed=yes
    changes "$modules"
    await says 'arbiter node3, working' on node1 safekit status
    same_postmaster
}

test_files() {
    local host files=(-e @tests/ansible/files.yml)
    step "a mirror from own files keeps the data of its source, and a farm starts"
    for host in node2 node3; do on $host sh -c "mkdir /srv/own && echo $host >/srv/own/starts"; done
    converges "Give the nodes of mirrors and farms full access,$modules" "${files[@]}"
    expect '^node3 first $' on node2 cat /srv/own/starts
    expect nginx outside curl --noproxy '*' -sS -m 10 -I http://10.1.0.140
    step "a script changes without a restart, and an address only with permission"
    changes "$modules" "${files[@]}" -e word=second
    printed '\+echo second'
    files+=(-e 'word=second vip=10.1.0.131')
    refuses safekit_allow_restart=true "${files[@]}" --check
    refuses safekit_allow_restart=true "${files[@]}"
    [ "$(grep -c "^TASK.*: Set up" "$work/play.log")" = 1 ] || fail "the play went on after a module had failed"
    expect '^node3 first $' on node3 cat /srv/own/starts
    changes "$modules" "${files[@]}" -e safekit_allow_restart=true
    expect '^node3 first second $' on node3 cat /srv/own/starts
    step "an administrator's draft is not overwritten"
    on node2 sed -i s/second/draft/ /opt/safekit/modules/own/bin/start_prim
    refuses 'edits on this node that were never applied' "${files[@]}"
    changes "$modules" "${files[@]}" -e word=draft # The same state as after an interrupted run.
    logged stop.log on node2 safekit module stop -m own
    logged stop.log on node2 safekit module stop -m web
    logged stop.log on node2 safekit -H '*' module uninstall -m web
}

test_backups() {
    local host options=(-e @tests/ansible/backups.yml)
    step "a new mirror is not started over the backups of a lost one"
    serve_bucket S3CRET-other
    for host in node1 node2; do on $host mkdir /srv/lost; done
    changes "$modules" "${options[@]}"
    logged backup.log on node1 safekit backup now -m lost
    logged stop.log on node1 safekit module stop -m lost
    logged stop.log on node1 safekit -H node1,node2 module uninstall -m lost
    refuses 'already has backups' "${options[@]}"
    expect '^STOP' on node1 safekit state -m lost
    step "a later run completes the first start"
    changes "$modules" "${options[@]}" -e repository=other
    expect '^PRIM' on node1 safekit state -m lost
    logged stop.log on node1 safekit module stop -m lost
    logged stop.log on node1 safekit backup off -m lost
}

test_replica() {
    local with=(-e @tests/ansible/replica.yml -e) history=(-e @tests/ansible/history.yml -e)
    step "a history is turned on, changed and ended while the application runs"
    remember_postmaster
    allow_loop_devices node2 # For lack of them, init has given db no history.
    converges "$modules" "${history[@]}" '{history: {node: node2, size: 2, keep_hours: 12}}'
    await says 'on node2 goes back to.*12 hours.* 2 GiB' on node1 safekit point list -m db
    changes "$modules" "${history[@]}" '{history: {size: 0}}'
    expect '12 hours.*half of the free space' on node1 safekit point list -m db
    refuses 'first remove it' "${history[@]}" '{history: {node: node1}}' --check
    converges "$modules" "${history[@]}" '{history: {state: absent}}'
    on node2 test -s /var/safekit-history/db.btrfs || fail "the recovery points were deleted"
    step "a replica is added and changed while the application runs"
    mount_btrfs node3 /srv/replicas
    converges "$modules" "${with[@]}" \
        '{replica: {store: /srv/replicas/, size: 1, addresses: [10.1.0.160], macros: {PORT: 5433}, bandwidth: 500}}'
    await says 'is receiving.*10\.1\.0\.160.*500 Mbit/s' on node1 safekit replica list -m db
    on node3 test ! -e /opt/safekit/modules/db || fail "the module was installed on its replica"
    changes "$modules" "${with[@]}" '{replica: {addresses: [], macros: {}, compression: false}}'
    expect 'that of node3.*not compressed, at most 500' on node1 safekit replica list -m db
    refuses 'first remove it' "${with[@]}" '{replica: {store: /srv/other}}' --check
    same_postmaster
    step "a promoted module is skipped"
    on node3 systemctl stop postgresql@15-main
    await says 'is receiving' on node1 safekit replica list -m db
    logged promote.log on node3 safekit replica promote --planned --yes -m db
    changes '' "${with[@]}" '{replica: {state: absent}}'
    printed 'db was skipped, because its replica is promoted'
    logged failback.log on node1 safekit replica failback --to node1 --yes -m db
    step "state: absent keeps the recovery points"
    converges "$modules" "${with[@]}" '{replica: {state: absent}}'
    expect '^[0-9]+-' on node3 ls /srv/replicas/db/points
    await state node2 db 'SECOND Ready'
}

test_upgrade() {
    local host upgrade='Upgrade one node at a time'
    step "a new package interrupts nothing, and the rolling upgrade needs permission"
    remember_postmaster
    publish_version "$deb" 99.0.0
    changes "Install SafeKit,$upgrade" -e 'safekit_version=latest safekit_allow_switchover=true' --check
    changes 'Install SafeKit' -e safekit_version=99.0.0
    printed 'keep running an older version'
    same_postmaster
    changes "$upgrade" -e 'safekit_version=latest safekit_allow_switchover=true'
    for host in $(all_hosts); do expect '99\.0\.0' on "$host" safekit level; done
    if on node3 test -d /srv/own; then expect '^STOP' on node3 safekit state -m own; fi
    remember_postmaster
    changes '' -e 'safekit_version=latest safekit_allow_switchover=true'
    same_postmaster
}

test_outage() {
    step "a run with one node off fails and harms nothing"
    power_off node1
    await state node2 db 'ALONE Ready'
    remember_postmaster
    sql "create table later as select 'after the failover' as note"
    refuses 'Nothing was changed.* in: node1\.' -e @tests/ansible/services.yml
    same_postmaster
    step "a reinstalled source node joins the cluster, and its empty database does not win"
    reinstall_node1
    play -e safekit_allow_restart=true || fail "$(play_errors)"
    printed 'safekit -H node1 second -m db'
    changes '' -e safekit_allow_restart=true
    logged second.log on node2 safekit -H node1 second -m db
    await state node1 db 'SECOND Ready'
    changes ''
    same_postmaster
    logged swap.log on node2 safekit swap -m db
    await state node1 db 'PRIM Ready'
    expect '^after the failover' sql 'select note from later'
}

test_secrets() {
    local host
    step "no secret or invitation code is in the output, the logs or a command line"
    for host in $(all_hosts); do
        on "$host" journalctl --merge --output=export
        on "$host" safekit cmdlog -s 10000
        on "$host" find /var/log /home/deploy /tmp -type f ! -name '*.journal*' ! -name '*.so' -exec cat {} +
    done >"$work/host-logs"
    grep -aq 'cli.Main.* cluster join 10.1.0.2 - ' "$work/host-logs" || fail "no command lines were recorded"
    if grep -aE 'S3CRET|\b([A-Z0-9]{4}-){3}[A-Z0-9]{4}([^-[:alnum:]]|$)' "$work/plays.log" "$work/host-logs"; then
        fail "a secret has leaked"
    fi
}
