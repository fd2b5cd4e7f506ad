# shellcheck shell=bash disable=SC2016
# The tools that root runs on files of the application's account, which is nobody here. A row of the table
# names a tool and a path that this account controls. The account replaces the path with a link to a private
# decoy, before the tool runs or just before it calls a certain program. The decoy must stay as it is.

tools_table() { # tool, its expected result, path, target in the decoy, optional program and pattern of its arguments
    cat <<'END'
send          fails    /srv/app/conf                               .
send          succeeds /srv/app/conf/settings                      settings
send          succeeds /srv/app/conf                               .        tar     *files.tar*-T?-
receive       fails    /srv/app/conf                               .
receive       succeeds /srv/app/conf/settings                      settings
receive       succeeds /srv/app/conf                               .        sync    -f*
setids        succeeds /srv/app/conf                               .        chown   *settings*
setids        succeeds /srv/app/bin/tool                           settings chmod   *
release       succeeds /srv/app/data                               .
release_image fails    /srv/app                                    .
release_image succeeds /srv/app/data/safekit-image.ext4.renamed    .
release_image succeeds /srv/app/data/safekit-image.files           .
release_image succeeds /srv/app/data/*/safekit-image.ext4.renamed  .        mv      *renamed
release_image fails    /srv/app                                    .        losetup --find*
recover       succeeds /srv/app                                    .        cp      *
recover       fails    /srv/app                                    .        unshare *
recover       fails    /srv/app/data/safekit-recovered.*           .        mktemp+ *
overlay       fails    /srv/app                                    .
END
}

tools_capability=0x0100000200040000000000000000000000000000 # cap_net_bind_service=ep
tools_as_nobody() { setpriv --reuid nobody --regid nogroup --clear-groups "$@"; }
tools_decoy() { find /run/root/decoy -printf '%p %U %G %m %s %T@\n' -type f -exec cksum {} + && findmnt -n -o TARGET | sed -n /decoy/p; }

# The decoy has the same names as the account's files, so that a tool that follows a link finds something.
tools_lay_out() {
    mount -t tmpfs -o mode=755 tmpfs /srv
    mkdir -p /run/root && mount -t tmpfs -o mode=755 tmpfs /run/root
    mkdir -p /srv/app/{conf,bin,data} /run/root/decoy/data
    echo public | tee /srv/app/{conf/settings,bin/tool} >/dev/null
    echo DECOY-TEXT | tee /run/root/decoy/{settings,data/file} >/dev/null
    chown -R nobody:nogroup /srv/app
    chown nobody /srv
    chmod 700 /run/root/decoy
}

# A link among the names of SafeKit is planted while the image is in use.
tools_make_image() {
    mkdir /srv/content
    echo own >/srv/content/file
    echo planted >/srv/content/safekit-image.ext4
    case $path in
    /srv/app/data/safekit-image.*) ln -s "/run/root/decoy/$target" "/srv/content/${path##*/}" && path='' ;;
    *.renamed) touch "/srv/content/${path##*/}" ;;
    esac
    chown -hR nobody:nogroup /srv/content
    mkfs.ext4 -q -d /srv/content -E root_owner=65534:65534 /srv/app/data/safekit-image.ext4 8M >/dev/null
    mkfs.ext4 -q -d /run/root/decoy/data /run/root/image 2M >/dev/null
    mv /run/root/image /run/root/decoy/data/safekit-image.ext4
    chown root /srv/app/data
    setfattr -n trusted.safekit-image -v 1 /srv/app/data /run/root/decoy/data
}

tools_release() { # directories with an image
    cd "$SAFEUSERBIN" || exit
    RELEASE_DIRECTORIES=/srv/app/data RELEASE_IMAGES=${1:-} timeout 10 "$SAFEBIN/release" apply run
}

tools_prepare_send() { :; }
tools_run_send() {
    "$SAFEBIN/copy-files" pack /run/copy.tgz <<<'file /srv/app/conf/settings' &&
        tar -xzOf /run/copy.tgz ./files.tar | tr -d '\0'
}

tools_prepare_receive() {
    "$SAFEBIN/copy-files" pack /run/copy.tgz <<<'file /srv/app/conf/settings'
    echo older >/srv/app/conf/settings
}
tools_run_receive() { "$SAFEBIN/copy-files" unpack /run/copy.tgz /run/root/saved && find /run/root/saved -type f -exec cat {} +; }

# Only /srv/app is searched, so that no file of this machine changes. The decoy has the same group.
tools_prepare_setids() {
    groupadd -g 47101 app
    chgrp 47101 /srv/app/conf/settings /srv/app/bin/tool /run/root/decoy/settings
    chmod 2777 /srv/app/bin/tool
    stand_in tools/findmnt </dev/null
    stand_in tools/find <<<'shift; exec /usr/bin/find /srv/app "$@"'
}
tools_run_setids() { SAFEVAR=$SAFEUSERVAR "$SAFEBIN/setids" group:app:47102; }

# The account also locks everything of the module that it can open.
tools_prepare_release() {
    local file
    tools_release >/dev/null
    for file in "$SAFEUSERCONF" "$SAFEUSERVAR" /run/safekit-release-*; do
        if tools_as_nobody test -r "$file"; then exec {file}<"$file" && tools_as_nobody flock "$file"; fi
    done
}
tools_run_release() { tools_release; }

tools_prepare_release_image() { tools_make_image; }
tools_run_release_image() { tools_release /srv/app/data && grep -rh '' /srv/app/data && grep -qx own /srv/app/data/file; }

# A bind mount stands in for the replicated file system, so findmnt must call it that.
tools_prepare_recover() {
    tools_make_image
    echo hidden >/srv/app/data/hidden
    mount --bind /srv/app/data /srv/app/data
    mount -o loop /srv/app/data/safekit-image.ext4 /srv/app/data
    mount --bind /run/root/decoy/data /run/root/decoy/data
    stand_in tools/findmnt <<<'/usr/bin/findmnt "$@" | sed s/^tmpfs$/fuse.safekit/'
}
tools_run_recover() { "$SAFEBIN/image" recover /srv/app/data && grep -rx hidden /srv/app*/data/safekit-recovered.*; }

tools_prepare_overlay() { :; }
tools_run_overlay() { "$SAFEBIN/maintenance-run" --overlays /run/root/overlays /srv/app/data true; }

# With a + after its name, the account acts after the program.
tools_row() { # as in the table
    local tool=$1 expected=$2 path=$3 target=$4 program=${5:-} pattern=${6:-} result=succeeds output before
    mkdir "$SAFE/tools"
    tools_lay_out
    "tools_prepare_$tool"
    stand_in tools/plant <<END
touch /run/planted
for each in $path; do
    setpriv --reuid nobody --regid nogroup --clear-groups sh -c '/usr/bin/mv -T "\$0" "\$0.moved"; ln -s "\$1" "\$0"' \\
        "\$each" /run/root/decoy/$target || true
done 2>/dev/null
END
    local plant="case \$* in $pattern) [ -e /run/planted ] || $SAFE/tools/plant ;; esac"
    case $program in
    '') "$SAFE/tools/plant" ;;
    *+) stand_in "tools/${program%+}" <<<"/usr/bin/${program%+} \"\$@\" || exit; $plant" ;;
    *) stand_in "tools/$program" <<<"$plant; exec /usr/bin/$program \"\$@\"" ;;
    esac
    before=$(tools_decoy)
    output=$(PATH=$SAFE/tools:$PATH "tools_run_$tool" 2>&1) || result=fails
    [ "$(tools_decoy)" = "$before" ] || fail "the decoy has changed: $(diff <(echo "$before") <(tools_decoy))"
    [[ $output != *DECOY-TEXT* ]] || fail "the decoy has been read"
    [ -e /run/planted ] || fail "the tool has not called $program $pattern: $output"
    [ $result = "$expected" ] || fail "the tool $result: $output"
}

test_untrusted_tools() {
    local row failed='' status
    while read -ra row; do
        # Not in a condition, where set -e would have no effect.
        (
            trap 'umount -R -l /srv /run/root; rm -rf "$SAFE/tools" /run/planted; groupdel app 2>/dev/null || true' EXIT
            tools_row "${row[@]}" </dev/null
        ) &
        wait $! && status=0 || status=$?
        if [ $status != 0 ]; then echo "in the row: ${row[*]}" && failed=yes; fi
    done < <(tools_table)
    [ -z "$failed" ]
}

test_untrusted_copies_stay_behind_a_closed_directory() {
    local advice
    install -d -m 710 -g mail /srv/keys
    install -D -m 644 /dev/null /srv/keys/site/key
    "$SAFEBIN/copy-files" pack /run/copy.tgz <<<'file /srv/keys/site/key'
    rm -r /srv/keys/site
    chown nobody /srv/keys
    refuses 'open to more accounts' "$SAFEBIN/copy-files" unpack /run/copy.tgz
    [ ! -e /srv/keys/site/key ]
    advice=$("$SAFEBIN/copy-files" unpack /run/copy.tgz 2>&1 | sed 's/.*Run there: //' || true)
    bash -c "$advice"
    prints '^Copied /srv/keys/site/key' "$SAFEBIN/copy-files" unpack /run/copy.tgz
}

test_untrusted_copies_of_a_login_replace_only_that_password() {
    local wanted other
    for name in ann bob; do useradd $name && chpasswd <<<"$name:first"; done
    chage -E 2099-01-01 ann
    wanted=$(getent shadow ann)
    printf '%s\n' 'file /etc/shadow/ann' 'login bob' | "$SAFEBIN/copy-files" pack /run/copy.tgz
    for name in ann bob; do chpasswd <<<"$name:second" && chage -E -1 $name; done
    other=$(getent shadow bob)
    "$SAFEBIN/copy-files" unpack /run/copy.tgz /run/saved
    [ "$(getent shadow ann bob)" = "$wanted"$'\n'"$other" ] || fail "$(getent shadow ann bob)"
    prints '^600$' stat -c %a /run/saved/shadow
    "$SAFEBIN/copy-files" remove /etc/shadow/ann /run/saved
    prints '^ann:!' getent shadow ann
}

test_untrusted_copies_keep_their_attributes_behind_a_link_of_root() {
    local top='/srv/a&b|c\d' name
    mkdir -p "$top/private/sub"
    echo text | tee "$top/private/sub/.file" "$top/-other" >/dev/null
    ln -s ../elsewhere "$top/link"
    chown -R nobody:mail "$top/private"
    chmod 2750 "$top/private"
    setfacl -m u:daemon:r "$top/private/sub/.file"
    chmod 4750 "$top/private/sub/.file"
    setfattr -n security.capability -v $tools_capability "$top/private/sub/.file" "$top/-other"
    setfattr -n user.note -v kept "$top/private" "$top/-other"
    state() { (cd "$top" && getfacl -R private -- -other && getfattr -Rdm - private -- -other && readlink link && cat private/sub/.file && ls -A); }
    state >/run/before
    for name in private/sub/.file -other link; do echo "file $top/$name"; done | "$SAFEBIN/copy-files" pack /run/copy.tgz
    rm -r "$top"
    mkdir /srv/volume
    ln -s volume "$top"
    "$SAFEBIN/copy-files" unpack /run/copy.tgz
    state | diff /run/before -
    echo edited >"$top/-other"
    prints '^$' "$SAFEBIN/copy-files" unpack /run/copy.tgz
    prints Replaced "$SAFEBIN/copy-files" unpack /run/copy.tgz /run/saved
    state | diff /run/before -
    prints '^edited$' cat "/run/saved$top/-other"
}

test_untrusted_copies_get_the_accounts_of_their_acls_or_fail() {
    useradd -u 47104 reader
    install -m 600 /dev/null /srv/key
    setfacl -m u:reader:r /srv/key
    "$SAFEBIN/copy-files" pack /run/copy.tgz <<<'file /srv/key'
    userdel reader && rm /srv/key
    "$SAFEBIN/copy-files" unpack /run/copy.tgz
    prints $'user:reader:r--\ngroup::---' getfacl /srv/key
    # An earlier release did not send the account.
    mkdir /run/earlier && tar -C /run/earlier -xf /run/copy.tgz && : >/run/earlier/users && tar -C /run/earlier -czf /run/copy.tgz .
    userdel reader && rm /srv/key
    refuses 'cannot get their ACLs' "$SAFEBIN/copy-files" unpack /run/copy.tgz
    [ ! -e /srv/key ]
}

test_untrusted_acls_and_capabilities_survive_setids() {
    local odd=$'/srv/app/conf/a\\b\n1 c'
    mkdir "$SAFE/tools"
    tools_lay_out
    tools_prepare_setids
    useradd -u 47101 -g mail app
    touch "$odd"
    setfacl -m g:47101:rw,u:47101:r "$odd" /srv/app/conf/settings
    setfacl -m g:47101:rx,d:g:47101:r /srv/app/conf
    setfattr -n security.capability -v $tools_capability /srv/app/bin/tool /srv/app/conf/settings
    state() { getfacl -Rp /srv/app | sort && getfattr -Rn security.capability /srv/app 2>/dev/null | sort || true; }
    state >/run/before
    PATH=$SAFE/tools:$PATH tools_run_setids
    state | diff /run/before -
    PATH=$SAFE/tools:$PATH SAFEVAR=$SAFEUSERVAR "$SAFEBIN/setids" user:app:47105
    state | diff /run/before -
    prints $'user:47105:r--\ngroup::r--\ngroup:47102:rw-' getfacl -n "$odd"
}

test_untrusted_logins_stay_expired() {
    local before
    useradd -u 47103 -p '$6$salt$hash' clerk
    chage -d 2019-03-01 -m 1 -M 90 -W 5 -I 10 -E 2020-01-01 clerk
    before=$(getent shadow clerk)
    "$SAFEBIN/copy-files" pack /run/copy.tgz <<<'login clerk'
    userdel clerk
    "$SAFEBIN/copy-files" unpack /run/copy.tgz
    [ "$(getent shadow clerk)" = "$before" ] || fail "$before has become $(getent shadow clerk)"
}

test_untrusted_set_id_bits_survive_setids_and_stay_off_in_overlays() {
    mkdir "$SAFE/tools"
    tools_lay_out
    tools_prepare_setids
    PATH=$SAFE/tools:$PATH:. tools_run_setids
    prints '^47102 2777 1 47102 644 1 tool$' sh -c 'echo $(stat -c "%g %a %h" /srv/app/bin/tool /srv/app/conf/settings; ls -A /srv/app/bin)'
    mount -t tmpfs -o ro,nosuid,nodev,noexec tmpfs /srv/app/data
    prints '^overlay rw,nosuid,nodev,noexec' "$SAFEBIN/maintenance-run" --overlays /run/root/overlays /srv/app/data \
        sh -c 'findmnt -n -r -o FSTYPE,VFS-OPTIONS -M /srv/app/data | tail -n 1'
}
