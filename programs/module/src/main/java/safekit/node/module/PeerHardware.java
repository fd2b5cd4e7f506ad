package safekit.node.module;

import static java.lang.System.Logger.Level.WARNING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import safekit.core.protocol.wire.ResourcesCodec;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.DurableFile;
import safekit.linux.net.Interfaces;
import safekit.linux.net.MacAddress;
import safekit.node.home.ModuleHome;
import safekit.node.module.report.Throttle;

/**
 * Sends this node's MAC addresses to the peer, and stores the peer's. A peer whose processes were
 * killed may still answer for a virtual IP address. During a failover, its MAC addresses identify
 * such answers, even on networks that cluster.xml does not name. They are sent as resources, which
 * all releases understand. Confined to the event loop.
 */
final class PeerHardware {
    /** The first part of these resources' names; a number follows. */
    static final String RESOURCE = "hardware.";

    private static final System.Logger LOG = System.getLogger(PeerHardware.class.getName());

    /** So many addresses fit into the text of one resource. */
    private static final int PER_RESOURCE = 10;

    private final Throttle readThrottle = new Throttle(Duration.ofSeconds(10));
    private final Throttle sendThrottle = new Throttle(Duration.ofSeconds(1));
    private final Path file;
    private final Consumer<Map<String, String>> sender;
    private final Map<String, String> known = new TreeMap<>();
    private volatile Map<String, String> own = Map.of();
    private volatile boolean reads;

    /** The text that the file should have. */
    private volatile String newest = "";

    private long incarnation;

    PeerHardware(ModuleHome home, Consumer<Map<String, String>> sender) {
        this.file = file(home);
        this.sender = sender;
    }

    /** Sends the peer this node's MAC addresses once a second. */
    void publish() {
        if (!reads && readThrottle.tryAcquire()) {
            reads = true;
            // On its own thread: this waits while somebody changes an interface.
            Threads.start("own hardware", this::read);
        }
        if (!own.isEmpty() && sendThrottle.tryAcquire()) {
            sender.accept(own);
        }
    }

    private void read() {
        try {
            own = resources(Interfaces.read());
        } catch (IOException e) {
            LOG.log(WARNING, "the hardware addresses of this node cannot be read: {0}", e);
        } finally {
            reads = false;
        }
    }

    /** The MAC addresses of the interfaces with an IP address; no others can have a VIP. */
    static Map<String, String> resources(Interfaces interfaces) {
        List<String> macs =
                interfaces.all().stream()
                        .filter(link -> link.ethernet() && !link.addresses().isEmpty())
                        .map(link -> link.mac().toString())
                        .distinct()
                        .toList();
        var resources = new TreeMap<String, String>();
        for (int at = 0; at < macs.size(); at += PER_RESOURCE) {
            int end = Math.min(macs.size(), at + PER_RESOURCE);
            resources.put(RESOURCE + at / PER_RESOURCE, String.join(" ", macs.subList(at, end)));
        }
        return resources;
    }

    /** Stores the peer's new addresses in a file, because a later process may need them. */
    void heard(ResourcesCodec.Told news) {
        var received = new TreeMap<>(news.resources());
        received.keySet().removeIf(name -> !name.startsWith(RESOURCE));
        if (received.isEmpty()) {
            return;
        }
        Map<String, String> before = new TreeMap<>(known);
        if (news.incarnation() != incarnation) {
            incarnation = news.incarnation();
            known.clear();
        }
        known.putAll(received);
        if (!known.equals(before)) {
            newest = String.join(" ", known.values()) + "\n";
            Threads.start("peer's hardware", this::store);
        }
    }

    private synchronized void store() {
        try {
            DurableFile.write(file, newest);
        } catch (IOException e) {
            LOG.log(WARNING, "{0} cannot be written: {1}", file, e);
        }
    }

    /** The MAC addresses that the peer sent last; none when it never did. */
    static List<MacAddress> stored(ModuleHome home) {
        var found = new ArrayList<MacAddress>();
        try {
            Path file = file(home);
            String text = Files.exists(file) ? Files.readString(file).strip() : "";
            for (String each : text.isEmpty() ? List.<String>of() : List.of(text.split(" ", -1))) {
                found.add(MacAddress.parse(each));
            }
        } catch (IOException | IllegalArgumentException damaged) {
            LOG.log(WARNING, "cannot read the saved MAC addresses of the peer: {0}", damaged);
        }
        return found;
    }

    private static Path file(ModuleHome home) {
        return home.userVar().resolve("peer.hardware");
    }
}
