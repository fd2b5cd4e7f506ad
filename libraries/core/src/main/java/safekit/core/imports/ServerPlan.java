package safekit.core.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import safekit.core.config.module.address.LocalAddress;
import safekit.core.imports.ServerUnits.Fate;

/** The plan of server.safe. */
public final class ServerPlan {
    /** The first version that runs with cgroups of version 2, and has {@code --collect}. */
    private static final int OLDEST_SYSTEMD = 236;

    private static final int MAX_SNAPS = 10;
    private static final Pattern SYSTEMD = Pattern.compile("systemd (\\d{1,6}).*");
    private static final Pattern BROADCAST_PORT = Pattern.compile(".*:(67|547|5353|137)");
    private static final Pattern CONFIGURES_MACHINE =
            Pattern.compile("[^#]*\\b(ip|ifconfig|route|iptables|mount|modprobe)\\b.*");

    private final ServerSurvey survey;
    private final ServerFacts facts;
    private final ServerUnits units;
    private final ServerNetwork network;
    private final ImportSettings settings;
    private final String source;
    private final List<String> lines = new ArrayList<>();

    private ServerPlan(ServerSurvey survey, ImportSettings settings, String source) {
        this.survey = survey;
        this.settings = settings;
        this.source = source;
        facts = survey.facts();
        units = survey.units(settings);
        network = survey.network(settings);
    }

    /**
     * @param source its name for the administrator
     * @param daemons the names of the programs that run outside any unit
     */
    public static ImportPlan of(
            ServerSurvey survey,
            ImportSettings settings,
            Destination destination,
            String source,
            List<String> daemons) {
        var plan = new ServerPlan(survey, settings, source);
        plan.describeMoves();
        plan.describeOwnNetwork();
        plan.describeStays();
        int heading = plan.lines.size();
        plan.describePrivileges();
        plan.describeTranslation();
        plan.listItem(
                "Warning: these programs run outside any unit, and are ended as in a reboot: %s. Give a systemd unit to each one that no boot would start.",
                daemons.stream().sorted());
        plan.describeLimits();
        if (plan.lines.size() > heading) {
            plan.lines.add(heading, "What is different in a container:");
        }
        plan.lines.add(
                source
                        + " keeps running while its copy is made, booted in isolation and compared with it. Clients then wait for the last differences and one boot.");
        return new ImportPlan(plan.lines, plan.objections(destination));
    }

    private List<String> objections(Destination destination) {
        var objections = new ArrayList<>(destination.objections(settings, survey.total()));
        if (settings.isRemote() && !facts.has("rsync")) {
            objections.add(
                    "rsync is not installed on %s. Install the package rsync there"
                            .formatted(source));
        }
        if (facts.first("rsync").matches(".* version v?([12]\\.|3\\.0\\.|3\\.1\\.[0-2]\\b).*")) {
            objections.add("the rsync of %s is older than 3.1.3. Upgrade it".formatted(source));
        }
        if (!facts.first("architecture").equals(destination.architecture())) {
            objections.add(
                    "%s has the architecture %s, but the nodes have %s"
                            .formatted(
                                    source,
                                    facts.first("architecture"),
                                    destination.architecture()));
        }
        String version = matches("systemd", SYSTEMD).findFirst().orElse("0");
        if (Integer.parseInt(version) < OLDEST_SYSTEMD) {
            objections.add(
                    "the systemd %s of %s is older than %d. Use kvm.safe, or upgrade it first"
                            .formatted(version, source, OLDEST_SYSTEMD));
        }
        if (facts.has("moved")) {
            objections.add(
                    "the services of %s have already moved into the module %s. To copy another machine, add --set FROM=HOST"
                            .formatted(source, String.join(" ", facts.all("moved"))));
        }
        if (settings.isRemote() && facts.first("safeadmin").equals("active")) {
            objections.add(
                    source
                            + " runs SafeKit, and would be powered off. Run init on that node, without FROM");
        }
        objections.addAll(network.objections(source));
        objections.addAll(survey.objections());
        return objections;
    }

    private void describeMoves() {
        lines.add(
                "What moves from %s (%s) into an image of %s in %s:"
                        .formatted(
                                source,
                                facts.first("distribution"),
                                settings.size(),
                                settings.directory()));
        survey.volumes()
                .forEach((path, amount) ->
                        item(
                                "%s: %s in %d files"
                                        .formatted(
                                                path,
                                                Amount.describe(amount.bytes()),
                                                amount.files())));
        item(
                "its host name %s, its accounts, packages, SSH keys, firewall rules, mount points and cron jobs"
                        .formatted(facts.first("name")));
        listItem("these units: %s", Stream.of(units.running(Fate.MOVES, Fate.MANUAL)));
        listItem(
                "these are enabled in the copy, so that they start after a failover: %s",
                Stream.of(units.running(Fate.MANUAL)));
        survey.files()
                .network()
                .forEach((path, type) ->
                        item(
                                "%s (%s) is not copied. The server mounts it if its /etc/fstab or a unit says so"
                                        .formatted(path, type)));
    }

    private void describeStays() {
        lines.add("What stays behind:");
        item("the kernel, and these units of the machine: " + units.running(Fate.MACHINE));
        listItem(
                "Warning: the files in %s",
                Stream.concat(survey.files().skipped().stream(), settings.excluded().stream()));
        if (settings.isRemote()) {
            item(
                    source
                            + " is powered off, and keeps its old files. The units that move, cron too, no longer start on it");
            if (network.hasVirtualIp()) {
                item(
                        "Keep %s from starting again, because it would claim the address %s"
                                .formatted(source, settings.virtualIp()));
            }
            return;
        }
        item("SafeKit, and the data and services of its other modules");
        item(
                source
                        + " keeps sshd, its updates and its old files. The units that move, cron too, no longer start on it");
        if (survey.resolver().stream().anyMatch(this::namesItself)) {
            item(
                    "Warning: %s resolves names through itself. If that service moves, add another nameserver to its /etc/resolv.conf"
                            .formatted(source));
        }
    }

    private boolean namesItself(String resolver) {
        String[] words = resolver.split(" ", -1);
        return words[0].equals("nameserver")
                && (words[1].matches("127\\..*|::1")
                        || (!network.hasVirtualIp()
                                && network.addresses().stream()
                                        .anyMatch(each ->
                                                each.address().toString().equals(words[1]))));
    }

    private void describeOwnNetwork() {
        if (network.isKept()) {
            network.byInterface().forEach(this::describeInterface);
            if (settings.isRemote() && settings.get("MAC").isEmpty()) {
                item(
                        "its MAC address, if the switch admits that. Each node tests it with frames from a second address. If your switch disables a port for that, give --set MAC=node");
            }
        }
        if (network.moves().isEmpty()) {
            return;
        }
        lines.add("What changes on this node:");
        for (ServerNetwork.Move each : network.moves()) {
            item(
                    "It gets the address %s at once, and gives up %s in the cutover."
                            .formatted(each.next(), each.old().address()));
        }
        listItem("The cutover changes that in %s.", network.files().stream());
        item(
                "It gets new SSH host keys then. Unless it has other modules, its host name becomes %s."
                        .formatted(nodeName(facts.first("name"))));
        item(
                "A login at the old address ends in the cutover, and init continues without it. To watch it, log in at the new one.");
    }

    /** The host name of a node whose server keeps this one. */
    public static String nodeName(String server) {
        return server.replaceFirst("^[^.]*", "$0-node");
    }

    private void describeInterface(String name, List<LocalAddress> addresses) {
        String text =
                network.connects(name)
                        ? "its interface %s with %s"
                        : "Warning: its interface %s is not connected, because the node keeps %s. To move that too, add an unused address of that network to NODE_IP";
        item(text.formatted(name, ServerNetwork.joined(addresses)));
    }

    private void describePrivileges() {
        String reasons = String.join("; ", survey.needs().privileges());
        if (settings.isPrivileged()) {
            item(
                    "Warning: it is privileged%s. Its root is root on the nodes, and its accounts share their ids with those of the nodes."
                            .formatted(reasons.isEmpty() ? "" : ", because " + reasons));
        } else if (reasons.isEmpty()) {
            item("It is unprivileged, so its root has no power over the nodes.");
        } else {
            item("Warning: it is unprivileged, although " + reasons + ".");
        }
    }

    private void describeTranslation() {
        if (network.isKept()) {
            return;
        }
        String virtualIp = settings.virtualIp();
        String former =
                ServerNetwork.joined(
                        network.addresses().stream()
                                .filter(each -> !each.address().equals(network.virtualIp()))
                                .toList());
        if (!former.isEmpty()) {
            item(
                    "Clients reach it only at %s, no longer at %s. Its settings can go on naming those addresses."
                            .formatted(virtualIp, former));
        }
        if (network.byInterface().size() > 1) {
            item(
                    "It has several networks now, but will connect to all of them from %s, so they need a route to that address."
                            .formatted(virtualIp));
        }
        listItem(
                "It receives no broadcast or multicast, which the UDP ports %s are used for.",
                matches("udp", BROADCAST_PORT).map(Integer::valueOf).sorted().map(String::valueOf));
    }

    private void describeLimits() {
        if (facts.first("selinux").equals("1")) {
            item("SELinux no longer confines its services.");
        }
        if (facts.has("apparmor")) {
            item("AppArmor no longer confines its services.");
        }
        if (facts.all("nfsd").stream().anyMatch(threads -> !threads.equals("0"))) {
            item("The kernel's NFS server cannot move. Use nfs.safe for it.");
        }
        if (facts.has("qemu")) {
            item("Its virtual machines cannot move. Use kvm.safe for them.");
        }
        listItem("Snaps cannot run: %s.", facts.all("snap").stream().limit(MAX_SNAPS));
        listItem(
                "It cannot load kernel modules, so install these on each node: %s.",
                facts.all("dkms").stream());
        listItem(
                "The primary raises these settings of its kernel for it: %s.",
                Stream.of(settings.get("KERNEL_SETTINGS")));
        listItem(
                "It cannot change these settings of the kernel, so set those that it needs on each node: %s.",
                survey.needs().otherSettings().stream());
        if (survey.volumes().size() > 1) {
            item("Its file systems share the space of the image.");
        }
        listItem("The quotas of %s no longer apply.", facts.all("quota").stream());
        if (facts.first("rsync").matches(".* version v?3\\.[1-4]\\..*")) {
            item(
                    "Warning: unless its vendor has fixed CVE-2026-53797 and 53801, this rsync lets the server's accounts read root's files during the copy. Version 3.5.0 does not.");
        }
        if (!network.isKept() && matches("rc.local", CONFIGURES_MACHINE).findAny().isPresent()) {
            item(
                    "/etc/rc.local moves, but seems to configure the machine. Put those lines into a unit that NODE_UNITS names.");
        }
    }

    /** The first group of the pattern in each line that it matches. */
    private Stream<String> matches(String kind, Pattern pattern) {
        return facts.all(kind).stream()
                .map(pattern::matcher)
                .filter(Matcher::matches)
                .map(found -> found.group(1));
    }

    private void item(String text) {
        lines.add("  - " + text);
    }

    /** Adds nothing if there are no words for the text's {@code %s}. */
    private void listItem(String text, Stream<String> words) {
        String list = String.join(" ", words.map(String::strip).distinct().toList());
        if (!list.isEmpty()) {
            item(text.replace("%s", list));
        }
    }
}
