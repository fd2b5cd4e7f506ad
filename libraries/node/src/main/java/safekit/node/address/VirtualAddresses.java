package safekit.node.address;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.config.HostAddress;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.AddressConfig;
import safekit.core.config.module.address.InterfaceConfig;
import safekit.core.config.module.address.VirtualIp;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.linux.clock.BootClock;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.linux.net.AddressProbe;
import safekit.linux.net.AddressWatch;
import safekit.linux.net.Announce;
import safekit.linux.net.Interface;
import safekit.linux.net.Interfaces;
import safekit.linux.net.MacAddress;
import safekit.linux.net.TcpConnections;
import safekit.linux.net.VirtualAddress;
import safekit.node.home.ModuleHome;

/**
 * The virtual addresses of a mirror (docs/manual/addresses.md). Before they are set, the network is
 * asked whether somebody has them. Then they are announced, and again as {@code arpreroute} says.
 * They are removed with their connections when {@code tcpreset} is on. Their names are looked up
 * before, because giving an address up must not wait for a name server.
 */
public final class VirtualAddresses implements Addresses {
    /**
     * How long this node asks whether another machine has an address: three questions, 40 ms apart.
     * The standard detection of address conflicts waits for seconds, because it is about a host
     * that was just switched on, behind a port that does not forward yet. Here the link has been up
     * all along, and another holder in the same network answers within about a millisecond. Clients
     * wait for the part of it that could not be done before the takeover.
     */
    private static final Duration PROBE = Duration.ofMillis(120);

    /** How long the probe goes on when an expected takeover does not come. */
    private static final Duration EXPECTED_WITHIN = Duration.ofSeconds(5);

    private static final int FIRST_ANNOUNCEMENTS = 3;
    private static final Duration ANNOUNCE_INTERVAL = Duration.ofMillis(300);

    private final VirtualIp vip;
    private final Names names;
    private final Consumer<LogLine> log;
    private final AddressWatch watch;
    private volatile Map<String, InetAddress> resolved;
    private List<Thread> announcers = List.of();
    private List<Planned> taken = List.of();
    private volatile @Nullable AddressGuard guard;
    private volatile Lease lease = Lease.UNLIMITED;

    /** Finds the addresses for the names of virtual addresses. */
    @FunctionalInterface
    public interface Names {
        /** The addresses by name. This may ask a name server. */
        Map<String, InetAddress> resolve() throws IOException;
    }

    /**
     * Prepares the addresses without setting them, and never looks a name up.
     *
     * @param resolved addresses by name. {@link #drop} leaves alone what is missing here
     */
    VirtualAddresses(VirtualIp vip, Map<String, InetAddress> resolved, Consumer<LogLine> log) {
        this(vip, resolved, () -> resolved, List::of, log);
    }

    /**
     * Prepares the addresses of a module that runs, without setting them.
     *
     * @param names is asked again when addresses are taken and some of them are not known
     * @param peerMacs their answers for a virtual address do not count. It must not use the
     *     network, because clients are waiting for the failover
     */
    public VirtualAddresses(
            VirtualIp vip,
            Map<String, InetAddress> resolved,
            Names names,
            Supplier<List<MacAddress>> peerMacs,
            Consumer<LogLine> log) {
        this.vip = vip;
        this.resolved = Map.copyOf(resolved);
        this.names = names;
        this.log = log;
        watch = new AddressWatch(this::targets, peerMacs, PROBE, EXPECTED_WITHIN);
    }

    /**
     * Removes the virtual IP addresses of this configuration, if there is one. No process of the
     * module may run or start meanwhile.
     */
    public static void removeAll(ModuleHome module, @Nullable ModuleConfig config)
            throws IOException {
        VirtualIp vip = config == null ? null : config.vip();
        if (vip != null) {
            left(module, vip, _ -> {}).drop();
        }
    }

    /**
     * The addresses that an ended process may have left, with the names resolved as it stored them.
     */
    public static VirtualAddresses left(ModuleHome home, VirtualIp vip, Consumer<LogLine> log)
            throws IOException {
        var resolved = new HashMap<>(ResolvedAddresses.stored(home, vip));
        resolved.values().removeAll(new LeavingAddresses(home.home()).all());
        return new VirtualAddresses(vip, resolved, log);
    }

    /**
     * Sets the virtual addresses of a stopped module, unless somebody has them, for example the
     * other node. They are announced once. {@link #left} gives an object that removes them.
     */
    public static void byHand(ModuleHome home, VirtualIp vip, Consumer<LogLine> log)
            throws IOException {
        var resolved = ResolvedAddresses.resolve(home, vip);
        var addresses = new VirtualAddresses(vip, resolved, log);
        addresses.set(addresses.probed(), Duration.ZERO);
    }

    /** A virtual address, and the configured interface that sets the pace of its announcements. */
    private record Planned(VirtualAddress address, InterfaceConfig pace) {}

    @Override
    public List<InetAddress> all() {
        return ResolvedAddresses.addresses(vip).stream()
                .map(each -> resolved.get(each.host()))
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public void expect() {
        watch.start();
    }

    @Override
    public void claim() throws IOException {
        List<Planned> all = probed();
        Duration lifetime = lease.lifetime();
        try {
            set(all, lifetime);
        } catch (IOException refused) { // All or none: a part of the clients would find nobody.
            drop();
            throw refused;
        }
        endGuard();
        announcing(all, false);
        guard =
                new AddressGuard(
                        all.stream().map(Planned::address).toList(), lifetime, () -> lease, log);
    }

    @Override
    public void lease(Lease latest) {
        lease = latest;
    }

    @Override
    public void report(BiConsumer<String, String> resources) {
        AddressGuard now = guard;
        resources.accept("vip.assigned", now != null && now.areAssigned() ? "yes" : "no");
    }

    @Override
    public boolean restores() {
        AddressGuard now = guard;
        return now != null && !now.isFailing();
    }

    /**
     * Begins to announce these addresses.
     *
     * @param now false when they have just been announced
     */
    private synchronized void announcing(List<Planned> all, boolean now) {
        stopAnnouncers();
        taken = all;
        announcers =
                all.stream()
                        .map(each -> Threads.start("arpreroute", () -> keepAnnouncing(each, now)))
                        .toList();
    }

    @Override
    public synchronized void announceAgain() {
        announcing(taken, true);
    }

    private void set(List<Planned> all, Duration lifetime) throws IOException {
        for (Planned each : all) {
            each.address().setFor(lifetime);
            announce(each.address());
            log.accept(Message.VIRTUAL_IP_SET.line(each.address().address().getHostAddress()));
        }
    }

    @Override
    public void drop() throws IOException {
        watch.stop();
        endGuard();
        stopAnnouncers();
        Interfaces interfaces = Interfaces.read();
        IOException failed = null;
        for (HostAddress virtual : ResolvedAddresses.addresses(vip)) {
            InetAddress address = resolved.get(virtual.host());
            var owner = address == null ? null : interfaces.owning(address);
            if (address != null && owner != null) {
                try {
                    if (vip.tcpReset()) {
                        reset(address);
                    }
                    VirtualAddress.removeFrom(owner, address);
                } catch (IOException e) { // The others must go all the same.
                    failed = e;
                }
            }
        }
        if (failed != null) {
            throw failed;
        }
    }

    /**
     * Resets the connections of an address. When that fails, the clients notice the loss later, and
     * the address is removed all the same.
     */
    private void reset(InetAddress address) {
        try {
            TcpConnections.reset(address);
        } catch (IOException e) {
            String what = "connections of " + address.getHostAddress() + " are not reset: ";
            log.accept(Message.PRINT_EVENT.line(what + e.getMessage()).from("vipd"));
        }
    }

    /** Finds the interfaces for the addresses, and checks that nobody else has one of them. */
    private List<Planned> probed() throws IOException {
        if (!ResolvedAddresses.addresses(vip).stream()
                .allMatch(each -> resolved.containsKey(each.host()))) {
            resolved = Map.copyOf(names.resolve());
        }
        Interfaces interfaces = Interfaces.read();
        List<Planned> all = planned(interfaces);
        if (watch.check(targets(all, interfaces))
                instanceof AddressProbe.Taken(var address, var by)) {
            throw new IOException("%s is in use by %s".formatted(address.getHostAddress(), by));
        }
        return all;
    }

    private List<AddressProbe.Target> targets() throws IOException {
        Interfaces interfaces = Interfaces.read();
        return targets(planned(interfaces), interfaces);
    }

    /** The addresses to probe for: those on Ethernet that this node does not have already. */
    private static List<AddressProbe.Target> targets(List<Planned> all, Interfaces interfaces)
            throws IOException {
        var targets = new ArrayList<AddressProbe.Target>();
        for (Planned each : all) {
            VirtualAddress virtual = each.address();
            boolean present = interfaces.owning(virtual.address()) != null;
            if (!present && interfaces.required(virtual.interfaceName()).ethernet()) {
                targets.add(new AddressProbe.Target(virtual.interfaceName(), virtual.address()));
            }
        }
        return targets;
    }

    private List<Planned> planned(Interfaces interfaces) throws IOException {
        var all = new ArrayList<Planned>();
        for (InterfaceConfig group : vip.interfaces()) {
            for (var virtual : group.addresses()) {
                String host = virtual.address().host();
                InetAddress address = resolved.get(host);
                if (address == null) {
                    throw new IOException("cannot resolve the host name " + host);
                }
                var link =
                        group.name().isEmpty()
                                ? interfaces.containing(address)
                                : interfaces.required(group.name());
                if (link == null) {
                    throw new IOException(
                            "no interface of this node is in the network of "
                                    + address.getHostAddress());
                }
                int prefix =
                        virtual.netmaskLength() > 0
                                ? virtual.netmaskLength()
                                : link.prefixLengthFor(address);
                boolean source = virtual.where() == AddressConfig.Where.ONE_SIDE;
                all.add(
                        new Planned(
                                new VirtualAddress(link.name(), address, prefix, source), group));
            }
        }
        return all;
    }

    static void announce(VirtualAddress address) throws IOException {
        Interface link = Interfaces.read().required(address.interfaceName());
        if (link.ethernet()) {
            Announce.once(link, address.address());
        }
    }

    private void keepAnnouncing(Planned planned, boolean now) throws InterruptedException {
        if (now) {
            repeat(planned);
        }
        long begin = System.nanoTime();
        Iterator<Duration> times = announcements(planned.pace()).iterator();
        while (times.hasNext()) {
            Poll.sleep(times.next().minusNanos(System.nanoTime() - begin));
            repeat(planned);
        }
    }

    /** When announcements are repeated: twice within a second, then per {@code arpreroute}. */
    static Stream<Duration> announcements(InterfaceConfig pace) {
        long repeated = pace.arpReroute() ? pace.arpElapse().dividedBy(pace.arpInterval()) : 0;
        return Stream.concat(
                LongStream.range(1, FIRST_ANNOUNCEMENTS).mapToObj(ANNOUNCE_INTERVAL::multipliedBy),
                LongStream.rangeClosed(1, repeated).mapToObj(pace.arpInterval()::multipliedBy));
    }

    /** Announces an address again. A failure is like a lost packet; the address stays. */
    private void repeat(Planned planned) {
        if (!lease.holds(BootClock.nanos())) {
            return; // The peer may have taken over during a pause.
        }
        try {
            announce(planned.address());
        } catch (IOException lost) {
            return;
        }
    }

    /** Ends the guard before the addresses are removed, because it would put them back. */
    private void endGuard() {
        AddressGuard now = guard;
        if (now != null) {
            now.close();
            guard = null;
        }
    }

    private synchronized void stopAnnouncers() {
        taken = List.of();
        announcers.forEach(Thread::interrupt);
        announcers = List.of();
    }
}
