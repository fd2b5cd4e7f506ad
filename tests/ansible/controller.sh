# shellcheck shell=bash disable=SC2154 # containers.sh sets the variables
# The hosts, the repository and the Ansible controller of the test.
minio=

set_up() { # package
    local host
    step "three hosts and a signed repository"
    make_hosts postgresql
    make_signing_key "$work/key"
    packaging/repositories "$work/key" "$work/www" "$1"
    serve_directory "$work/www"
    ssh-keygen -q -t ed25519 -N '' -f "$work/id"
    echo "10.1.0.* $(cat "$image/etc/ssh/ssh_host_ed25519_key.pub")" >"$work/known_hosts"
    for host in $(all_hosts); do prepare_host "$work/$host"; done
    cp -a "$work/node1/etc" "$work/fresh-etc"
    for host in $(all_hosts); do power_on "$host"; done
    for host in $(all_hosts); do await_boot "$host"; done
    controller_settings deploy
    install_collection
    cp "$work/www/safekit.asc" "$work/example"
}
controller_settings() { # the account on the hosts
    cat >"$work/ansible.cfg" <<END
[defaults]
home = $work/ansible
collections_path = $work/collections
remote_user = $1
gathering = smart
fact_caching = jsonfile
fact_caching_connection = $work/facts
private_key_file = $work/id
interpreter_python = /usr/bin/python3
[ssh_connection]
pipelining = true
control_path_dir = $work
ssh_args = -F none -o UserKnownHostsFile=$work/known_hosts -o ControlMaster=auto -o ControlPersist=60 -o ServerAliveInterval=5
END
}
prepare_host() { # root directory
    useradd --root "$1" --create-home deploy
    install -D -m 644 "$work/id.pub" "$1/home/deploy/.ssh/authorized_keys"
    echo 'deploy ALL=(ALL) NOPASSWD: ALL' >"$1/etc/sudoers.d/deploy"
    echo "127.0.0.1 localhost ${1##*/}" >"$1/etc/hosts"
    : >"$1/etc/apt/sources.list"
    echo 'Acquire::http::Proxy::10.1.0.254 "DIRECT";' >"$1/etc/apt/apt.conf.d/99direct"
    sed -i '/10.1.0.0.24 trust/d' "$1/etc/postgresql/15/main/pg_hba.conf"
    cat >"$1/etc/systemd/system/command-lines.service" <<'END'
[Service]
ExecStart=bash -c "while sleep 0.2; do pgrep -af 'safekit.cli.Mai[n]|S3CRE[T]'; done >>/var/log/command-lines"
[Install]
WantedBy=multi-user.target
END
    if [ "${1##*/}" = node1 ]; then systemctl --quiet --root="$1" enable command-lines.service; fi
    systemctl --quiet --root="$1" add-wants multi-user.target address.service
}
install_collection() {
    logged build.log packaging/collection "$work"
    logged build.log controller ansible-galaxy collection install --force "$work"/safekit-cluster-*.tar.gz
    cp -R "$work/collections/ansible_collections/safekit/cluster/example" "$work"
}
controller() { outside env LC_ALL=C.UTF-8 ANSIBLE_CONFIG="$work/ansible.cfg" "$@" </dev/null; }

# Replaces node1 with a machine that has never had SafeKit. Its logs are kept for the search for secrets.
reinstall_node1() {
    mv "$work/node1/var/log" "$work/node1-logs"
    rm -rf --one-file-system "$work/node1"
    copy_image "$work/node1"
    rm -r "$work/node1/etc"
    cp -a "$work/fresh-etc" "$work/node1/etc"
    cp -a "$work/node3/home/deploy" "$work/node1/home"
    cp -a "$work/node1-logs/." "$work/node1/var/log"
    boot node1
}

# Publishes the same package with a higher version, also in the jar from which safeadmin reads it.
publish_version() { # package, version
    local tree=$work/package
    dpkg-deb --raw-extract "$1" "$tree"
    sed -i "s/^Version:.*/Version: $2/" "$tree/DEBIAN/control"
    (
        cd "$work" || exit
        unzip -qo "$tree/opt/safekit/private/lib/safekit-node.jar" META-INF/MANIFEST.MF
        sed -i "s/^Implementation-Version:.*/Implementation-Version: $2\r/" META-INF/MANIFEST.MF
        zip -q "$tree/opt/safekit/private/lib/safekit-node.jar" META-INF/MANIFEST.MF
    )
    logged build.log dpkg-deb -Znone --build "$tree" "$work/newer.deb"
    packaging/repositories "$work/key" "$work/www" "$work/newer.deb"
}

serve_bucket() { # secret key
    before_clean
    mkdir -p "$work/minio/acme"
    HOME=$work MINIO_ROOT_USER=lab-access-key MINIO_ROOT_PASSWORD=$1 MINIO_UPDATE=off MINIO_BROWSER=off \
        nsenter --net="/run/netns/$net" target/minio/2025 server --address 10.1.0.254:9000 "$work/minio" \
        >"$work/minio.log" 2>&1 &
    minio=$!
    await outside curl --noproxy '*' -fsS http://10.1.0.254:9000/minio/health/cluster
}
before_clean() {
    if [ -n "$minio" ]; then kill "$minio" && wait "$minio"; fi
}

# A container has no loop devices by default. This one is freed when the host ends.
mount_btrfs() { # host, directory
    local device code=0
    truncate -s 2G "$work/btrfs"
    logged build.log mkfs.btrfs "$work/btrfs"
    device=$(losetup --find --show "$work/btrfs")
    on "$1" sh -c "mknod $device b $(stat -c '%Hr %Lr' "$device") && mount --mkdir $device $2" || code=$?
    losetup --detach "$device"
    return $code
}

# Gives a container the device files with which it can set up loop devices itself.
allow_loop_devices() { # host
    # shellcheck disable=SC2016 # the host expands it
    on "$1" sh -ec 'mknod /dev/loop-control c 10 237; for n in $(seq 0 255); do mknod /dev/loop$n b 7 $n; done'
}

play() { # options of ansible-playbook
    local code=0
    controller ansible-playbook -vvv --diff -i "$work/example/inventory.yml" "$work/example/playbook.yml" \
        -e @tests/ansible/vault.yml -e "safekit_repository_url=$repository_url" "$@" >"$work/play.log" 2>&1 || code=$?
    cat "$work/play.log" >>"$work/plays.log"
    return $code
}
play_errors() { grep -E '^TASK|"msg":|ERROR|WARNING' "$work/play.log" | grep -v '^<' | tail -n 12; }
printed() { # regular expression
    grep -v '^<' "$work/play.log" | tr -s ' \n' '  ' | grep -E "$1" >/dev/null ||
        fail "the play did not print '$1': $(play_errors)"
}
changes() { # the names of the tasks that must change something, options
    local changed
    play "${@:2}" || fail "the play with '${*:2}' failed: $(play_errors)"
    changed=$(awk '/^TASK/ { gsub(/^TASK \[(.* : )?|\].*/, ""); task = $0 } /^changed:/ { print task }' \
        "$work/play.log" | uniq | paste -sd ,)
    [ "$changed" = "$1" ] || fail "the play with '${*:2}' changed '$changed' instead of '$1'"
}
# Check mode predicts the changes without making them, and a second run finds nothing to do.
converges() { # as for changes
    changes "$@" --check
    changes "$@"
    changes '' "${@:2}"
}
refuses() { # regular expression, options
    if play "${@:2}"; then fail "the play with '${*:2}' succeeded"; fi
    printed "$1"
    if grep -E ' : ok=.* changed=[1-9]' "$work/play.log"; then fail "the refused play changed something"; fi
}
