# shellcheck shell=bash disable=SC2154,SC2016 # pair.sh sets the variables, and hosts expand their own
build_guest() {
    local root=$work/initrd number=0 module
    mkdir -p "$root"/{proc,dev,modules} "$work/node1/srv/vms/tiny"
    install -D "$image/usr/bin/busybox" "$root/bin/busybox"
    install tests/applications/guest-init "$root/init"
    for module in virtio virtio_ring virtio_pci_{modern,legacy}_dev virtio_pci virtio_blk evdev button; do
        find "$image/usr/lib/modules" -name $module.ko -exec cp {} "$root/modules/$((++number)).ko" \;
    done
    (cd "$root" && find . | bin/busybox cpio -o -H newc 2>/dev/null) >"$work/node1/srv/vms/tiny/initrd"
    cp "$image"/boot/vmlinuz-* "$work/node1/srv/vms/tiny/kernel"
    on node1 truncate -s 2M /srv/vms/tiny/disk
}
define_guest() { # cache mode
    cat >"$work/node1/root/tiny.xml" <<END
<domain type="qemu">
  <name>tiny</name><uuid>11111111-2222-3333-4444-555555555555</uuid><memory unit="MiB">128</memory>
  <os>
    <type arch="x86_64">hvm</type><kernel>/srv/vms/tiny/kernel</kernel><initrd>/srv/vms/tiny/initrd</initrd>
    <cmdline>console=ttyS0 quiet no_timer_check cryptomgr.notests mitigations=off</cmdline>
  </os>
  <features><acpi/></features>
  <devices>
    <disk type="file"><driver type="raw" cache="$1"/><source file="/srv/vms/tiny/disk"/><target dev="vda"/></disk>
    <serial type="file"><source path="/var/log/guest.log" append="on"/></serial>
  </devices>
</domain>
END
    logged virsh.log on node1 virsh define /root/tiny.xml
}
kvm_init() {
    # The hosts are containers.
    put_both /etc/libvirt/qemu.conf <<<$'namespaces = []\ncgroup_controllers = []\nsecurity_driver = "none"'
    both systemctl enable --now libvirtd libvirt-guests
    build_guest
    define_guest unsafe
    refuses 'node1 has no guest tinny' kvm.safe --set VM_NAME=tinny
    refuses "with cache='unsafe'" kvm.safe
    define_guest none
    refuses 'disk on node1 would not be replicated' kvm.safe --set VM_PATH=/srv/elsewhere
    logged virsh.log on node1 virsh start tiny
    await 300 has_acknowledged kvm 1
    init kvm kvm.safe --set NORMAL_STOP=save
}
records() { grep -saohE 'record [0-9]+ [0-9a-f-]{36}\.' "$@"; }
kvm_acknowledged() { records "$work"/node[12]/var/log/guest.log; }
kvm_read() { on "$primary" cat /srv/vms/tiny/disk | records; }
# libvirt creates no cgroups on these hosts, so the test moves QEMU to where libvirt would put it.
kvm_pid() {
    on "$primary" sh -ec 'mkdir -p $0; pgrep -o qemu-system | tee $0/cgroup.procs' /sys/fs/cgroup/machine/qemu-tiny.libvirt-qemu
}
kvm_check() { if grep -sa REPLAYED "$work"/node[12]/var/log/guest.log; then fail "old memory ran on a newer disk"; fi; }
kvm_drill() { run_drill kvm --probe 'a=$(cksum </srv/vms/tiny/disk); sleep 4; [ "$a" != "$(cksum </srv/vms/tiny/disk)" ]'; }
guest_boots() { kvm_acknowledged | cut -d ' ' -f 3 | sort -u | wc -l; }

lose_power_after() { # primary or secondary, the beginning of a command in the template's scripts
    local host=${!1} program=${2%% *}
    step "power loss after: $2"
    install /dev/stdin "$work/$host/usr/local/bin/$program" <<END
#!/bin/sh
/usr/bin/$program "\$@" || exit
case "$program \$*" in '$2'*) touch /run/held && sleep 600 ;; esac
END
    logged swap.log on "$primary" safekit swap -m kvm
    await 200 on "$host" test -e /run/held
    if [ "$2" = 'virsh resume' ]; then primary=$host verify kvm; fi
    power_off "$host"
    rm "$work/$host/usr/local/bin/$program"
    boot "$host"
    paired kvm && verify kvm
}
overlay_is_reported() {
    local overlay=/var/lib/libvirt/images/overlay.qcow2
    replicates_everything kvm
    step "a snapshot overlay outside the replicated directory is reported"
    logged virsh.log on "$primary" virsh snapshot-create-as tiny --disk-only --no-metadata --diskspec vda,file=$overlay
    await 300 is_found "$primary" kvm $overlay
    await says "qemu.* has data in ${overlay%/*} on $primary" on node1 safekit status -m kvm
    logged virsh.log on "$primary" virsh blockcommit tiny vda --active --pivot
    on "$primary" rm $overlay
    verify kvm
}
kvm_faults() {
    local boots round command
    step "the guest keeps its uptime over a switchover and a restart of libvirt"
    boots=$(guest_boots)
    switch_over kvm
    on "$primary" systemctl restart libvirtd
    verify kvm
    [ "$(guest_boots)" = "$boots" ] || fail "the guest has rebooted"

    logged stop.log on node1 safekit module stop -m kvm
    edit kvm 's/<heart>/<heart timeout="10s">/'
    logged start.log on node1 safekit module start -m kvm
    paired kvm
    for command in 'virsh save' 'mv /srv/vms'; do lose_power_after primary "$command"; done
    for command in 'virsh restore' 'rm -f /srv/vms' 'sync /srv/vms' 'virsh resume'; do lose_power_after secondary "$command"; done
    for ((round = 2; round <= ${KVM_POWER_LOSSES:-10}; round++)); do
        step "power loss $round"
        power_off "$primary"
        reaches "$secondary" kvm ALONE
        boot "$primary"
        paired kvm && verify kvm
    done

    step "with NORMAL_STOP=stop, a switchover shuts the guest down"
    edit kvm 's/value="save"/value="stop"/'
    switch_over kvm && verify kvm
    expect 'Power down' tail -n 3 "$work/$secondary/var/log/guest.log"
    edit kvm '/macro.*NORMAL_STOP/s/"stop"/"save"/'
    overlay_is_reported
}
