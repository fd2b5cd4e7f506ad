package safekit.linux.net;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import safekit.linux.sys.Errno;
import safekit.linux.sys.ProcFile;

/**
 * A virtual address on an interface. Setting or removing it twice does no harm.
 *
 * <p>What we set is recognisable: {@link #MARK} as the address protocol (kernels from 5.18 on) and,
 * for IPv4 where the interface's name leaves room, a label that ends with {@link #LABEL_SUFFIX}. So
 * {@link InterfaceAddress#ours} recognizes what a crash left. Duplicate detection of the kernel is
 * off, because an IPv6 address would be mute for more than a second; use {@link AddressProbe}
 * before.
 *
 * @param interfaceName where it is set
 * @param address IPv4 or IPv6
 * @param prefixLength the interface's own for an address in its network
 * @param source whether connections that this host opens leave with this address, as {@code
 *     where="one_side"} asks
 */
public record VirtualAddress(
        String interfaceName, InetAddress address, int prefixLength, boolean source) {
    /** Marks the addresses and routes that we set. */
    public static final int MARK = 0x5A;

    /** The suffix of the label of each IPv4 address that we set. */
    public static final String LABEL_SUFFIX = ":safe";

    private static final Path SETTINGS = Path.of("/proc/sys/net/ipv4/conf");
    private static final int NEW_ADDRESS = 20;
    private static final int DELETE_ADDRESS = 21;
    private static final int REMOTE = 1;
    private static final int LOCAL = 2;
    private static final int LABEL = 3;
    private static final int BROADCAST = 4;
    private static final int CACHE_INFO = 6;
    private static final int FLAGS = 8;
    private static final int PROTOCOL = 11;

    private static final int LONGEST_LABEL = 15;
    private static final int NO_DUPLICATE_DETECTION = 0x02;
    private static final int NO_PREFIX_ROUTE = 0x200;
    private static final int FOR_EVER = -1;
    private static final int FAMILY_4 = 2;
    private static final int FAMILY_6 = 10;

    public VirtualAddress {
        int longest = 8 * address.getAddress().length;
        if (prefixLength < 1 || prefixLength > longest) {
            throw new IllegalArgumentException(
                    "the prefix of %s is 1 to %s, found %s"
                            .formatted(address.getHostAddress(), longest, prefixLength));
        }
    }

    /** Removes the address from the interface, whatever its prefix is. */
    public static void removeFrom(Interface link, InetAddress address) throws IOException {
        for (InterfaceAddress own : link.addresses()) {
            if (own.address().equals(address)) {
                new VirtualAddress(link.name(), address, own.prefixLength(), false).remove();
            }
        }
    }

    /**
     * Makes the host's own IPv4 address the source of its connections again, wherever it was added
     * after one of these addresses. A missing address stays missing, and the others keep their
     * connections and routes.
     *
     * <p>A /32 prefix would keep the own address primary, but the host's connections to the virtual
     * address would then come from that address, which access lists do not expect.
     *
     * @param lifetime see {@link #setFor(Duration)}
     * @return the addresses that were moved
     */
    public static List<InetAddress> moveBehindOwn(
            Interfaces interfaces, List<InetAddress> addresses, Duration lifetime)
            throws IOException {
        var moved = new ArrayList<InetAddress>();
        for (Interface link : interfaces.all()) {
            List<InterfaceAddress> present =
                    link.addresses().stream()
                            .filter(each -> family(each.address()) == FAMILY_4)
                            .filter(each -> addresses.contains(each.address()))
                            .toList();
            // All of them, because moving one can bring the next one to the front.
            if (present.stream().anyMatch(each -> link.displacesOwn(each, addresses))) {
                for (InterfaceAddress each : present) {
                    new VirtualAddress(link.name(), each.address(), each.prefixLength(), false)
                            .moveToEnd(lifetime);
                    moved.add(each.address());
                }
            }
        }
        return moved;
    }

    /**
     * The kernel can only reorder addresses by removing and adding them. The same address with
     * another prefix length bridges the gap, so that no packet is refused.
     */
    private void moveToEnd(Duration lifetime) throws IOException {
        Interface link = Interfaces.read().required(interfaceName);
        if (!keepOthers(link)) {
            throw new IOException(
                    ("%s cannot become a secondary address, because promote_secondaries is off and"
                                    + " read-only. Set net.ipv4.conf.all.promote_secondaries=1")
                            .formatted(this));
        }
        var bridge =
                new VirtualAddress(interfaceName, address, prefixLength == 32 ? 31 : 32, false);
        try (var netlink = Netlink.route()) {
            bridge.add(
                    netlink, link, bridge.attributes(link, lifetime).put(FLAGS, NO_PREFIX_ROUTE));
            delete(netlink, link);
            add(netlink, link, attributes(link, lifetime));
            bridge.delete(netlink, link);
        }
    }

    private boolean add(Netlink netlink, Interface link, NetlinkAttributes attributes)
            throws IOException {
        int flags = Netlink.CREATE | Netlink.EXCLUSIVE;
        ByteBuffer body = body(link, attributes);
        return netlink.change("set " + this, NEW_ADDRESS, flags, body, Errno.EEXIST);
    }

    private boolean delete(Netlink netlink, Interface link) throws IOException {
        // Without REMOTE, the kernel would ignore the prefix length of an IPv4 address.
        byte[] bytes = address.getAddress();
        ByteBuffer body = body(link, new NetlinkAttributes().put(LOCAL, bytes).put(REMOTE, bytes));
        return netlink.change("remove " + this, DELETE_ADDRESS, 0, body, Errno.EADDRNOTAVAIL);
    }

    static int family(InetAddress address) {
        return address instanceof Inet6Address ? FAMILY_6 : FAMILY_4;
    }

    /**
     * Sets the address, and its source routes when {@code source}. Setting it again restores what
     * somebody removed.
     *
     * @return whether the address was not there before
     */
    public boolean set() throws IOException {
        return setFor(Duration.ZERO);
    }

    /**
     * As {@link #set()}, but the kernel removes a new address unless it is renewed in time.
     *
     * @param lifetime whole seconds; zero for an address that never expires
     */
    public boolean setFor(Duration lifetime) throws IOException {
        Interface link = Interfaces.read().required(interfaceName);
        boolean added;
        try (var netlink = Netlink.route()) {
            added = add(netlink, link, attributes(link, lifetime));
        }
        if (source) {
            SourceRoutes.prefer(link, address);
        }
        return added;
    }

    /**
     * Gives the address a new lifetime, which begins now. Its connections and routes are not
     * affected. A missing address stays missing.
     *
     * @param lifetime see {@link #setFor(Duration)}
     */
    public void renew(Interfaces interfaces, Duration lifetime) throws IOException {
        for (Interface link : interfaces.all()) {
            for (InterfaceAddress own : link.addresses()) {
                if (own.address().equals(address)) {
                    // With another interface or prefix, the kernel would add a second address.
                    new VirtualAddress(link.name(), address, own.prefixLength(), source)
                            .replace(link, lifetime);
                }
            }
        }
    }

    private void replace(Interface link, Duration lifetime) throws IOException {
        keepOthers(link); // An expiry is a removal too.
        try (var netlink = Netlink.route()) {
            ByteBuffer body = body(link, attributes(link, lifetime));
            netlink.change("renew " + this, NEW_ADDRESS, Netlink.REPLACE, body, Netlink.NO_ERRNO);
        }
    }

    /**
     * Removes the address with its source routes. Reset its connections before: see {@link
     * TcpConnections}.
     *
     * @return whether it was there
     */
    public boolean remove() throws IOException {
        Interface link = Interfaces.read().named(interfaceName);
        if (link == null) {
            return false;
        }
        SourceRoutes.restore(link, address);
        keepOthers(link);
        var attributes = new NetlinkAttributes().put(LOCAL, address.getAddress());
        try (var netlink = Netlink.route()) {
            ByteBuffer body = body(link, attributes);
            return netlink.change("remove " + this, DELETE_ADDRESS, 0, body, Errno.EADDRNOTAVAIL);
        }
    }

    /**
     * Keeps the other IPv4 addresses of the network: the kernel removes them with the first one,
     * unless it may promote one of them. The host's own address is among them when it was set after
     * this one.
     *
     * @return false if they would be lost. A virtual address that is given up must go even then
     */
    private boolean keepOthers(Interface link) {
        List<InterfaceAddress> network =
                link.sharingSubnet(new InterfaceAddress(address, prefixLength, "", MARK));
        boolean takes = network.size() > 1 && network.getFirst().address().equals(address);
        if (!takes || family(address) != FAMILY_4) {
            return true;
        }
        try {
            Files.writeString(promotion(interfaceName), "1");
            return true;
        } catch (IOException readOnly) {
            return promotes("all") || promotes(interfaceName);
        }
    }

    private static boolean promotes(String name) {
        try {
            return !ProcFile.line(promotion(name)).equals("0");
        } catch (IOException unknown) {
            return false;
        }
    }

    private static Path promotion(String name) {
        return SETTINGS.resolve(name).resolve("promote_secondaries");
    }

    private ByteBuffer body(Interface link, NetlinkAttributes attributes) {
        ByteBuffer body = Netlink.body();
        body.put((byte) family(address)).put((byte) prefixLength);
        body.put((byte) NO_DUPLICATE_DETECTION).put((byte) 0).putInt(link.index());
        attributes.write(body);
        return body;
    }

    private NetlinkAttributes attributes(Interface link, Duration lifetime) {
        byte[] bytes = address.getAddress();
        var attributes = new NetlinkAttributes().put(LOCAL, bytes).put(REMOTE, bytes);
        attributes.put(PROTOCOL, new byte[] {(byte) MARK});
        attributes.put(CACHE_INFO, lifetimes(lifetime));
        if (family(address) == FAMILY_6) {
            attributes.put(FLAGS, NO_DUPLICATE_DETECTION | NO_PREFIX_ROUTE);
        } else {
            String label = interfaceName + LABEL_SUFFIX;
            if (label.length() <= LONGEST_LABEL) {
                attributes.put(LABEL, label);
            }
            if (link.prefixLengthFor(address) < prefixLength) {
                // A more specific route would make it the source for a part of the own subnet.
                attributes.put(FLAGS, NO_PREFIX_ROUTE);
            }
            if (prefixLength < 31) {
                attributes.put(BROADCAST, broadcast(bytes));
            }
        }
        return attributes;
    }

    /**
     * The preferred and the valid lifetime. An IPv6 address that is not the source is not
     * preferred, so that the host does not choose it for its own connections.
     */
    private byte[] lifetimes(Duration lifetime) {
        int valid = lifetime.isZero() ? FOR_EVER : Math.toIntExact(lifetime.toSeconds());
        boolean preferred = source || family(address) == FAMILY_4;
        var info = ByteBuffer.allocate(16).order(ByteOrder.nativeOrder());
        return info.putInt(preferred ? valid : 0).putInt(valid).array();
    }

    private byte[] broadcast(byte[] bytes) {
        int hostBits = -1 >>> prefixLength;
        return ByteBuffer.allocate(4).putInt(ByteBuffer.wrap(bytes).getInt() | hostBits).array();
    }

    @Override
    public String toString() {
        return address.getHostAddress() + "/" + prefixLength + " on " + interfaceName;
    }
}
