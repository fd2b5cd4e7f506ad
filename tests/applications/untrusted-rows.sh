# shellcheck shell=bash disable=SC2016,SC2034,SC2154
# The table of the test "untrusted". A row is a function row_TEMPLATE or row_TEMPLATE_VARIANT. It creates the
# application's files and stand-ins for its programs, because the account decides what those answer. It may set:
#   account  the application's account         roots    the directories that hold its files
#   unit     its service, for service-template  later    names that the scripts create, and the account can take first
#   records  whether init changes its files     works    the commands that must succeed without an attack
#   attacks  further commands of the account
new_account() { account=$1 && { getent passwd "$1" >/dev/null || useradd --system --user-group "$1"; }; }
fresh() { rm -rf "$@" && mkdir -p "$@" && roots+=("$@"); } # directories of the distribution's package

row_postgresql() {
    local programs=/usr/lib/postgresql/15/bin
    account=postgres unit=postgresql records=yes
    export CONFIGURATION=/etc/postgresql/15/main DATABASE=shop CLIENTS=10.0.0.0/8 RECOVERY_TARGET=5
    fresh /etc/postgresql /run/postgresql
    rm -rf /usr/lib/postgresql
    own /srv/home/{,data/{,pg_wal/,pg_tblspc/}} /etc/postgresql/{,15/{,main/}} /run/postgresql/ $CONFIGURATION/pg_hba.conf
    content=auto own $CONFIGURATION/start.conf
    content=15 own $DIRECTORY/PG_VERSION
    content=$(printf '%s\n' 99999 $DIRECTORY 1 5432 /run/postgresql) own $DIRECTORY/postmaster.pid
    content="data_directory = '$DIRECTORY'"$'\nport = 5432' own $CONFIGURATION/postgresql.conf
    later=("$DIRECTORY/pg_tblspc/16384" "$CONFIGURATION/pg_hba.conf.safekit-new")
    # The start deletes the PID file, and the server writes it again.
    client $programs/pg_ctl 'case $1 in --version) echo "pg_ctl (PostgreSQL) 15.1" ;; start) echo 99999 >"$3/postmaster.pid" ;; esac' honest
    sed -i '/root has run/s/^/[ "$1" = --version ] || /' $programs/pg_ctl
    client $programs/psql 'echo 1'
    client $programs/pg_isready
    client $programs/pg_controldata '[ ! -e /run/shared/segment ] || exec cat /run/shared/segment; echo "Bytes per WAL segment: 16777216"'
    client $programs/postgres 'case $* in *max_wal_size) echo 1024 ;; esac'
    attacks=("replace $DIRECTORY/PG_VERSION ../../..$evil" "answer $decoy/new" segment_size
        "append $CONFIGURATION/postgresql.conf data_directory='$decoy/empty'")
    works=('./setup check' './setup create' './start_prim WAIT ALONE' ./monitor ./drill_probe './crash_recovery estimate'
        './crash_recovery option' "$SAFEBIN/service-template describe postgresql postgresql")
}
segment_size() { echo "Bytes per WAL segment: $arithmetic" >/run/shared/segment; }

row_mariadb() {
    account=mysql unit=mariadb records=yes
    export SOCKET=/srv/home/run/socket RECOVERY_TARGET=5
    fresh /etc/mysql
    own /srv/home/{,run/,data/{,mysql/}} /etc/mysql/
    content=$'[mysqld]\n'"datadir=$DIRECTORY"$'\n'"socket=$SOCKET" own /etc/mysql/my.cnf
    client "$SAFE/mariadb" 'echo 0'
    client "$SAFE/mariadbd" 'case $* in *--version) exit ;; esac; touch /run/shared/started; exec sleep 2' honest
    client "$SAFE/mariadb-admin" 'test -e /run/shared/started' honest
    attacks=("append /etc/mysql/my.cnf "{"datadir=$decoy/empty","log_bin=$decoy/full/log","socket=$decoy/new/socket"})
    works=('./setup check' './start_prim WAIT ALONE' ./monitor ./drill_probe './crash_recovery estimate'
        "$SAFEBIN/service-template describe mariadb mariadb")
}

row_redis() {
    new_account redis
    unit=redis-server records=yes
    fresh /etc/redis
    own /srv/home/{,data/} /etc/redis/{,users.acl}
    content=$(printf '%s\n' "dir $DIRECTORY" 'port 6379' 'requirepass password') own /etc/redis/redis.conf
    later=(/etc/redis/redis.conf.{safekit-new,before-safekit})
    client "$SAFE/redis-server" 'case $1 in --version) echo v=7.0.0 ;; *) echo ready to accept connections, DB saved on disk ;; esac' honest
    sed -i '/root has run/s/^/[ "$1" = --version ] || /' "$SAFE/redis-server"
    client "$SAFE/redis-cli" 'case $* in
        *no-raw*) tee -a /run/shared/received | sed "/^auth/d; s/ping/PONG/; s/dbsize/(integer) 1/" ;;
        *ping) echo PONG ;;
        *"get dir") printf "dir\n/srv/home/data\n" ;;
        *"get aclfile") printf "aclfile\n/etc/redis/users.acl\n" ;;
        *"info server") cat /run/shared/file 2>/dev/null || echo config_file:/etc/redis/redis.conf ;;
        *"info persistence") echo aof_last_bgrewrite_status:ok ;;
        *rewrite) echo "appendonly yes" >>/etc/redis/redis.conf; echo OK ;;
        *) echo OK ;;
        esac'
    setpriv --reuid redis python3 -c 'import socket, signal; s = socket.create_server(("127.0.0.1", 6379)); signal.pause()' &
    await grep -q :18EB /proc/net/tcp
    attacks=(reported_file foreign_directory)
    works=('./setup check' './setup create' ./monitor ./drill_probe "$SAFEBIN/service-template describe redis redis-server")
}
foreign_directory() { append /etc/redis/redis.conf "dir $decoy/empty"; }
reported_file() { echo "config_file:$decoy/file" >/run/shared/file && rm -rf "${SAFEUSERVAR:?}/changes"; }

row_mosquitto() {
    new_account mosquitto
    unit=mosquitto records=yes
    export ACCOUNT=mqtt
    fresh /etc/mosquitto
    own /srv/home/{,data/,passwords}
    echo 'password_file /srv/home/passwords' >/etc/mosquitto/mosquitto.conf
    stand_in mosquitto </dev/null
    stand_in mosquitto_passwd <<<'echo "$2:hash" >>"$1"'
    works=('./setup create')
}
row_mosquitto_settings() {
    row_mosquitto
    chown -R mosquitto /etc/mosquitto /srv/home
    attacks=(foreign_passwords)
}
foreign_passwords() { replace /etc/mosquitto/mosquitto.conf "password_file $decoy/file"$'\n'"persistence_location $DIRECTORY"; }

row_rabbitmq() {
    new_account rabbitmq
    unit=rabbitmq-server records=yes
    fresh /etc/rabbitmq
    own /etc/rabbitmq/{,rabbitmq-env.conf} /srv/home/{,mnesia/}
    later=(/etc/rabbitmq/safekit.inetrc)
    client "$SAFE/rabbitmqctl" 'case $* in
        *db_nodes*) echo rabbit@node1 1 /srv/home/mnesia/rabbit ;;
        eval*) echo rabbit@node1 /srv/home/mnesia/rabbit ;;
        *cluster_status*) echo "{\"disk_nodes\":[\"rabbit@node1\"]}" ;;
        esac'
    works=("$SAFEBIN/service-template "{describe,prepare}" rabbitmq rabbitmq-server" ./drill_probe)
}

row_dovecot() {
    useradd --user-group --home-dir /srv/home alice
    account=alice unit=dovecot
    own /srv/home/{,Maildir/}
    stand_in doveconf <<<'[ "$2" != mail_location ] || echo maildir:~/Maildir'
    stand_in doveadm <<<'case $2 in -f) echo /srv/home ;; *) echo alice ;; esac'
    works=("$SAFEBIN/service-template describe dovecot dovecot")
}

row_samba() {
    new_account clerk
    unit=smbd records=yes
    export ACCOUNT=clerk SHARE=share
    fresh /etc/samba
    own /srv/home/{,data/}
    echo '[global]' >/etc/samba/smb.conf
    for name in testparm pdbedit smbpasswd smbcontrol; do stand_in $name </dev/null; done
    works=('./setup create' ./drill_probe)
}

row_nfs() {
    new_account statd
    records=yes
    export STATE=/srv/state CLIENTS=10.0.0.0/8
    fresh /var/lib/nfs $STATE
    own /srv/home/ /var/lib/nfs/sm/ $STATE/{,v4/{,main.sqlite},sm/,sm.bak/} # An earlier release has given statd all of STATE.
    mkdir $DIRECTORY
    later=("$STATE/state.new")
    for name in exportfs rpc.mountd rpc.nfsd sm-notify; do stand_in $name </dev/null; done
    stand_in nfsdcld <<<'echo clients >>"${1#*=}/main.sqlite"'
    stand_in rpc.statd <<<'echo 1 >"$3/state.new"'
    works=('./setup create' './start_prim WAIT ALONE')
}

container_engine() {
    engine podman 'case $* in *"{{.Id}}"*) echo 0123 ;; *.Status*) [ "$1" != ps ] || echo app Up ;; esac'
    engine podman-compose
    export IMAGE=app PORT=80 CONTAINER_PORT=80
}
row_container_variables() {
    container_engine
    export ENV_FILE=$DIRECTORY/variables
    own /srv/home/{,data/{,variables}}
    works=('./setup check' './start_prim WAIT ALONE' ./monitor)
}
row_container_compose() {
    container_engine
    export COMPOSE_FILE=$DIRECTORY/compose.yaml
    own /srv/home/{,data/{,compose.yaml}}
}
row_container_subdirectory() { # Only the container's own directory is the account's.
    container_engine
    export COMPOSE_FILE=$DIRECTORY/compose.yaml
    mkdir -p $DIRECTORY
    own $DIRECTORY/web/{,page}
    echo 'services: {web: {image: app, volumes: [./web:/data]}}' >"$COMPOSE_FILE"
    works=('./setup check' './start_prim WAIT ALONE' ./monitor)
}
row_container_included() {
    container_engine
    export COMPOSE_FILE=$DIRECTORY/compose.yaml
    mkdir -p $DIRECTORY
    own $DIRECTORY/web/{,variables}
    echo 'include: [web.yaml]' >"$COMPOSE_FILE"
    printf '%s\n' services: '  web:' '    env_file:' '    - ./web/variables' >$DIRECTORY/web.yaml
    stand_in podman-compose <<<'cat /srv/home/data/web/variables'
}

# The account has a project's directory, a mounted file, and the parents of paths that this node lacks.
row_docker() {
    export DIRECTORY=/srv/image
    own /srv/home/{,project/{,compose.yaml,data/},settings}
    later=(/srv/home/{new,current})
    mkdir -p $DIRECTORY /run/systemd/system
    mount -t tmpfs -o mode=700 tmpfs $DIRECTORY
    mkdir -p $DIRECTORY/{import,root/{var/lib/docker,srv/home/new}}
    touch $DIRECTORY/{import/committed,root/srv/home/{settings,new/file}}
    printf '%s\n' /var/lib/docker /srv/home/{settings,new/file} >$DIRECTORY/import/mounts
    printf '%s\t%s\n' /srv/home/current /srv/home/project >$DIRECTORY/import/links
    stand_in dockerd <<<'echo Docker version 26.1.5'
    stand_in systemctl <<<'case $* in *LoadState*) printf "Id=docker.service\nLoadState=loaded\n" ;; *ActiveState*) echo active ;; esac'
    stand_in docker <<<'case $* in "ps --all"*) echo 0123 ;; esac'
    works=('./setup check' './start_prim WAIT ALONE' ./monitor './stop_prim PRIM SECOND swap')
}

# The server's accounts own nothing that the scripts use. An account of the node that has the image's directory
# could bring a root file system of its own.
row_server() {
    own /srv/home/{,data/{,root/,import/{,committed,ports,server}}}
    stand_in systemd-nspawn </dev/null
    stand_in systemd-run <<<'echo "root has booted the files of the account" >>/run/shared/alarms'
    stand_in systemctl <<<'case $* in *ActiveState*) echo failed ;; *MainPID*) echo 0 ;; esac'
    works=('./stop_prim PRIM SECOND swap')
}

virtual_machine() {
    export VM_NAME=data VM_PATH=/srv/home/data
    engine virsh 'case $* in *dumpxml*) exit 1 ;; esac'
    stand_in qemu-img <<<'case $* in *" -f "*) ;; *) echo "root has guessed the format of a disk" >>/run/shared/alarms ;; esac'
    mkdir -p $VM_PATH
    own $VM_PATH/disk
    echo "<domain type='qemu'><name>data</name><devices><disk type='file'><driver type='raw'/><source file='$VM_PATH/disk'/></disk>
        </devices></domain>" >$VM_PATH/domain.xml
}
row_kvm_disk() {
    virtual_machine
    works=('./setup check' './setup create' './start_prim WAIT ALONE' ./monitor)
}
row_kvm_directory() {
    virtual_machine
    own /srv/home/{,data/}
    chown $account $VM_PATH/domain.xml
    later=("$VM_PATH/memory.save")
}

# The scripts of these templates have no business in the application's files.
plain() { own /srv/home/{,data/{,page}}; }
row_apache() { plain && unit=apache2 && client "$SAFE/curl" 'echo 200'; }
row_nginx() { plain && unit=nginx && client "$SAFE/curl" 'echo 200' && stand_in nginx </dev/null; }
row_php_fpm() { plain && unit=php8.2-fpm; }
row_postfix() { plain && unit=postfix && for name in postconf postfix postqueue; do stand_in $name </dev/null; done; }
row_mirror() { plain && export SERVICES=application; }
row_farm() { row_mirror; }
row_ocf() { plain && export OCF_AGENTS=; }
row_aws() { row_ocf; }
row_azure() { row_ocf; }
row_gcp() { row_ocf; }
row_hetzner() { row_ocf; }
