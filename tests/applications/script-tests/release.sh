# shellcheck shell=bash disable=SC2016,SC2154
test_an_edited_file_keeps_all_settings() {
    use_template mosquitto DIRECTORY=/var/lib/mosquitto PORT=1883 SERVICES=mosquitto ACCOUNT=mqtt PASSWORD=secret
    cp /etc/mosquitto/mosquitto.conf /run/original
    ./setup create
    "$SAFEBIN/changes" finish
    echo 'max_connections 7' >>/etc/mosquitto/mosquitto.conf
    prints 'has changed since init' "$SAFEBIN/changes" undo apply
    prints ^mqtt: cat /etc/mosquitto/passwords
    cmp /run/original /etc/mosquitto/mosquitto.conf.before-safekit
    sed -i '$d' /etc/mosquitto/mosquitto.conf
    "$SAFEBIN/changes" undo apply
    cmp /run/original /etc/mosquitto/mosquitto.conf
    [ ! -e /etc/mosquitto/passwords ]
}

test_redis_keeps_a_password_without_which_it_would_be_open() {
    use_template redis DIRECTORY=/var/lib/redis CONFIGURATION=/etc/redis PORT=6379 SERVICES=redis
    printf '%s\n' 'bind 0.0.0.0' 'protected-mode no' >>/etc/redis/redis.conf
    start_redis
    PASSWORD=secret ./setup create
    "$SAFEBIN/changes" finish
    prints 'Keep .*open to the network' "$SAFEBIN/changes" undo apply
    grep '^requirepass' /etc/redis/redis.conf
}

test_a_failed_init_of_samba_is_undone() {
    use_template samba DIRECTORY=/srv/share SHARE=share ACCOUNT=clerk ACCOUNT_ID=5000 PASSWORD=secret
    mkdir -p /srv/share /run/samba
    snapshot() { cat /etc/{passwd,group,samba/smb.conf} && stat -c '%u %g %a' /srv/share && pdbedit -L; }
    snapshot >/run/before
    ./setup create
    "$SAFEBIN/changes" rollback
    snapshot | diff /run/before -
}

make_image() {
    rm -rf '/srv/my share'
    mkdir -p '/srv/my share' /run/files/sub
    seq 400000 >/run/files/sub/numbers
    echo new >/run/files/.name
    echo hidden >'/srv/my share/.name'
    mkfs.ext4 -q -d /run/files -E root_owner=7:8 '/srv/my share/safekit-image.ext4' 16M
    setfattr -n trusted.safekit-image -v 1 '/srv/my share'
}
unpacks() {
    "$SAFEBIN/image" unpack '/srv/my share'
    diff -r -x safekit-image.originals /run/files '/srv/my share'
    prints '^7:8$' stat -c %u:%g '/srv/my share'
    prints '^hidden$' cat '/srv/my share/safekit-image.originals/.name'
}
test_an_image_survives_a_volume_that_is_too_small() {
    make_image
    mount -o "remount,size=$(($(du -sk /srv | cut -f 1) + 1000))k" /srv
    refuses 'needs [0-9]+ MiB' "$SAFEBIN/image" check-unpack '/srv/my share'
    refuses 'is unchanged.*No space' "$SAFEBIN/image" unpack '/srv/my share'
    mount -o remount,size=50M /srv
    unpacks
}
test_an_unpacked_image_keeps_the_flags_that_forbid_changes() {
    make_image
    debugfs -w -R 'set_inode_field sub/numbers flags 0x80010' '/srv/my share/safekit-image.ext4'
    debugfs -w -R 'set_inode_field .name flags 0x80020' '/srv/my share/safekit-image.ext4'
    unpacks
    cd '/srv/my share' || return
    prints '^a ./.name i ./sub/numbers $' bash -c '"$0" list | sort | tr "\n" " "' "$SAFEBIN/file-flags"
    refuses 'not permitted' rm sub/numbers
}
test_unpacking_an_image_can_be_killed_after_each_command() {
    local program step=0
    mkdir "$SAFE/fatal"
    for program in cp mv rm rmdir setfattr; do
        stand_in fatal/$program <<<"/usr/bin/$program"' "$@" || exit; echo >>/run/steps; [ "$(wc -l </run/steps)" != "$LAST" ] || kill -KILL 0'
    done
    while make_image && : >/run/steps && step=$((step + 1)) &&
        ! LAST=$step PATH=$SAFE/fatal:$PATH setsid -w "$SAFEBIN/image" unpack '/srv/my share'; do
        unpacks
    done
    [ $step -gt 10 ] || fail "it was killed only $step times"
}

test_a_released_server_has_its_scripts_without_safekit() {
    mount -t tmpfs -o mode=755 tmpfs /opt
    mkdir -p /run/systemd/system "$SAFE/private/libexec"
    cp -RL "$templates/libexec/server" "$SAFE/private/libexec"
    cp -R "$templates"/server/{bin,conf} /run/module
    cp -R "$SAFEBIN" "$SAFE/private"
    SAFEBIN=$SAFE/private/bin
    stand_in private/bin/xpathGet <<<'echo lo'
    stand_in systemctl <<<'case $* in *MainPID*) echo 0 ;; esac'
    cd "$SAFEUSERBIN" || return
    DIRECTORY=/srv/image RELEASE_VARIABLES='SAFE SAFEMODULE SAFEUSERBIN DIRECTORY VIRTUAL_IP' "$SAFEBIN/release" apply run
    rm -r "$SAFE/private" /run/module
    cd /
    refuses 'The server of test is not running' env -i PATH="$PATH" /opt/test-standalone/bin/shell true
    refuses 'usage: network' env -i PATH="$PATH" /opt/test-standalone/bin/network
    prints '^RELEASED_INTERFACE="lo"$' grep INTERFACE /opt/test-standalone/environment
}
