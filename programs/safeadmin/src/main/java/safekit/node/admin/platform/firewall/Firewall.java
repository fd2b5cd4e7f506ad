package safekit.node.admin.platform.firewall;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.cluster.PeerSources;
import safekit.core.web.PortDemand;
import safekit.linux.concurrent.Deadline;
import safekit.linux.file.DurableFile;
import safekit.linux.process.Program;
import safekit.node.cluster.Cluster;
import safekit.node.home.Home;
import safekit.node.local.Reporter;
import safekit.node.web.PublicPages;

/**
 * Opens the ports that this node needs. It stores them in the files that the head of {@code
 * firewallcfg} describes, and runs that script. A failure is a warning and stops no command.
 *
 * <p>The rules are <em>automatic</em> if a firewall was active when the node was first set up, and
 * after {@code firewallcfg add}. After {@code firewallcfg open}, all ports are open to every
 * address instead. Otherwise the firewall is left alone, because an existing cluster's
 * administrator has written its rules.
 */
public record Firewall(Home home) {
    private static final System.Logger LOG = System.getLogger(Firewall.class.getName());
    private static final String TIMEOUT_SECONDS = "30";
    private static final String EVERYONE = "all addresses";
    private static final String NODES = "the cluster's nodes";

    /** Makes the rules automatic if a firewall is active. For a node that has no cluster yet. */
    public void adopt(Reporter reporter) {
        if (Files.exists(script())) {
            boolean _ = run(reporter::warn, "adopt");
        }
    }

    /** Lets any address reach this port until the invitation expires or is used. */
    public void openForInvitation(int port, Duration validity, Reporter reporter)
            throws IOException {
        adopt(reporter);
        if (isAutomatic()) {
            boolean _ = store("invitation", List.of(port + "/tcp"));
            var expiry = FileTime.from(Instant.now().plus(validity));
            Files.setLastModifiedTime(file("invitation"), expiry);
            if (run(reporter::warn, "restore")) {
                // Standard output is the invitation alone, which scripts read.
                report("invitation", EVERYONE + " while the code is valid", reporter::warn);
            }
        }
    }

    void closeExpiredInvitation() throws IOException {
        try {
            if (Files.getLastModifiedTime(file("invitation")).toInstant().isBefore(Instant.now())) {
                Files.delete(file("invitation"));
                boolean _ = run(Firewall::log, "restore");
            }
        } catch (NoSuchFileException none) {
            // There is no invitation, or it has just been used.
        }
    }

    /**
     * Admits the nodes of this cluster.
     *
     * @param cluster null if the node has left its cluster
     * @param modulesRun running modules still use the previous addresses, so those stay admitted
     *     until {@link #narrowTo}
     */
    public void follow(@Nullable Cluster cluster, boolean modulesRun, Reporter reporter)
            throws IOException {
        if (!isAutomatic()) {
            return;
        }
        var sources = new TreeSet<>(modulesRun ? lines("peers") : List.of());
        var ports = new TreeSet<>(modulesRun ? lines("cluster") : List.of());
        if (cluster != null) {
            sources.addAll(sources(cluster));
            ports.addAll(ports(cluster));
        }
        boolean newSources = store("peers", sources);
        boolean newPorts = store("cluster", ports);
        boolean invited = Files.deleteIfExists(file("invitation"));
        if ((newSources || newPorts || invited) && run(reporter::warn, "restore")) {
            report("cluster", admitted(), reporter::step);
        }
    }

    /** Whether the automatic rules admit an address or port that this cluster does not have. */
    public boolean admitsMoreThan(Cluster cluster) throws IOException {
        return isAutomatic()
                && !(sources(cluster).containsAll(lines("peers"))
                        && ports(cluster).containsAll(lines("cluster")));
    }

    /** Admits only this cluster. Unlike {@link #follow}, it leaves an invitation open. */
    public void narrowTo(Cluster cluster) throws IOException {
        if (admitsMoreThan(cluster)) {
            boolean _ = store("peers", new TreeSet<>(sources(cluster)));
            boolean _ = store("cluster", new TreeSet<>(ports(cluster)));
            boolean _ = run(Firewall::log, "restore");
        }
    }

    private static List<String> sources(Cluster cluster) {
        return PeerSources.of(cluster.config(), cluster.ownNode());
    }

    private static List<String> ports(Cluster cluster) {
        int port = cluster.config().port();
        // A module checker asks the public pages for the state of another node's module.
        return List.of(port + "/tcp", port + "/udp", PublicPages.PORT + "/tcp");
    }

    /** Opens the ports of the module's active configuration, and closes its other ones. */
    public void openModule(String module, Reporter reporter) {
        String name = "module." + module;
        try {
            List<String> before = lines(name);
            if (isManaged() && run(reporter::warn, "add", module) && !before.equals(lines(name))) {
                report(name, admitted(), reporter::step);
            }
        } catch (IOException e) {
            reporter.warn(failure(e.toString(), "add", module));
        }
    }

    /** Closes the ports of a module that no longer has an active configuration. */
    public void closeModule(String module, Reporter reporter) {
        if (isManaged()) {
            boolean _ = run(reporter::warn, "del", module);
        }
    }

    /**
     * @param port null if this node keeps no replica of the module
     */
    public void setReplicaPort(String module, @Nullable Integer port) throws IOException {
        setPort("replica." + module, port);
    }

    /**
     * @param port null if this node keeps no history of the module
     */
    public void setHistoryPort(String module, @Nullable Integer port) throws IOException {
        setPort("history." + module, port);
    }

    /**
     * @param port null while the web service is not set up
     */
    public void setWebPort(@Nullable Integer port) throws IOException {
        setPort("web", port);
    }

    /**
     * Admits every address to port 9010 if a module says so, or {@code firewallcfg add} has run.
     */
    public void setProbePort(PortDemand demand) throws IOException {
        boolean added = Files.exists(file("added")) || Files.exists(file("node"));
        boolean open = demand == PortDemand.DECLARED || (added && demand == PortDemand.POSSIBLE);
        setPort("probe", open ? PublicPages.PORT : null);
    }

    /**
     * Whether {@code firewallcfg add} of an earlier release admits more than this cluster needs.
     */
    public boolean isOpenFromEarlierRelease(Cluster cluster) {
        return Files.exists(file("node"))
                && !Files.exists(file("open"))
                && !sources(cluster).contains(PeerSources.ANY);
    }

    /** Makes those rules automatic. The web service's port and a probe's stay open. */
    public void limitTo(Cluster cluster) throws IOException, CommandFailed {
        boolean _ = store("peers", new TreeSet<>(sources(cluster)));
        boolean _ = store("cluster", new TreeSet<>(ports(cluster)));
        DurableFile.write(file("added"), "");
        Files.deleteIfExists(file("node"));
        var warnings = new ArrayList<String>();
        if (!run(warnings::add, "restore")) {
            throw new CommandFailed(Code.FAILED, String.join("; ", warnings));
        }
    }

    /** Reports what {@link #setWebPort} has opened. */
    public void reportWebPort(Reporter reporter) throws IOException {
        report("web", EVERYONE, reporter::step);
    }

    private void setPort(String name, @Nullable Integer port) throws IOException {
        if (isManaged() && store(name, port == null ? List.of() : List.of(port + "/tcp"))) {
            boolean _ = run(Firewall::log, "restore");
        }
    }

    private boolean isAutomatic() {
        return Files.exists(file("peers"));
    }

    private boolean isManaged() {
        return isAutomatic() || Files.exists(file("node"));
    }

    private String admitted() throws IOException {
        boolean limited = !Files.exists(file("node")) && !lines("peers").contains(PeerSources.ANY);
        return limited ? NODES : EVERYONE;
    }

    /** Says nothing if the script changes no firewall, as with native nftables rules. */
    private void report(String name, String admitted, Consumer<String> sink) throws IOException {
        List<String> ports = lines(name);
        for (String firewall : List.of("firewalld", "iptables")) {
            if (!ports.isEmpty() && Files.exists(file("." + firewall))) {
                sink.accept(
                        "Opened %s in %s for %s"
                                .formatted(String.join(", ", ports), firewall, admitted));
            }
        }
    }

    private List<String> lines(String name) throws IOException {
        try {
            return Files.readAllLines(file(name));
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    /** Returns whether the file has changed. */
    private boolean store(String name, Collection<String> lines) throws IOException {
        if (lines(name).equals(List.copyOf(lines))) {
            return false;
        }
        DurableFile.write(file(name), lines.isEmpty() ? "" : String.join("\n", lines) + "\n");
        return true;
    }

    /** Returns whether the script has succeeded. Anything that it prints is a warning. */
    boolean run(Consumer<String> warnings, String... words) {
        try {
            Program.Result result =
                    Program.of("timeout", "-s", "KILL", TIMEOUT_SECONDS, script().toString())
                            .arguments(List.of(words))
                            .environment(Map.of("SAFEVAR", home.var().toString()))
                            .mergeErrors()
                            .run(Deadline.UNLIMITED);
            String output = result.output().strip();
            if (result.succeeded()) {
                output.lines().forEach(warnings);
                return true;
            }
            warnings.accept(failure("exit code %d: %s".formatted(result.code(), output), words));
        } catch (IOException e) {
            warnings.accept(failure(e.toString(), words));
        }
        return false;
    }

    private String failure(String cause, String... words) {
        return "the firewall may not match SafeKit's ports (%s): run %s %s"
                .formatted(cause, script(), String.join(" ", words));
    }

    static void log(String text) {
        LOG.log(System.Logger.Level.WARNING, "firewall: {0}", text);
    }

    private Path script() {
        return home.bin().resolve("firewallcfg");
    }

    Path directory() {
        return home.var().resolve("firewall");
    }

    private Path file(String name) {
        return directory().resolve(name);
    }
}
