package safekit.core.imports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which systemd units of a server move into its container. */
public record ServerUnits(List<Unit> all) {
    /** These configure the network, in a way that also works in a container. */
    private static final Pattern OF_THE_NETWORK =
            Pattern.compile(
                    "networking|network|ifup.*|ifupdown.*|NetworkManager.*|systemd-(networkd|resolved).*|networkd-dispatcher"
                            + "|netplan.*|wicked.*|connman|dhcpcd.*|resolvconf.*|rdnssd");

    /** These manage hardware, disks, the clock, the kernel or a hypervisor. */
    private static final Pattern OF_THE_MACHINE =
            Pattern.compile(
                    "safeadmin|safewebserver|safenotif|safekit-.*|ModemManager|wpa_supplicant.*|lldpd|bluetooth"
                            + "|systemd-(timesyncd|time-wait-sync|udev|oomd|modules-load|binfmt|pstore|growfs|repart|zram).*"
                            + "|openvswitch.*|ovs.*|keepalived|corosync|pacemaker|pcsd|drbd.*"
                            + "|chrony.*|ntp(d|sec|date)?([-@].*)?|openntpd|hwclock.*|fake-hwclock.*"
                            + "|cloud-(init|config|final).*|(qemu-guest|spice-vd)agent.*|qemu-guest-agent|open-vm-tools|vmtoolsd|vgauthd?|hv[-_].*|hyperv.*"
                            + "|wa(linux)?agent.*|google-.*|(snap\\.)?amazon-ssm-agent.*|ec2-.*|droplet-agent|hc-net.*|xe-daemon|vboxadd.*|lxd-agent"
                            + "|lvm2-.*|dm-event|blk-availability|md(adm|check|monitor).*|multipath.*|iscsi.*|open-iscsi|nvme.*|zfs.*|zed|btrfs.*"
                            + "|smartd|smartmontools|udisks2|fstrim|e2scrub.*|xfs_scrub.*|quota.*|zram.*|dphys-swapfile|grub.*|kdump.*|kexec.*|dkms"
                            + "|irqbalance|tuned|thermald|acpid|cpufreq.*|cpupower|lm[-_]sensors|(open)?ipmi.*|mcelog|rasdaemon|microcode|fwupd.*"
                            + "|watchdog|wd_keepalive|haveged|rng.*|earlyoom|ksm.*|apcupsd|nut-.*|apparmor|auditd|audit-rules|kmod.*"
                            + "|(serial-|console-|container-)?getty.*|console-setup|keyboard-setup|plymouth.*|setvtrgb|gdm3?|lightdm|sddm"
                            + "|libvirt.*|virt[a-z]*d(-.*)?|nfs-(kernel-)?server|nfs-(mountd|idmapd|blkmap)|nfsdcld|proc-fs-nfsd|snapd.*|snap\\..*");

    /** A node that keeps its address may depend on one for its administrator or its peer. */
    private static final Pattern VPN_OR_ROUTER =
            Pattern.compile(
                    "frr|bird6?|wg-quick.*|openvpn(?!-server).*|tailscaled|zerotier-one|strongswan.*|ipsec|tinc.*|netbird");

    private static final Pattern NEEDED_EVERYWHERE =
            Pattern.compile(
                    "systemd-.*|dbus.*|sshd?([-@].*)?|user(-runtime-dir)?@.*|polkit|accounts-daemon|rsyslog|syslog.*|logrotate|uuidd"
                            + "|nftables|ip6?tables|netfilter-persistent|ufw|firewalld|ferm|shorewall6?|fail2ban|sssd.*|nscd|nslcd|winbind|rpcbind|rpc-.*"
                            + "|apt-daily.*|unattended-upgrades|packagekit|dnf-.*|dpkg-db-backup|man-db|[mp]locate.*|motd-news|sysstat.*|modprobe@.*"
                            + "|emergency|rescue|debug-shell|ldconfig|update-notifier.*|ua-.*|ubuntu-advantage|rhsm.*");

    /** Where a unit runs after the import. */
    public enum Fate {
        /** It stays on the machine, and is skipped in the copy. */
        MACHINE,
        /** The machine keeps it, and the copy runs it while that has its own network. */
        NETWORK,
        /** The machine keeps it, and the copy has it too. */
        BOTH,
        MOVES,
        /** It moves, and is enabled in the copy because no boot would start it. */
        MANUAL
    }

    /**
     * @param startsAtBoot false if only a request starts it
     * @param configuresNetwork whether it is done before the network counts as started
     */
    public record Unit(
            String name,
            Fate fate,
            boolean isActive,
            boolean startsAtBoot,
            boolean configuresNetwork) {}

    /** One unit in the output of {@code systemctl show}. */
    public record Properties(Map<String, String> values) {
        public static List<Properties> parse(List<String> lines) {
            var units = new ArrayList<Properties>();
            var values = new HashMap<String, String>();
            for (String line : Stream.concat(lines.stream(), Stream.of("")).toList()) {
                String[] pair = line.split("=", 2);
                if (pair.length == 2) {
                    values.put(pair[0], pair[1]);
                } else if (!values.isEmpty()) {
                    units.add(new Properties(Map.copyOf(values)));
                    values.clear();
                }
            }
            return units;
        }

        public String get(String name) {
            return values.getOrDefault(name, "");
        }

        public boolean isLoaded() {
            return get("LoadState").equals("loaded");
        }

        private boolean startsBefore(String target) {
            return lists("Before", target);
        }

        private boolean lists(String name, String unit) {
            return List.of(get(name).split(" ", -1)).contains(unit);
        }

        private Unit with(Fate fate) {
            return new Unit(
                    get("Id"),
                    fate,
                    get("ActiveState").equals("active"),
                    fate == Fate.MANUAL || !(get("WantedBy") + get("RequiredBy")).isEmpty(),
                    (startsBefore("network.target") || startsBefore("network-online.target"))
                            && !lists("After", "network.target")
                            && !get("Id").contains("wait-online"));
        }
    }

    static ServerUnits of(ServerFacts facts, ImportSettings settings, ServerNetwork network) {
        // The services of the modules that the machine runs stay with them.
        Set<String> named =
                Stream.concat(
                                Stream.of(settings.get("NODE_UNITS")),
                                facts.moduleElements("var")
                                        .filter(each ->
                                                each.value("name").matches("SERVICES|REPLACES"))
                                        .map(each -> each.value("value")))
                        .flatMap(list -> Stream.of(list.split("[,\\s]+", -1)))
                        .collect(Collectors.toSet());
        var units = new ArrayList<Unit>();
        for (Properties each : Properties.parse(facts.all("unit"))) {
            fate(each, named, network).map(each::with).ifPresent(units::add);
        }
        units.sort(Comparator.comparing(Unit::name));
        return new ServerUnits(units);
    }

    /** Empty for a unit that does not run, and that nothing starts. */
    private static Optional<Fate> fate(Properties unit, Set<String> named, ServerNetwork network) {
        ServerFacts facts = network.facts();
        Fate ofNetwork = network.isKept() ? Fate.NETWORK : Fate.MACHINE;
        String id = unit.get("Id");
        String base = id.replaceFirst("\\.[a-z]+$", "");
        if (!unit.isLoaded() || unit.get("Transient").equals("yes")) {
            return Optional.empty();
        }
        if (named.contains(id) || named.contains(base) || OF_THE_MACHINE.matcher(base).matches()) {
            return Optional.of(Fate.MACHINE);
        }
        if (OF_THE_NETWORK.matcher(base).matches()) {
            return Optional.of(ofNetwork);
        }
        boolean mayBeNeeded =
                facts.has("safekit") && (!network.isKept() || network.carriesCluster());
        if (mayBeNeeded && VPN_OR_ROUTER.matcher(base).matches()) {
            return Optional.of(Fate.MACHINE);
        }
        if (facts.all("linger").stream().anyMatch(uid -> id.equals("user@" + uid + ".service"))) {
            return Optional.of(Fate.MOVES);
        }
        if (NEEDED_EVERYWHERE.matcher(base).matches() || unit.startsBefore("network-pre.target")) {
            return Optional.of(Fate.BOTH);
        }
        if ((unit.startsBefore("network.target") || unit.startsBefore("network-online.target"))
                && !(network.isKept() && VPN_OR_ROUTER.matcher(base).matches())) {
            return Optional.of(ofNetwork);
        }
        if (unit.get("DefaultDependencies").equals("no")) {
            return Optional.of(Fate.BOTH);
        }
        if (!(unit.get("WantedBy") + unit.get("RequiredBy") + unit.get("TriggeredBy")).isEmpty()
                || unit.get("UnitFileState").equals("enabled")) {
            return Optional.of(Fate.MOVES);
        }
        if (unit.get("ActiveState").matches("inactive|failed")) {
            return Optional.empty();
        }
        boolean isManual =
                unit.get("UnitFileState").matches("disabled|generated")
                        && !unit.get("Type").equals("oneshot");
        return Optional.of(isManual ? Fate.MANUAL : Fate.MOVES);
    }

    public List<String> names(Fate... fates) {
        return with(fates).map(Unit::name).toList();
    }

    /** Those that run, as one text and without the usual suffix. */
    String running(Fate... fates) {
        return with(fates)
                .filter(Unit::isActive)
                .map(each -> each.name().replaceFirst("\\.service$", ""))
                .collect(Collectors.joining(" "));
    }

    private Stream<Unit> with(Fate... fates) {
        return all.stream().filter(each -> List.of(fates).contains(each.fate()));
    }
}
