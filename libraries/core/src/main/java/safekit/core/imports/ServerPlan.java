package safekit.core.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import safekit.core.imports.ServerSurvey.Address;
import safekit.core.imports.ServerUnits.Fate;

/** The plan of server.safe. */
public final class ServerPlan {
    /** The first version of systemd that runs with cgroups of version 2. */
    private static final int OLDEST_SYSTEMD = 233;

    private static final int MAX_SNAPS = 10;
    private static final Pattern SYSTEMD = Pattern.compile("systemd (\\d{1,6}).*");
    private static final Pattern KERNEL_SETTING =
            Pattern.compile("\\s*((?:vm|fs|kernel\\.(?:shm|sem|msg))[a-z_.-]*)\\s*=.*");
    private static final Pattern BROADCAST_PORT = Pattern.compile(".*:(67|547|5353|137)");
    private static final Pattern CONFIGURES_MACHINE =
            Pattern.compile("[^#]*\\b(ip|ifconfig|route|iptables|mount|modprobe)\\b.*");

    private final ServerSurvey survey;
    private final ServerFacts facts;
    private final ServerUnits units;
    private final List<Address> addresses;
    private final ImportSettings settings;
    private final String source;
    private final List<String> lines = new ArrayList<>();

    private ServerPlan(ServerSurvey survey, ImportSettings settings, String source) {
        this.survey = survey;
        this.settings = settings;
        this.source = source;
        facts = survey.facts();
        units = survey.units(settings);
        addresses = survey.addresses(settings.virtualIp());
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
        plan.describeStays();
        int heading = plan.lines.size();
        plan.describeNetwork();
        plan.listItem(
                "Warning: these programs run outside any unit, and are ended as in a reboot: %s. Give a systemd unit to each one that no boot would start.",
                daemons.stream().sorted());
        plan.describeLimits();
        if (plan.lines.size() > heading) {
            plan.lines.add(heading, "What is different in a container:");
        }
        plan.lines.add(
                source
                        + " keeps running during the copy. Clients wait for the last differences and one boot.");
        return new ImportPlan(plan.lines, plan.objections(destination));
    }

    private List<String> objections(Destination destination) {
        var objections = new ArrayList<>(destination.objections(settings, survey.total()));
        if (settings.isRemote() && !facts.has("rsync")) {
            objections.add(
                    "rsync is not installed on %s. Install the package rsync there"
                            .formatted(source));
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
                    "the systemd %s of %s needs cgroups of version 1. Use kvm.safe, or upgrade it first"
                            .formatted(version, source));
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
        for (String file : facts.all("firewall-hook")) {
            objections.add(
                    "%s loads firewall rules when the network starts. That does not happen in a container, so hidden ports would be open. Load the rules with a unit instead, such as nftables.service or netfilter-persistent.service"
                            .formatted(file));
        }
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
                "its host name %s, its accounts, packages, SSH keys, firewall rules and cron jobs"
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
            if (addresses.stream().anyMatch(each -> each.address().equals(settings.virtualIp()))) {
                item(
                        "Keep %s from starting again, because it would claim the address %s"
                                .formatted(source, settings.virtualIp()));
            }
            return;
        }
        item("SafeKit, and the data and services of its other modules");
        item(
                source
                        + " keeps sshd, its network, its updates and its old files. The units that move, cron too, no longer start on it");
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
                        || addresses.stream().anyMatch(each -> each.address().equals(words[1])));
    }

    private void describeNetwork() {
        String virtualIp = settings.virtualIp();
        String former =
                ServerSurvey.joined(
                        addresses.stream()
                                .filter(each -> !each.address().equals(virtualIp))
                                .toList());
        if (!former.isEmpty()) {
            item(
                    "Clients reach it only at %s, no longer at %s. Its settings can go on naming those addresses."
                            .formatted(virtualIp, former));
        }
        if (addresses.stream().map(Address::interfaceName).distinct().count() > 1) {
            item(
                    "It has several networks now, but will connect to all of them from %s, so they need a route to that address."
                            .formatted(virtualIp));
        }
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
                "It cannot change the kernel's settings, so set those that it needs on each node: %s.",
                matches("sysctl", KERNEL_SETTING).sorted());
        listItem(
                "It receives no broadcast or multicast, which the UDP ports %s are used for.",
                matches("udp", BROADCAST_PORT).map(Integer::valueOf).sorted().map(String::valueOf));
        if (matches("rc.local", CONFIGURES_MACHINE).findAny().isPresent()) {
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
