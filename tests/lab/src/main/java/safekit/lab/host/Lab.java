package safekit.lab.host;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A laboratory on this machine: lans, hosts and a client, which exist as long as the JVM that made
 * them. When the JVM ends in order (also by Ctrl-C or SIGTERM), everything is removed. After kill
 * -9 the hosts die at once, and the next lab that is opened removes the rest. Needs root. Only one
 * thread at a time may use a lab.
 */
public final class Lab implements AutoCloseable {
    private static final AtomicInteger LABS = new AtomicInteger();
    private static final int CLIENT_NUMBER = 100;
    private static final long DISK_BYTES = 2L << 30;

    private final String name;
    private final Path directory;
    private final Path images;
    private final List<Lan> lans;
    private final Switch network;
    private final Path disk;
    private final long diskBytes;
    private final Map<String, LabHost> hosts = new LinkedHashMap<>();
    private final Thread atExit = new Thread(this::remove, "lab clean-up");
    private @Nullable ClientHost client;
    private boolean removed;
    private long memoryBytes;

    private Lab(@Nullable Path disk, long diskBytes, List<String> lanNames) {
        this.diskBytes = diskBytes;
        this.name = ProcessHandle.current().pid() + "-" + LABS.incrementAndGet();
        this.directory = Leftovers.claim(name);
        this.disk = disk == null ? directory.resolve("disk") : disk;
        Runtime.getRuntime().addShutdownHook(atExit);
        this.images = Images.in(directory);
        var made = new ArrayList<Lan>();
        lanNames.forEach(lan -> made.add(new Lan(lan, made.size())));
        this.lans = List.copyOf(made);
        this.network = new Switch(Leftovers.prefix(name) + "switch", lans);
    }

    /** Opens a lab with these lans; with `default` and `private` when none is named. */
    public static Lab open(String... lanNames) {
        return open(DISK_BYTES, lanNames);
    }

    /**
     * Opens a lab whose hosts have disks of this size. Only what is written takes room on the
     * machine.
     */
    public static Lab open(long diskBytes, String... lanNames) {
        removeLeftovers();
        List<String> lans =
                lanNames.length == 0 ? List.of("default", "private") : List.of(lanNames);
        return new Lab(null, diskBytes, lans);
    }

    /**
     * As {@link #open(long, String...)}, but the disks are mounted at this path, which is the same
     * in each lab: what is stored on a disk contains its own path.
     */
    public static Lab openAt(Path disk, long diskBytes, String... lanNames) {
        removeLeftovers();
        return new Lab(disk, diskBytes, List.of(lanNames));
    }

    /** Removes what labs of dead JVMs left; returns their names. */
    public static List<String> removeLeftovers() {
        return Leftovers.removeDead();
    }

    /** Limits the memory of each host that is made from now on, including its page cache. */
    public Lab limitMemory(long bytes) {
        memoryBytes = bytes;
        return this;
    }

    /** Makes a host, connects it to all lans and switches it on. */
    public LabHost host(String hostName) {
        return host(hostName, new DataDisk(images.resolve(hostName + ".img"), diskBytes));
    }

    /** As {@link #host(String)}, with a disk that {@link LabHost#storeDisk} has stored. */
    public LabHost host(String hostName, Path stored) {
        return host(hostName, DataDisk.restored(images.resolve(hostName + ".img"), stored));
    }

    private LabHost host(String hostName, DataDisk data) {
        int number = hosts.size() + 1;
        var identity =
                new LabHost.Identity(hostName, number, Leftovers.prefix(name) + hostName, disk);
        var host = new LabHost(identity, data, network, lans);
        hosts.put(hostName, host);
        if (memoryBytes > 0) {
            host.limitMemory(MemoryLimit.create(directory, identity.namespace(), memoryBytes));
        }
        host.powerOn();
        return host;
    }

    /** Makes the client host, which is on the first lan only. */
    public ClientHost client() {
        if (client == null) {
            var namespace = NetworkNamespace.create(Leftovers.prefix(name) + "client");
            network.plug(namespace, "client", CLIENT_NUMBER, lans.subList(0, 1));
            client = new ClientHost(namespace, lans.getFirst());
        }
        return client;
    }

    public List<LabHost> hosts() {
        return List.copyOf(hosts.values());
    }

    public List<Lan> lans() {
        return lans;
    }

    /** The name of this lab, which the names of all its parts contain after "sklab-". */
    public String name() {
        return name;
    }

    /**
     * Drops traffic from now on, in addition to what is dropped already; all given cuts begin at
     * once.
     */
    public void cut(List<Cut> cuts) {
        network.add(cuts);
    }

    /** As {@link #cut(List)}. */
    public void cut(Cut... cuts) {
        network.add(List.of(cuts));
    }

    /** Ends all cuts. Paused hosts stay paused. */
    public void heal() {
        network.heal();
    }

    /** Removes everything of this lab from the machine. */
    @Override
    public void close() {
        remove();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException shuttingDown) {
            // The hook runs now or has run: there is nothing left to do for it.
        }
    }

    private synchronized void remove() {
        if (!removed) {
            removed = true;
            try {
                hosts.values().forEach(LabHost::discard);
            } finally {
                Leftovers.remove(name);
            }
        }
    }
}
